#!/usr/bin/env bash
# Runs a temporary PostgreSQL server on loopback, with the users that docs/guides/rotation.md needs. Needs PostgreSQL's pg_config on PATH.
#
# Usage: examples/postgres.sh      Ctrl-C stops the server and deletes its data.
set -euo pipefail

bin=$(pg_config --bindir 2> /dev/null) || true
if [ ! -x "$bin/initdb" ]; then
  echo "postgres.sh: install the PostgreSQL server, and put its pg_config on PATH" >&2
  exit 1
fi

# PostgreSQL refuses to run as root.
as_owner=(env)
[ "$EUID" != 0 ] || as_owner=(setpriv --reuid nobody --regid nogroup --clear-groups)
stop() {
  trap '' INT TERM
  [ -z "${server-}" ] || kill -INT "$server" 2> /dev/null || true
  wait
  rm -rf "$home"
}
home=$("${as_owner[@]}" mktemp -d /tmp/spike-postgres-XXXXXX)
cd "$home"
trap stop EXIT

# Fails if the port is taken.
start() {
  "${as_owner[@]}" "$bin/postgres" -D data -F -h 127.0.0.1 -p "$port" -k "$home" > log 2>&1 &
  server=$!
  until "$bin/pg_isready" -q -h "$home" -p "$port"; do
    kill -0 "$server" 2> /dev/null || return 1
    sleep 0.2
  done
}

"${as_owner[@]}" "$bin/initdb" --no-sync --no-locale --username admin --auth-local trust --auth-host scram-sha-256 data > /dev/null
port=15432
until start; do
  port=$((port + 1))
  [ "$port" -lt 15442 ] || { cat log >&2; exit 2; }
done

"$bin/psql" -Xq -v ON_ERROR_STOP=1 -h "$home" -p "$port" -U admin postgres << 'END'
create role shop;
create database shop owner shop;
create user shop_a in role shop password 'first-Kp4x9TqW';
create user shop_b in role shop;
alter role shop_a set role shop;
alter role shop_b set role shop;
create user rotator createrole password 'admin-Zr7m2VcN';
grant shop_a, shop_b to rotator with admin option;
END

echo "PostgreSQL is listening on 127.0.0.1:$port, with the database shop and the users shop_a, shop_b and rotator."
wait "$server"
