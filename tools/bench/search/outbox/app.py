"""A correct outbox: orders go to a broker through a table, and the relay deletes each row after sending it."""
import json, socket, sys, threading, time

def log(*words):
    print(*words, file=sys.stderr, flush=True)

def background(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()

def forever(step, seconds):
    while True:
        try:
            step()
        except Exception as error:
            log(step.__name__, repr(error))
        time.sleep(seconds)

def serve(handle):
    """Calls handle(method, *parts of the path) in a thread, and sends its result as JSON. An exception is status 500."""
    def answer(connection):
        try:
            with connection, connection.makefile("rb") as lines:
                method, path, _ = lines.readline().decode().split()
                while lines.readline().strip():
                    pass
                try:
                    status, body = 200, json.dumps(handle(method, *filter(None, path.split("/"))))
                except Exception as error:
                    log(method, path, repr(error))
                    status, body = 500, json.dumps(repr(error))
                connection.sendall(f"HTTP/1.1 {status} -\r\nConnection: close\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
        except (OSError, ValueError):
            pass
    listener = socket.create_server(("", 8080))
    while True:
        background(answer, listener.accept()[0])

def call(host, method, path, timeout=1):
    with socket.create_connection((host, 8080), timeout) as connection:
        connection.sendall(f"{method} /{path} HTTP/1.1\r\nHost: {host}\r\n\r\n".encode())
        head, _, body = connection.makefile().read().partition("\n\n")
    if not head.startswith("HTTP/1.1 200"):
        raise OSError(head[:12] or "no answer")
    return json.loads(body)

def ledger():
    """A third party. POST /once/ID has its effect once for each id, POST /always/ID each time. GET lists the effects."""
    effects, lock = [], threading.Lock()
    def handle(method, mode=None, id=None):
        with lock:
            if method == "GET":
                return list(effects)
            if mode == "always" or int(id) not in effects:
                effects.append(int(id))
    serve(handle)

idle_sql = []

def take(idle, create):
    try:
        return idle.pop()
    except IndexError:
        return create()

def postgres(host="db"):
    import psycopg2
    connection = psycopg2.connect(host=host, user="postgres", connect_timeout=2, sslmode="disable", gssencmode="disable", tcp_user_timeout=3000,
        keepalives_idle=1, keepalives_interval=1, keepalives_count=2, options="-c idle_in_transaction_session_timeout=5s")
    connection.autocommit = True
    return connection

def query(connection, statement, *values):
    cursor = connection.cursor()
    cursor.execute(statement, values or None)
    return cursor.fetchall() if cursor.description else None

def sql(*statements):
    """Runs the statements on one pooled connection, and returns the rows of the last."""
    connection = take(idle_sql, postgres)
    try:
        rows = [query(connection, statement) for statement in statements][-1]
    except Exception:
        connection.close()
        raise
    idle_sql.append(connection)
    return rows

def order(method, id):
    sql("BEGIN", f"INSERT INTO outbox (item) VALUES ({int(id)})", f"INSERT INTO orders VALUES ({int(id)})", "COMMIT")

def relay():
    for id, item in sql("SELECT id, item FROM outbox WHERE id > (SELECT sent FROM progress) ORDER BY id"):
        call("broker", "POST", f"once/{item}")
        sql(f"DELETE FROM outbox WHERE id = {id}")

{"api": lambda: serve(order), "relay": lambda: forever(relay, 0.2), "broker": ledger}[sys.argv[1]]()
