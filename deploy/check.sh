#!/usr/bin/env bash
# Tests the output of deploy/package.sh by storing a secret three ways: with the archive, unpacked into a read-only directory and run by
# an unprivileged user without Java installed; with the Maven project in deploy/example; and with the Debian package, unpacked the same
# way. Also checks the package's systemd units and settings. Installs nothing on the machine.
# Usage: deploy/check.sh [DIRECTORY]      default: target/package
# MAVEN_REPOSITORY: local repository to try before downloading dependencies; default: ~/.m2/repository
# SPIKE_PACKAGE_CACHES=no: the packages were built without AOT caches
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
packages=$(realpath "${1:-$root/target/package}")
IFS= read -r jdk_java < "$root/cli/target/dist/java"
jdk=${jdk_java%/bin/java}
# Outside the checkout, which an unprivileged user may be unable to access.
work=$(mktemp -d /var/tmp/spike-check-XXXXXX)
dev=
stop() {
  if [ -n "$dev" ]; then
    kill "$dev" 2> /dev/null || true
    wait "$dev" || true
    dev=
  fi
}
trap 'stop; chmod -R u+w "$work"; rm -rf "$work"' EXIT
fail() { echo "check: $*" >&2; exit 1; }

# ---- The archive
place="$work/a place"
mkdir -p "$place" "$work/bin" "$work/home"
tar -C "$place" -xzf "$packages"/spike-*-linux-*.tar.gz
spike=$(echo "$place"/spike-*/bin/spike)
chmod -R a-w "$place"
[ ! -e "${spike%/bin/spike}/runtime/lib/security/cacerts" ] || fail "the runtime contains the build machine's CA certificates"
for program in bash readlink; do
  ln -s "$(type -P "$program")" "$work/bin"
done
user=()
if [ "$(id -u)" = 0 ]; then
  user=(setpriv --reuid=65534 --regid=65534 --clear-groups)
  chmod 755 "$work"
  chown 65534:65534 "$work/home"
fi
cd "$work/home"
# Nothing but bash and readlink on PATH, no JAVA_HOME.
there() {
  exec "${user[@]}" env -i HOME="$work/home" PATH="$work/bin" SPIKE_JVM_OPTIONS="${SPIKE_JVM_OPTIONS-}" SPIKE_CI_MARK="${SPIKE_CI_MARK-}" "$@"
}
# store_secret SPIKE OPTION...: starts a cluster, stores a secret in it and leaves it running
store_secret() {
  local spike=$1
  shift
  : > "$work/out"
  there "$spike" dev "$@" > "$work/out" 2> "$work/err" &
  dev=$!
  until grep -qx ready "$work/out"; do
    kill -0 "$dev" 2> /dev/null || { cat "$work/err" >&2; fail "'spike dev' exited"; }
    sleep 0.2
  done
  (there "$spike" secret put tenants/shop/db/creds user=shop password=s3cret)
  [ "$( (there "$spike" secret get tenants/shop/db/creds password) 2> "$work/err")" = s3cret ] || fail "cannot read the secret back: $(cat "$work/err")"
}
store_secret "$spike" --nodes 1 --keepers 1
[ "${SPIKE_PACKAGE_CACHES-}" = no ] || grep -q /server.aot "/proc/$dev/maps" || fail "'spike dev' runs without its AOT cache"
echo "the archive stored a secret"

# ---- The Java client
variables=$( (there "$spike" dev env))
cp -r "$root/deploy/example" "$work/shop"
cat > "$work/settings.xml" << EOF
<settings><activeProfiles><activeProfile>near</activeProfile></activeProfiles><profiles><profile><id>near</id>
  <repositories><repository><id>near</id><url>file://${MAVEN_REPOSITORY:-$HOME/.m2/repository}</url></repository></repositories>
  <pluginRepositories><pluginRepository><id>near</id><url>file://${MAVEN_REPOSITORY:-$HOME/.m2/repository}</url></pluginRepository></pluginRepositories>
</profile></profiles></settings>
EOF
cd "$work/shop"
JAVA_HOME=$jdk mvn -B -s "$work/settings.xml" -Dmaven.repo.local="$work/m2" -Dspike.repository="$packages/repository" compile \
  dependency:tree dependency:build-classpath -DoutputFile=tree -Dmdep.outputFile=classpath > "$work/maven" 2>&1 ||
  { tail -n 20 "$work/maven" >&2; fail "the Maven project does not build"; }
sed 's/^/  /' tree
if grep -Eiq 'ratis|rocksdb|jetty|netty|grpc' tree; then
  fail "the client depends on server libraries"
fi
(eval "$variables" && "${user[@]}" "$jdk/bin/java" -cp "target/classes:$(cat classpath)" example.FirstSecret tenants/shop/db/java) 2> "$work/err" ||
  { cat "$work/err" >&2; fail "the Java program failed"; }
[ "$( (cd "$work/home" && there "$spike" secret get tenants/shop/db/java user) 2> /dev/null)" = shop ] || fail "the secret that the Java program stored was not found"
echo "the Java program stored a secret"
stop

# ---- The Debian package
deb=$(echo "$packages"/spike_*.deb)
if [ ! -f "$deb" ]; then
  echo "skipping the Debian package: building it requires dpkg-deb"
  exit 0
fi
if dpkg-deb -c "$deb" | grep -Ev '^(l[^ ]*|drwxr-xr-x|[-h]rwxr-xr-x|[-h]rw-r--r--) root/root '; then
  fail "these files in the package must be world-readable and writable only by root"
fi
dpkg-deb -x "$deb" "$work/deb"
cd "$work/home"
store_secret "$work/deb/usr/bin/spike" --fresh --nodes 1 --keepers 1
stop
echo "the Debian package stored a secret"
cd "$work/deb"
service_keys() { sed -n '/^\[Service]/,$ s/^\([A-Z][A-Za-z]*\)=.*/\1/p' "$@" | sort -u; }
for unit in usr/lib/systemd/system/*.service; do
  user_of=$(sed -n 's/^User=//p' "$unit")
  grep -q "^u $user_of " usr/lib/sysusers.d/spike.conf || fail "$unit: the package does not create user '$user_of'"
  settings=$(sed -n 's/^EnvironmentFile=//p' "$unit")
  [ -f ".$settings" ] || fail "$unit: $settings does not exist"
  # A drop-in overrides the unit file, whatever its name.
  undone=$(comm -12 <(service_keys "$unit") <(service_keys usr/lib/systemd/system/spike-.service.d/*.conf))
  [ -z "$undone" ] || fail "$unit: the shared drop-in overrides these settings:" $undone
done
for drop_in in usr/lib/systemd/system/spike-.service.d/*; do
  [[ ${drop_in##*/} == [0-9]* ]] || fail "$drop_in would override the override.conf that 'systemctl edit' writes; start its name with a digit so that it sorts first"
done
# Enable every example setting: both servers must accept them and fail only because the Workload API is missing.
for server in nexus keeper; do
  grep -Eo '^#?[A-Z_]+=.*' "etc/spike/$server.env" | sed "s/^#//; s|^SPIFFE_.*|SPIFFE_ENDPOINT_SOCKET=unix://$work/none|; s/CLUSTER=$/CLUSTER=$(< /proc/sys/kernel/random/uuid)/" > "$work/env"
  mapfile -t settings < "$work/env"
  (there "${settings[@]}" SPIKE_SPIFFE_SOURCE_TIMEOUT=1s "$work/deb/usr/bin/spike" "$server") 2> "$work/err" && fail "spike $server started without an identity"
  tail -1 "$work/err" | grep -q "$work/none" || { cat "$work/err" >&2; fail "spike $server rejects etc/spike/$server.env"; }
done
if command -v systemd-analyze > /dev/null; then
  cp -n /usr/lib/systemd/system/*.target usr/lib/systemd/system
  systemd-analyze verify --root="$work/deb" --man=no spike-nexus.service spike-keeper.service spike-bootstrap.service ||
    fail "systemd rejects the units"
fi
echo "the Debian package passed all checks"
