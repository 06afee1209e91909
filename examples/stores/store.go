// An append-only log with compaction, behind the protocol of the workload `store`: docs/stores.md.
package main

import (
	"bufio"
	"fmt"
	"hash/crc32"
	"log"
	"maps"
	"os"
	"slices"
	"strings"
)

var (
	values = map[string]string{}
	file   *os.File
)

// After a failed write or sync, the state of the log is unknown. The store exits, and recovers at its next start.
func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// A record is a line with a checksum, a key and a value. The value of a deletion is empty.
func record(key, value string) string {
	return fmt.Sprintf("%08x %s %s\n", crc32.ChecksumIEEE([]byte(key+" "+value)), key, value)
}

// Reads the log up to its first damaged record, which a crash may have torn.
func load() {
	data, err := os.ReadFile("store.log")
	if !os.IsNotExist(err) {
		check(err)
	}
	for _, line := range strings.SplitAfter(string(data), "\n") {
		fields := strings.Split(strings.TrimSuffix(line, "\n"), " ")
		if len(fields) != 3 || line != record(fields[1], fields[2]) {
			return
		}
		values[fields[1]] = fields[2]
	}
}

// Replaces the log by one that has only the current values.
func compact() {
	next, err := os.Create("store.tmp")
	check(err)
	for _, key := range slices.Sorted(maps.Keys(values)) {
		if values[key] != "" {
			_, err = next.WriteString(record(key, values[key]))
			check(err)
		}
	}
	check(next.Sync())
	check(os.Rename("store.tmp", "store.log"))
	folder, err := os.Open(".")
	check(err)
	check(folder.Sync())
	folder.Close()
	file.Close()
	file = next
}

func set(key, value string) {
	_, err := file.WriteString(record(key, value))
	check(err)
	check(file.Sync())
	values[key] = value
}

func main() {
	load()
	// Appending to the old log would be wrong: it may end in a torn record, or have pages that a failed sync never wrote.
	compact()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		words, value := strings.Fields(lines.Text()), ""
		switch words[0] {
		case "put":
			set(words[1], words[2])
		case "delete":
			set(words[1], "")
		case "get":
			value = values[words[1]]
		case "compact":
			compact()
		}
		fmt.Println("ok", value)
	}
}
