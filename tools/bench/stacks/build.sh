#!/bin/sh
# Installs the packages of one stack, and compiles it: `sh build.sh django`. Debian's packages need root.
set -eu
cd "$(dirname "$0")/$1"
export NEXT_TELEMETRY_DISABLED=1
debian() { dpkg -s "$@" >/dev/null 2>&1 || sh ../../../scripts/apt-install.sh "$@"; }
case $1 in
django | fastapi | celery) [ -d .venv ] || { python3 -m venv .venv && .venv/bin/pip install --quiet -r requirements.txt; } ;;
express) [ -d node_modules ] || npm install --no-audit --no-fund --no-package-lock ;;
next) [ -d .next ] || { npm install --no-audit --no-fund --no-package-lock && npx next build; } ;;
spring) [ -f target/ids.jar ] || mvn --quiet --batch-mode package ;;
grpc) go build -o target/ids . ;;
tokio) cargo build --quiet --release ;;
rails) debian ruby-railties ruby-actionpack ruby-activerecord ruby-sidekiq ruby-pg puma ;;
php) debian php8.2-fpm php8.2-pgsql nginx-light ;;
esac
