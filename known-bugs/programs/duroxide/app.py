import random, signal, socket, sys, uuid
from duroxide import Client, PostgresProvider, Runtime, RuntimeOptions
from endpoints import serve

provider = PostgresProvider.connect("postgresql://postgres@db/postgres")
options = {"worker_node_id": socket.gethostname(), "dispatcher_poll_interval_ms": 200, "worker_lock_timeout_ms": 5000}
if "max_attempts" in RuntimeOptions.__text_signature__:  # Older releases lack these options.
    options |= {"max_attempts": 1000, "session_lock_timeout_ms": 5000}
client, runtime = Client(provider), Runtime(provider, RuntimeOptions(**options))
retry = {"max_attempts": 1000, "backoff": "fixed"}


@runtime.register_activity("pay")
def pay(ctx, id):
    assert random.random() > 0.2, "The activity fails."
    return id


@runtime.register_activity("send")
def send(ctx, order):
    """An activity may run twice, so each attempt has its own messages."""
    parcels = [uuid.uuid4().hex for _ in range(2)]
    for parcel in parcels:
        client.enqueue_event(order, "parcels", parcel)
    return parcels


runtime.register_activity("confirm", lambda ctx, instance: client.raise_event(instance, "confirmed", instance))
runtime.register_activity("cancel", lambda ctx, instance: client.cancel_instance(instance, "paid"))


@runtime.register_orchestration("order")
def order(ctx, id):
    yield ctx.start_orchestration("remind", f"remind-{id}", 1)
    results = yield ctx.all([ctx.schedule_activity_with_retry("pay", id, retry), ctx.schedule_sub_orchestration("ship", {"id": id})])
    assert results == [{"ok": id}, {"ok": id}], results
    yield ctx.schedule_activity_with_retry_on_session("cancel", f"remind-{id}", retry, f"customer-{id % 3}")
    return id


@runtime.register_orchestration("ship")
def ship(ctx, state):
    """Receives one message in each execution."""
    if "sent" not in state:
        state |= {"sent": (yield ctx.schedule_activity_with_retry("send", ctx.instance_id, retry)), "received": []}
    assert ctx.get_kv_value("count") == (str(len(state["received"])) if state["received"] else None), state
    while (winner := (yield ctx.race(ctx.dequeue_event("parcels"), ctx.schedule_timer(5000))))["index"] == 1:
        pass
    assert winner["value"] not in state["received"], f"A message came twice: {state}"
    state["received"].append(winner["value"])
    ctx.set_kv_value("count", str(len(state["received"])))
    if not set(state["sent"]) <= set(state["received"]):
        return (yield ctx.continue_as_new(state))
    assert [one for one in state["received"] if one in state["sent"]] == state["sent"], f"Messages are out of order: {state}"
    yield ctx.all([ctx.wait_for_event("confirmed"), ctx.schedule_activity_with_retry("confirm", ctx.instance_id, retry)])
    yield ctx.schedule_timer(200)
    return state["id"]


@runtime.register_orchestration("remind")
def remind(ctx, depth):
    """Waits until it or its parent is cancelled."""
    yield ctx.schedule_sub_orchestration("remind", depth - 1) if depth else ctx.wait_for_event("never")


runtime.start()
signal.signal(signal.SIGTERM, lambda *_: sys.exit(runtime.shutdown(1000)))
serve(submit=lambda id: client.start_orchestration(f"order-{id}", "order", id), prune=lambda _: client.prune_executions_bulk().executions_deleted)
