#!/usr/bin/env bash
# Rotates the password of a temporary PostgreSQL server while the example application serves requests.
# Needs PostgreSQL's server programs, curl, and a running development cluster: eval "$(./spike dev env)"
# It writes the secret tenants/acme/db.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
: "${SPIKE_ADDR:?start ./spike dev, then run: eval \"\$(./spike dev env)\"}"
spike() { "$root/spike" "$@"; }
spike whoami > /dev/null
IFS= read -r java < "$root/cli/target/dist/java"
PATH=$(pg_config --bindir):$PATH

work=$(mktemp -d)
# PostgreSQL refuses to run as root.
as_owner=()
[ "$EUID" != 0 ] || as_owner=(setpriv --reuid nobody --regid nogroup --clear-groups)
stop() {
  jobs -p | xargs -r kill 2> /dev/null || true
  wait
  rm -rf "$work"
}
trap stop EXIT
cd "$work"

await() {
  local limit=$((SECONDS + 120))
  until "$@" > /dev/null 2>&1; do
    if [ $SECONDS -gt $limit ]; then
      echo "demo: timed out waiting for: $*" >&2
      tail -n 30 ./*.log >&2
      exit 1
    fi
    sleep 0.2
  done
}

free_port() {
  local port
  until port=$((20000 + RANDOM % 10000)) && ! (: <> "/dev/tcp/127.0.0.1/$port") 2> /dev/null; do :; done
  echo "$port"
}

echo "building the application in $work"
"$root/deploy/package.sh" --repository packages > package.log 2>&1
cp -r "$root/examples/spring-boot" shop
(cd shop && JAVA_HOME=${java%/bin/java} mvn -B -q -U -DskipTests -Dspike.repository="$work/packages/repository" package) > maven.log 2>&1 ||
  { cat maven.log >&2; exit 1; }

echo "starting PostgreSQL"
chmod 711 .
mkdir database
[ "$EUID" != 0 ] || chown nobody database
PGPORT=$(free_port)
export PGPORT
"${as_owner[@]}" initdb --no-sync --username admin --auth-local trust --auth-host scram-sha-256 database > initdb.log
"${as_owner[@]}" postgres -D database -h 127.0.0.1 -k "$work/database" > postgres.log 2>&1 &
admin() { psql -qAt -v ON_ERROR_STOP=1 -h "$work/database" -U admin postgres "$@"; }
await admin -c 'create role shop login'

# Change the database first. Open connections keep working, and the pool retries new ones until it has the password.
rotate() {
  password=$(head -c 24 /dev/urandom | base64)
  admin <<< "alter role shop password '$password'"
  printf %s "$password" | spike secret put tenants/acme/db username=shop password=- \
    "url=jdbc:postgresql://127.0.0.1:$PGPORT/postgres" > /dev/null
}
rotate

echo "starting the application"
url=http://127.0.0.1:$(free_port)
"$java" -XX:TieredStopAtLevel=1 -jar shop/target/shop-1.jar --server.port="${url##*:}" > shop.log 2>&1 &
await curl -fs "$url"
(until [ -f finished ]; do curl -s -o /dev/null -w '%{http_code}\n' "$url" || true; done > statuses) &
requests=$!

echo "rotating the password"
old=$password
rotated=$(admin -c 'select now()')
rotate
PGPASSWORD=$old psql -h 127.0.0.1 -U shop -c '' postgres 2> /dev/null || echo "the old password no longer works"
has_only_new_connections() {
  [ "$(admin -c "select min(backend_start) > '$rotated' from pg_stat_activity where usename = 'shop'")" = t ]
}
await has_only_new_connections
echo "the same process has new connections, such as one from $(curl -fsS "$url")"
curl -fsS "$url/actuator/health/spike"
echo
touch finished
wait "$requests"
echo "$(wc -l < statuses) requests during the rotation, $(grep -cvx 200 statuses) failed"
