"""Starts PostgreSQL with the schema, and workers of the release whose `bin` is on the PATH."""
import os, shutil
from database import start_postgresql
from linux import sh, start

release = os.path.dirname(shutil.which("absurd-app")) + "/.."
os.symlink(f"{release}/node_modules", "node_modules")
port, query = start_postgresql()
sh(f"psql -Xq -h 127.0.0.1 -p {port} -U postgres -f '{release}/absurd.sql' -c \"SELECT absurd.create_queue('default')\"")


def start_worker(code):
    """`code` is JavaScript, in which `url` names the database."""
    name = f"worker-{len(os.listdir())}.mjs"
    with open(name, "w") as file:
        file.write(f"""
            import {{ Absurd, TimeoutError }} from 'absurd-sdk';
            import pg from 'pg';
            const url = 'postgresql://postgres@127.0.0.1:{port}/postgres';
            {code}""")
    return start(f"node {name}")
