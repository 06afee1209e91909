package main

import (
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"regexp"
	"strconv"
	"sync"
)

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	journal, err := os.OpenFile("seats.log", os.O_CREATE|os.O_APPEND|os.O_RDWR, 0o644)
	check(err)
	seats, err := io.ReadAll(journal)
	check(err)
	sold := 0
	// A power failure may leave zero bytes.
	for _, digits := range regexp.MustCompile(`\d+`).FindAll(seats, -1) {
		seat, _ := strconv.Atoi(string(digits))
		sold = max(sold, seat)
	}
	var lock sync.Mutex
	http.HandleFunc("POST /seats", func(w http.ResponseWriter, r *http.Request) {
		lock.Lock()
		defer lock.Unlock()
		seat := sold + 1
		_, err := fmt.Fprintln(journal, seat)
		check(err)
		check(journal.Sync())
		sold = seat
		fmt.Fprint(w, seat)
	})
	log.Fatal(http.ListenAndServe(":8080", nil))
}
