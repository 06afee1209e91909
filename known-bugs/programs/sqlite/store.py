import sqlite3
from serve import serve

db = sqlite3.connect("db", isolation_level=None)
run = lambda statement, *values: db.execute(statement, values).fetchall()
run("PRAGMA journal_mode = WAL")
run("PRAGMA synchronous = FULL")
run("CREATE TABLE IF NOT EXISTS items (key TEXT PRIMARY KEY, value TEXT)")
serve(
    put=lambda key, value: run("INSERT OR REPLACE INTO items VALUES (?, ?)", key, value),
    delete=lambda key: run("DELETE FROM items WHERE key = ?", key),
    get=lambda key: dict(run("SELECT key, value FROM items WHERE key = ?", key)).get(key),
    compact=lambda: run("PRAGMA wal_checkpoint(TRUNCATE)"),
    close=db.close,
)
