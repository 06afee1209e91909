#!/bin/sh
# `install.sh FOLDER` installs the programs of `bench -- known-bugs` from packages. It needs Debian 12, Python, Go, npm and micromamba.
set -eu

here=$(cd "$(dirname "$0")" && pwd)
mkdir -p "$1/bin"
cd "$1"

[ -e bin/valkey-server ] || {
	micromamba create --yes --quiet --prefix "$PWD/conda" --channel conda-forge valkey-server=9.1.0
	ln -s ../conda/bin/valkey-server bin/
}
[ -e bin/beanstalkd ] || {
	apt-get download 'beanstalkd=1.12-*'
	dpkg --extract beanstalkd_*.deb debian
	ln -s ../debian/usr/bin/beanstalkd bin/
}
[ -e python/installed ] || {
	python3 -m venv python
	python/bin/pip install --quiet duckdb==2.0.1 ZODB==6.4 rocksdict==0.3.29 lmdb==3.0.0
	touch python/installed
}
[ -e node/node_modules/write-file-atomic ] || npm install --prefix node write-file-atomic@7.0.1
cp "$here/write-file-atomic.cjs" node/
[ -e bin/nats-server ] || GOBIN=$PWD/bin go install github.com/nats-io/nats-server/v2@v2.15.3
for program in pogreb etcd; do
	[ -e "bin/$program" ] || { cp -R "$here/$program" . && go build -C "$program" -mod=mod -o "../bin/$program" .; }
done
