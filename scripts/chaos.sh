#!/usr/bin/env bash
# Builds what is outdated and runs the fault harness of docs/contributing/fault-harness.md. Run it with --help for the options.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
harness=$root/chaos-tests

"$root/spike" version > /dev/null
IFS= read -r java < "$root/cli/target/dist/java"
if [ ! -f "$harness/target/classpath" ] ||
  [ -n "$(find "$harness/pom.xml" "$harness/src/main" -newer "$harness/target/classpath" -print -quit)" ]; then
  echo "chaos: building the harness" >&2
  # The last two properties keep the distribution and its AOT caches.
  JAVA_HOME=${java%/bin/java} mvn -B -q -f "$root/pom.xml" -pl :spike-chaos-tests -am package -DskipTests -Dmaven.clean.skip -Dexec.skip >&2 || exit 2
fi

export PATH=$PATH:/usr/sbin:/sbin
exec "$java" --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow -Xmx2g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
  -XX:-UsePerfData "-Dspike.root=$root" -cp "$harness/target/classes:$(cat "$harness/target/classpath")" io.spike.chaos.run.Main "$@"
