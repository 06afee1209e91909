#!/bin/sh
# Installs the missing servers that tests run in the simulation (Debian, as root), and starts none of them as a service: Redis, etcd,
# PostgreSQL, MariaDB, NATS, memcached, MongoDB, ZooKeeper, RabbitMQ, and PHP-FPM with nginx. NATS needs Go, and MongoDB micromamba.
set -eu

here=$(dirname "$0")
missing=
command -v redis-server >/dev/null 2>&1 || missing="$missing redis-server"
command -v memcached >/dev/null 2>&1 || missing="$missing memcached"
command -v etcd >/dev/null 2>&1 || missing="$missing etcd-server"
command -v etcdctl >/dev/null 2>&1 || missing="$missing etcd-client"
[ -n "$(ls /usr/lib/postgresql/*/bin/postgres 2>/dev/null)" ] || missing="$missing postgresql"
command -v mariadbd >/dev/null 2>&1 || missing="$missing mariadb-server"
[ -n "$(ls /usr/sbin/php-fpm* 2>/dev/null)" ] || missing="$missing php-fpm php-sqlite3 nginx"
[ -e /usr/share/java/zookeeper.jar ] || missing="$missing libzookeeper-java default-jre-headless"
[ -d /usr/lib/rabbitmq ] || missing="$missing rabbitmq-server"

# Debian's version cannot sync before it answers. The build runs while the other servers are installed.
if ! command -v nats-server >/dev/null 2>&1; then
	GOFLAGS=-mod=mod GOBIN=/usr/local/bin go install -gcflags=all=-dwarf=false -ldflags=-w github.com/nats-io/nats-server/v2@v2.15.4
fi &
nats=$!
# Debian has no MongoDB.
if ! command -v mongod >/dev/null 2>&1; then
	micromamba create --yes --quiet --prefix /opt/mongodb --channel conda-forge mongodb=8.0
	ln -sf /opt/mongodb/bin/mongod /usr/local/bin/mongod
fi
[ -n "$missing" ] || { wait "$nats"; exit; }

# Packages ask this program whether they may start services. 101 forbids it.
policy=/usr/sbin/policy-rc.d
if [ ! -e "$policy" ]; then
	trap 'rm -f "$policy"' EXIT
	printf '#!/bin/sh\nexit 101\n' >"$policy"
	chmod 755 "$policy"
fi
sh "$here/apt-install.sh" $missing
wait "$nats"
