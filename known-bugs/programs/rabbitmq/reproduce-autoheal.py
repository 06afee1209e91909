"""A broker that is restarted right after its boot stays down, although its process runs.

The script makes the two calls of `rabbit_autoheal:restart_loser`, because the moment of a real autoheal cannot be chosen.
"""
import os
from broker import start_broker
from linux import kill, wait_until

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
os.environ["ERL_AFLAGS"] = f"-eval '{' '.join(restart.split())}'"

# The boot looks every 200 ms whether it has finished, and the restart must come before it does.
for attempt in range(20):
    broker = start_broker("mnesia")
    result = wait_until(lambda: open("result").read(), 120)
    print(result)
    kill(broker)
    os.remove("result")
    if result == "ok, running: false":
        break
assert result == "ok, running: false"
