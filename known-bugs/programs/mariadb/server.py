"""A server of the host's MariaDB on a `Disk`."""
import subprocess
from linux import Disk, folder, sh, start, wait_until

disk = Disk()
options = f"--no-defaults --datadir={folder}/disk/data --innodb-log-file-size=8M"
sh(f"mariadb-install-db {options}")


def ask(statement):
    command = ["mariadb", "--no-defaults", f"--socket={folder}/socket", "-Ne", statement]
    return subprocess.run(command, capture_output=True, text=True)


def serve(more="", prefix=""):
    """Waits until the server answers, or has ended."""
    server = start(f"{prefix} mariadbd {options} --user=root --skip-networking --skip-grant-tables --socket={folder}/socket {more}")
    wait_until(lambda: server.poll() is not None or ask("SELECT 1").returncode == 0)
    return server


def shut_down(server):
    ask("SHUTDOWN")
    server.wait(60)
