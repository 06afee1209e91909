# A store whose requests wait for its writer for at most 3 s. Its argument is the answer after that timeout, and `ok` is a bug.
import os, sys
from concurrent.futures import ThreadPoolExecutor, wait


def change(key, value=""):
    with open("new", "w") as file:
        file.write(value)
        file.flush()
        os.fsync(file.fileno())
    os.rename("new", key)
    os.fsync(folder)


folder = os.open(".", os.O_RDONLY)
writer = ThreadPoolExecutor(1)
for line in sys.stdin:
    request, *arguments = line.split()
    answer = "ok"
    if request == "get" and os.path.exists(arguments[0]):
        with open(arguments[0]) as file:
            answer = "ok " + file.read()
    elif request in ("put", "delete") and wait([writer.submit(change, *arguments)], 3).not_done:
        answer = sys.argv[1]
    print(answer, flush=True)
