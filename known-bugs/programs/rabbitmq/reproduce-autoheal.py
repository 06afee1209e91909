"""A broker that is restarted right after its boot stays down, although its process runs.

The script makes the two calls of `rabbit_autoheal:restart_loser`, because the moment of a real autoheal cannot be chosen.
"""
import os
from linux import folder, free_port, kill, start, wait_until

restart = """spawn(fun Wait() ->
    case catch rabbit_boot_state:get() of
        ready ->
            rabbit:stop(),
            Started = rabbit:start(),
            timer:sleep(10000),
            file:write_file("result", io_lib:format("~p, running: ~p", [Started, rabbit:is_running()]));
        _ -> timer:sleep(1), Wait()
    end
end)"""
epmd = free_port()
start(f"epmd -address 127.0.0.1 -port {epmd}")
os.environ.update(
    HOME=folder,
    ERL_AFLAGS=f"-eval '{' '.join(restart.split())}'",
    ERL_EPMD_PORT=str(epmd),
    RABBITMQ_NODENAME="rabbit@localhost",
    RABBITMQ_NODE_IP_ADDRESS="127.0.0.1",
    RABBITMQ_NODE_PORT=str(free_port()),
    RABBITMQ_DIST_PORT=str(free_port()),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-kernel inet_dist_use_interface {127,0,0,1}",
    RABBITMQ_MNESIA_BASE=f"{folder}/mnesia",
    RABBITMQ_ENABLED_PLUGINS_FILE=f"{folder}/plugins",
    RABBITMQ_LOG_BASE=folder,
    RABBITMQ_LOGS="-",
)

# The boot looks every 200 ms whether it has finished, and the restart must come before it does.
for attempt in range(20):
    broker = start("/usr/lib/rabbitmq/bin/rabbitmq-server")
    result = wait_until(lambda: open("result").read(), 120)
    print(result)
    kill(broker)
    os.remove("result")
    if result == "ok, running: false":
        break
assert result == "ok, running: false"
