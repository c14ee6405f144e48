#!/usr/bin/env bash
# Tests the libraries on the oldest versions that they support.
#   client          the client's unit tests, on JDK 21
#   starter         the starter's integration tests, on Spring Boot 3.5 as well as 4
#   applications    Maven projects outside the checkout, built and run with JDK 21 against a development cluster:
#                   deploy/example, and a Spring Boot application of each version
# Usage: scripts/java21.sh [PART...]      default: all
# SPIKE_TEST_JDK21: the home of a JDK 21; default: one that micromamba installs into target/tools
# MAVEN_REPOSITORY: local repository to try before downloading dependencies; default: ~/.m2/repository
set -euo pipefail
root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"

fail() { echo "java21: $*" >&2; exit 1; }
for part in "$@"; do
  [[ $part =~ ^(client|starter|applications)$ ]] || fail "unknown part '$part'; use client, starter or applications"
done
[ $# -gt 0 ] || set -- client starter applications

jdk=${SPIKE_TEST_JDK21:-$root/target/tools/jdk21/lib/jvm}
if [ -z "${SPIKE_TEST_JDK21-}" ] && [ ! -x "$jdk/bin/java" ]; then
  command -v micromamba > /dev/null || fail "set SPIKE_TEST_JDK21, or install micromamba so that JDK 21 can be fetched from conda-forge"
  micromamba create -q -y -p "$root/target/tools/jdk21" -c conda-forge openjdk=21
fi
grep -q '^JAVA_VERSION="21[."]' "$jdk/release" || fail "$jdk is not a JDK 21"

work=$(mktemp -d)
cluster=
finish() {
  [ -z "$cluster" ] || { kill -TERM "$cluster" && wait "$cluster"; } 2> /dev/null || true
  rm -rf "$work"
}
trap finish EXIT

client() {
  # The usual flags include one that Java 21 lacks.
  mvn -B -pl clients/java -am test -Djvm="$jdk/bin/java" -Djvm.flags= -Dtest='io/spike/client/**/*Test' -Dsurefire.failIfNoSpecifiedTests=false
}

starter() {
  mvn -B -pl clients/spring-boot-starter -am verify -Pclients -Dspring-boot-3.tests=clients -Dit.test=SpringBootStarterIT -Dfailsafe.failIfNoSpecifiedTests=false
}

# Builds a copy of project $1 and runs class $2 with the argument shop/db; further arguments go to Maven.
run() {
  local project
  project=$(mktemp -d -p "$work")
  cp -r "$1/." "$project"
  # Maven stays on its usual JDK, which has the machine's CAs.
  (cd "$project" && mvn -B -s "$work/settings.xml" -Dmaven.repo.local="$work/m2" -Dspike.repository="$work/repository" "${@:3}" \
    -Dmaven.compiler.fork=true -Dmaven.compiler.executable="$jdk/bin/javac" compile dependency:build-classpath -Dmdep.outputFile=classpath) > "$work/maven" 2>&1 || { tail -n 30 "$work/maven" >&2; fail "$1 does not build"; }
  "$jdk/bin/java" -Djdk.tracePinnedThreads=full -cp "$project/target/classes:$(cat "$project/classpath")" "$2" shop/db > "$work/out" 2>&1 ||
    { cat "$work/out" >&2; fail "$2 failed"; }
  ! grep 'io\.spike\..*<== monitors' "$work/out" >&2 || fail "$2 pinned a virtual thread"
}

expect() { grep -xF "$1" "$work/out" || { cat "$work/out" >&2; fail "expected the line: $1"; }; }

applications() {
  local near=file://${MAVEN_REPOSITORY:-$HOME/.m2/repository} version boot
  ./spike package --repository "$work"
  # The packaged repository comes first, because the local one may have another build of this version.
  cat > "$work/settings.xml" << EOF
<settings><activeProfiles><activeProfile>near</activeProfile></activeProfiles><profiles><profile><id>near</id>
  <repositories>
    <repository><id>spike</id><url>file://$work/repository</url></repository>
    <repository><id>near</id><url>$near</url><snapshots><enabled>false</enabled></snapshots></repository>
  </repositories>
  <pluginRepositories><pluginRepository><id>near</id><url>$near</url></pluginRepository></pluginRepositories>
</profile></profiles></settings>
EOF
  ./spike dev --nodes 1 --keepers 1 --data-dir "$work/data" --port "${SPIKE_DEV_PORT:-18443}" > "$work/dev" 2>&1 &
  cluster=$!
  for _ in $(seq 180); do
    grep -q '^ready' "$work/dev" && break
    kill -0 "$cluster" 2> /dev/null || { cat "$work/dev" >&2; fail "the cluster did not start"; }
    sleep 1
  done
  local variables
  variables=$(./spike dev env --data-dir "$work/data")
  eval "$variables"

  run deploy/example example.FirstSecret
  expect 'shop/db has [password, user]'
  version=$(ls "$work/repository/io/spike/spike-client")
  while read -r boot; do
    ./spike secret put shop/db user=shop password=s3cret > /dev/null < /dev/null
    run clients/spring-boot-starter/src/test/application example.Application -Dspike.version="$version" -Dboot.version="$boot" < /dev/null
    expect "Java 21, Spring Boot $boot: imported shop, refreshed changed, cached changed, health indicator true"
  done < <(sed -n 's|.*<spring-boot\(-3\)\?\.version>\(.*\)</.*|\2|p' clients/spring-boot-starter/pom.xml)
}

for part in "$@"; do
  "$part"
done
