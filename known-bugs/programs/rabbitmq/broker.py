import os
from linux import folder, free_port, start

epmd = free_port()
start(f"epmd -address 127.0.0.1 -port {epmd}")
os.environ.update(
    HOME=folder,
    ERL_EPMD_PORT=str(epmd),
    RABBITMQ_NODENAME="rabbit@localhost",
    RABBITMQ_NODE_IP_ADDRESS="127.0.0.1",
    RABBITMQ_NODE_PORT=str(free_port()),
    RABBITMQ_DIST_PORT=str(free_port()),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-kernel inet_dist_use_interface {127,0,0,1}",
    RABBITMQ_ENABLED_PLUGINS_FILE=f"{folder}/plugins",
    RABBITMQ_LOG_BASE=folder,
    RABBITMQ_LOGS="-",
)


def start_broker(data):
    """Starts Debian's broker, with its files in the folder `data`."""
    return start(f"env RABBITMQ_MNESIA_BASE={folder}/{data} /usr/lib/rabbitmq/bin/rabbitmq-server")
