#!/usr/bin/env bash
# Has 'spike rotator' rotate the password of a temporary PostgreSQL server while the example application serves requests.
# Then a person who knows the password loses access, and 'spike audit rotation-debt --rotate' invalidates it.
# Needs PostgreSQL's server programs, curl, and a running development cluster: eval "$(./spike dev env)"
# It creates the tenant acme if that is missing, and writes secrets and two grants there.
#
# Usage: demo.sh [--crashes]      --crashes rotates ten times, and kills the controller after a different step each time.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
: "${SPIKE_ADDR:?start ./spike dev, then run: eval \"\$(./spike dev env)\"}"
spike() { "$root/spike" "$@"; }
spike whoami > /dev/null
IFS= read -r java < "$root/cli/target/dist/java"
PATH=$(pg_config --bindir):$PATH

# The development cluster's directory.
data=$(realpath "${SPIKE_DEMO_DATA:-.spike}")
work=$(mktemp -d)
# PostgreSQL refuses to run as root.
as_owner=()
[ "$EUID" != 0 ] || as_owner=(setpriv --reuid nobody --regid nogroup --clear-groups)
stop() {
  [ ! -f "$work/rotator.pid" ] || kill "$(cat "$work/rotator.pid")" 2> /dev/null || true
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
# Maven never refreshes a release version, so this checkout's libraries must stay out of the user's local repository.
cache=$root/target/example-repository
rm -rf "$cache/io/spike"
(cd shop && JAVA_HOME=${java%/bin/java} mvn -B -q -DskipTests -Dmaven.repo.local="$cache" -Dspike.repository="$work/packages/repository" package) > maven.log 2>&1 ||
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
await admin -c 'create role shop'
random() { head -c 24 /dev/urandom | base64; }
admin_password=$(random) password=$(random)
admin << EOF
create user rotator createrole password '$admin_password';
create user shop_a in role shop password '$password';
create user shop_b in role shop;
alter role shop_a set role shop;
alter role shop_b set role shop;
grant shop_a, shop_b to rotator with admin option;
EOF

jdbc=jdbc:postgresql://127.0.0.1:$PGPORT/postgres
secret=tenants/acme/db
spike tenant get acme > /dev/null 2>&1 || spike tenant create acme > /dev/null
printf %s "$admin_password" | spike secret put tenants/acme/db-admin username=rotator password=- > /dev/null
printf %s "$password" | spike secret put $secret username=shop_a password=- "url=$jdbc" > /dev/null
spike secret metadata put $secret --non-secret-key username --non-secret-key url > /dev/null 2>&1
spike secret rotation set $secret --target shop-db --every 30d > /dev/null 2>&1
cat > targets.yaml << EOF
targets:
  shop-db: {kind: postgresql, url: "$jdbc", admin: tenants/acme/db-admin, secrets: {$secret: [shop_a, shop_b]}}
EOF

allow() { spike access grant "spiffe://spike.ist/demo/$1" "$2" --as "$3" > /dev/null; }
as() { spike dev as --data-dir "$data" "spiffe://spike.ist/demo/$1" -- "${@:2}"; }
allow rotator tenants/acme/ rotator
allow ann $secret reader

# Kills it as soon as it logs step $1, if that is given.
start_rotator() {
  # shellcheck disable=SC2016 # expanded by the inner shell
  as rotator sh -c 'echo $$ > rotator.pid; exec "$@"' - "$root/spike" rotator --targets targets.yaml --revoke-delay 3s --log-level DEBUG 2>&1 |
    while IFS= read -r line; do
      [[ -z ${1-} || $line != *"$secret: ${1-}" ]] || kill -9 "$(< rotator.pid)"
      echo "$line" >> rotator.log
    done &
  rotator=$!
}

echo "starting the application"
url=http://127.0.0.1:$(free_port)
"$java" -XX:TieredStopAtLevel=1 -jar shop/target/shop-1.jar --server.port="${url##*:}" > shop.log 2>&1 &
await curl -fs "$url"
(until [ -f finished ]; do curl -s -o /dev/null -w '%{http_code}\n' "$url" || true; done > statuses) &
requests=$!

is_settled() { spike secret rotation get $secret | grep -q '^State: *ok'; }
uses_current_user() {
  local user
  user=$(spike secret get $secret username)
  [ "$(admin -c "select string_agg(distinct usename, ',') from pg_stat_activity where usename like 'shop%'")" = "$user" ]
}

if [ "${1-}" = --crashes ]; then
  for step in STARTED STORED APPLIED TESTED PUBLISHED REVOKED FINISHED STORED APPLIED PUBLISHED; do
    spike secret rotate $secret --revoke --wait 0 > /dev/null 2>&1
    start_rotator $step
    wait "$rotator" 2> /dev/null || true
    start_rotator
    await is_settled
    await uses_current_user
    await grep -qa rotator "/proc/$(< rotator.pid)/cmdline"
    kill "$(< rotator.pid)"
    wait "$rotator" || true
    echo "rotated, with a crash after $step"
  done
fi

start_rotator
user=$(as ann "$root/spike" secret get $secret username)
password=$(as ann "$root/spike" secret get $secret password)
logs_in() { PGPASSWORD=$password psql -h 127.0.0.1 -U "$user" -c '' postgres 2> /dev/null; }
spike secret rotate $secret > /dev/null
await uses_current_user
logs_in && echo "the same process has new connections, and the previous password still works"

echo "Ann leaves"
spike access revoke spiffe://spike.ist/demo/ann $secret > /dev/null
spike audit rotation-debt
spike audit rotation-debt --rotate --yes > /dev/null && echo "the debt is empty"
await uses_current_user
logs_in || echo "the old password no longer works"
curl -fsS "$url/actuator/health/spike"
echo
touch finished
wait "$requests"
echo "$(wc -l < statuses) requests during the rotations, $(grep -cvx 200 statuses) failed"
