"""SQLite behind the protocol of the workload `store`: docs/stores.md."""
import sqlite3, sys

db = sqlite3.connect("store.db", isolation_level=None)
db.executescript("PRAGMA synchronous = EXTRA; CREATE TABLE IF NOT EXISTS items (key PRIMARY KEY, value)")
statements = {
    "put": "REPLACE INTO items VALUES (?, ?)",
    "delete": "DELETE FROM items WHERE key = ?",
    "get": "SELECT value FROM items WHERE key = ?",
    "compact": "VACUUM",
}
for line in sys.stdin:
    request, *arguments = line.split()
    try:
        print("ok", *(db.execute(statements[request], arguments).fetchone() or []), flush=True)
    except sqlite3.Error as error:
        print("error", error, flush=True)
db.close()
