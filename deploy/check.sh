#!/usr/bin/env bash
# Tests the output of deploy/package.sh or scripts/release.sh, outside the checkout and without root: the quick start and `spike init` with the archive,
# unpacked into a read-only directory and run without Java installed; the client archive; the Maven project in deploy/example; and the
# Debian package, with its systemd units and settings. For a release, it also checks the checksums, the manual and the chart.
# Needs no build of the checkout, and installs nothing on the machine.
# Usage: deploy/check.sh [DIRECTORY]      default: target/package
# CLIENT_JAVA_HOME: the JDK that compiles and runs the Maven project; default: JDK 25
# MAVEN_REPOSITORY: local repository to try before downloading dependencies; default: ~/.m2/repository
# SPIKE_PACKAGE_CACHES=no: the packages were built without AOT caches
set -euo pipefail
umask 022

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
packages=$(realpath "${1:-$root/target/package}")
architecture=$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/')
. "$root/scripts/find-java.sh"
find_java
jdk=${java%/bin/java}
# Outside the checkout, which an unprivileged user may be unable to access.
work=$(mktemp -d /var/tmp/spike-check-XXXXXX)
servers=()
stop() {
  local pid
  for pid in "${servers[@]}"; do
    kill "$pid" 2> /dev/null || true
    wait "$pid" || true
  done
  servers=()
}
trap 'stop; chmod -R u+w "$work"; rm -rf "$work"' EXIT
fail() { echo "check: $*" >&2; exit 1; }

has_notices() {
  grep -q '^preact ' "$1/THIRD-PARTY-NOTICES.txt" || fail "$1 lacks the license notices"
  [ -s "$1/bom.cdx.json" ] || fail "$1 lacks the bill of materials"
}

[ ! -f "$packages/SHA256SUMS" ] || (cd "$packages" && sha256sum --check --quiet SHA256SUMS) || fail "the checksums do not match"

# ---- The archive
place="$work/a place"
mkdir -p "$place" "$work/bin" "$work/home"
tar -C "$place" -xzf "$packages"/spike-*-linux-"$architecture".tar.gz
spike=$(echo "$place"/spike-*/bin/spike)
chmod -R a-w "$place"
has_notices "${spike%/bin/spike}"
[ -s "${spike%/bin/spike}/README.txt" ] || fail "the archive has no README"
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
# Prints the JDK $1, or a copy if the unprivileged user cannot run it, as in root's home directory.
accessible_jdk() {
  local copy
  "${user[@]}" test -x "$1/bin/java" && echo "$1" && return
  [ -x "$1/bin/javac" ] || fail "$1 is not a JDK, because it has no bin/javac"
  copy=$(mktemp -d "$work/jdk-XXXXXX") && cp -RL "$1/." "$copy" && chmod -R a+rX "$copy" && echo "$copy"
}
jdk=$(accessible_jdk "$jdk")
client_jdk=$(accessible_jdk "$(realpath "${CLIENT_JAVA_HOME:-$jdk}")")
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
  servers+=("$dev")
  until grep -qx ready "$work/out"; do
    kill -0 "$dev" 2> /dev/null || { cat "$work/err" >&2; fail "'spike dev' exited"; }
    sleep 0.2
  done
  (there "$spike" secret put shop/db/creds user=shop password=s3cret)
  [ "$( (there "$spike" secret get shop/db/creds password) 2> "$work/err")" = s3cret ] || fail "cannot read the secret back: $(cat "$work/err")"
}
store_secret "$spike"
[ "${SPIKE_PACKAGE_CACHES-}" = no ] || grep -q /server.aot "/proc/$dev/maps" || fail "'spike dev' runs without its AOT cache"
echo "the archive stored a secret"
(there "$spike" secret patch shop/db/creds password=n3w)
# shellcheck disable=SC2016 # expanded by the inner shell
[ "$( (there "$spike" run shop/db/creds -- bash -c 'echo "$user, $password"'))" = 'shop, n3w' ] || fail "'spike run' did not pass the secret"
[ "$( (there "$spike" status -f json) | grep -c '"seal": "unsealed"')" = 3 ] || fail "'spike status' does not show three unsealed nodes"
reader=spiffe://spike.ist/apps/shop
(there "$spike" access grant $reader shop/ --as reader) > /dev/null
[ "$( (there "$spike" dev as $reader -- "$spike" secret get shop/db/creds password))" = n3w ] || fail "the grant gave no access"
echo "the archive ran the quick start"

# ---- The client archive
variables=$( (there "$spike" dev env))
tar -C "$work" -xzf "$packages"/spike-client-*.linux-"$architecture".tar.gz
has_notices "$work"/spike-client-*
[ "$( (there "$work"/spike-client-*/bin/spike secret get shop/db/creds password))" = n3w ] ||
  fail "the client archive cannot read the secret"
echo "the client archive read a secret"

# ---- The Java client
if [ -d "$packages/repository" ]; then
  cp -r "$packages/repository" "$work"
else
  tar -C "$work" -xzf "$packages"/spike-maven-repository-*.tar.gz
fi
cp -r "$root/deploy/example" "$work/home/shop"
[ "$(id -u)" != 0 ] || chown -R 65534:65534 "$work/home/shop"
# The packaged repository comes first, because the local one may have another build of this version.
cat > "$work/settings.xml" << EOF
<settings><activeProfiles><activeProfile>near</activeProfile></activeProfiles><profiles><profile><id>near</id>
  <repositories>
    <repository><id>spike</id><url>file://$work/repository</url></repository>
    <repository><id>near</id><url>file://${MAVEN_REPOSITORY:-$HOME/.m2/repository}</url></repository>
  </repositories>
  <pluginRepositories><pluginRepository><id>near</id><url>file://${MAVEN_REPOSITORY:-$HOME/.m2/repository}</url></pluginRepository></pluginRepositories>
</profile></profiles></settings>
EOF
cd "$work/home/shop"
# Maven stays on the usual JDK, which has the machine's CAs.
"${user[@]}" env HOME="$work/home" JAVA_HOME="$jdk" MAVEN_OPTS="-XX:TieredStopAtLevel=1 -Duser.home=$work/home" \
  mvn -B -s "$work/settings.xml" -Dspike.repository="$work/repository" -Dmaven.compiler.fork=true -Dmaven.compiler.executable="$client_jdk/bin/javac" compile \
  dependency:tree dependency:build-classpath -DoutputFile=tree -Dmdep.outputFile=classpath > "$work/maven" 2>&1 ||
  { tail -n 20 "$work/maven" >&2; fail "the Maven project does not build"; }
sed 's/^/  /' tree
if grep -Eiq 'ratis|rocksdb|jetty|netty|grpc' tree; then
  fail "the client depends on server libraries"
fi
(eval "$variables" && "${user[@]}" "$client_jdk/bin/java" -cp "target/classes:$(cat classpath)" example.FirstSecret shop/db/java) \
  > "$work/read" 2> "$work/err" || { cat "$work/err" >&2; fail "the Java program failed"; }
grep -q 'has .*password' "$work/read" || fail "the Java program did not read the secret: $(cat "$work/read")"
cd "$work/home"
[ "$( (there "$spike" secret get shop/db/java user) 2> /dev/null)" = shop ] || fail "the secret that the Java program stored was not found"
echo "the Java program stored a secret"
echo "the Java program read it on $("$client_jdk/bin/java" --version | sed -n 1p)"
stop

# ---- A production cluster from the archive
# No other test uses this address, so its fixed ports are free.
host=127.90.0.2
machine=$work/home/machine
host_files=$machine/spike-cluster/hosts/$host
"${user[@]}" mkdir -p "$machine"/{backups,spike-keeper}
cd "$machine"
# With a home of its own, so that no command finds the development cluster.
admin() { (there HOME="$machine" "$spike" "$@"); }
admin init --host $host --backup "$machine/backups" --admin kim --sealer key-file --port-offset 1200 > /dev/null
# This replaces `spike init install`, which needs root and systemd. scripts/test/machines.sh tests that command.
head -c 32 /dev/urandom | base64 | (umask 077 && "${user[@]}" tee "$host_files/keeper/sealer.key") > /dev/null
for server in keeper nexus; do
  sed "s|=/var/lib|=$machine|; s|/etc/spike|$host_files|" "$host_files/$server/settings.env" > $server.env
  there "$spike" $server --config $server.env > $server.log 2>&1 &
  servers+=($!)
done
# It exits with 10 to warn that the backups are on the data disk.
admin init finish > finish.log 2>&1 || [ $? = 10 ] || { tail -n 20 ./*.log >&2; fail "'spike init finish' failed"; }
[ -s spike-cluster/shards/epoch-1/spike.recovery.1.txt ] || fail "'spike init finish' saved no recovery shard: $(cat finish.log)"
admin secret put shop/db password=first-password
[ "$(admin secret get shop/db password)" = first-password ] || fail "cannot read a secret from the cluster of 'spike init'"
stop
echo "the archive set up a cluster with 'spike init'"

# ---- The manual, the chart and the image of a release
if [ -f "$packages/SHA256SUMS" ]; then
  mkdir "$work/manual"
  tar -C "$work/manual" --strip-components=1 -xzf "$packages"/spike-manual-*.tar.gz
  for file in index.html README.html CHANGELOG.html assets/{manual.js,search-index.js} LICENSE THIRD-PARTY-NOTICES.txt; do
    [ -s "$work/manual/$file" ] || fail "the manual lacks $file"
  done
  echo "the manual has its start page, search index and licenses"

  version=${spike%/bin/spike}
  version=${version##*/spike-}
  helm template spike "$packages"/spike-*.tgz --set image.repository=localhost/spike > "$work/chart.yaml"
  image=$(sed -n 's/^ *image: "\{0,1\}\([^"]*\).*/\1/p' "$work/chart.yaml" | sort -u)
  [ "${image%-SNAPSHOT}" = "localhost/spike:$version" ] || fail "the chart's default image is '$image', but the version is $version"
  tar -xOf "$packages"/spike-image-*.oci.tar index.json | grep -qF "\"$image\"" || fail "the image archive does not contain $image"
  echo "the chart renders with the release's image"
fi

# ---- The Debian package
deb=$(echo "$packages"/spike_*_"${architecture/x64/amd64}".deb)
if [ ! -f "$deb" ]; then
  echo "skipping the Debian package: building it requires dpkg-deb"
  exit 0
fi
if dpkg-deb -c "$deb" | grep -Ev '^(l[^ ]*|drwxr-xr-x|[-h]rwxr-xr-x|[-h]rw-r--r--) root/root '; then
  fail "these files in the package must be world-readable and writable only by root"
fi
dpkg-deb -x "$deb" "$work/deb"
has_notices "$work/deb/usr/lib/spike"
cd "$work/home"
store_secret "$work/deb/usr/bin/spike" --fresh --nodes 1 --keepers 1
stop
echo "the Debian package stored a secret"
cd "$work/deb"
service_keys() { sed -n '/^\[Service]/,$ s/^\([A-Z][A-Za-z]*\)=.*/\1/p' "$@" | sort -u; }
for unit in usr/lib/systemd/system/*.service; do
  user_of=$(sed -n 's/^User=//p' "$unit")
  grep -q "^u $user_of " usr/lib/sysusers.d/spike.conf || fail "$unit: the package does not create user '$user_of'"
  # A file with the prefix "-" is optional.
  settings=$(sed -n 's|^EnvironmentFile=/|/|p' "$unit")
  [ -z "$settings" ] || [ -f ".$settings" ] || fail "$unit: $settings does not exist"
  # A drop-in overrides the unit file, whatever its name.
  undone=$(comm -12 <(service_keys "$unit") <(service_keys usr/lib/systemd/system/spike-.service.d/*.conf))
  [ -z "$undone" ] || fail "$unit: the shared drop-in overrides these settings: ${undone//$'\n'/ }"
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
  systemd-analyze verify --root="$work/deb" --man=no spike-nexus.service spike-keeper.service spike-bootstrap.service spike-check.timer ||
    fail "systemd rejects the units"
fi
echo "the Debian package passed all checks"
