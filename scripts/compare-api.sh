#!/usr/bin/env bash
# Checks with japicmp that programs compiled against the Java libraries of a release still link against this checkout's.
# Usage: scripts/compare-api.sh [RELEASE...]      default: all in config/releases.txt, each of which is built once
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/release/releases.sh

releases=$(select_releases "$@")
# Public only because other modules use them; see docs/reference/compatibility.md.
internal='io.spike.api.platform;io.spike.identity.dev;io.spike.identity.dns;io.spike.identity.h2;io.spike.identity.http'
japicmp_version=0.27.0
japicmp=target/tools/japicmp-$japicmp_version

./spike version > /dev/null
IFS= read -r java < cli/target/dist/java
if [ ! -d $japicmp/lib ]; then
  mkdir -p $japicmp
  cat > $japicmp/pom.xml << END
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>local</groupId><artifactId>tools</artifactId><version>1</version>
  <dependencies>
    <dependency><groupId>com.github.siom79.japicmp</groupId><artifactId>japicmp</artifactId><version>$japicmp_version</version></dependency>
  </dependencies>
</project>
END
  mvn -B -q -f $japicmp/pom.xml org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory=lib >&2
fi

# The libraries of checkout $1, separated by semicolons. Early releases have no starter.
libraries() {
  local module version
  version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$1/pom.xml")
  for module in api identity client spring-boot-starter; do
    [ ! -d "$1/$module" ] || echo "$1/$module/target/spike-$module-$version.jar"
  done | paste -sd ';'
}

status=0
for release in $releases; do
  old=$(build_release "$release")
  excluded=$internal
  # Release 4454067 already removed this class and four methods of the other.
  [ "$release" != ccaaf63 ] || excluded+=';io.spike.identity.Scope;io.spike.identity.Roles'
  if report=$("$java" -cp "$japicmp/lib/*" japicmp.JApiCmp --old "$(libraries "$old")" --new "$(libraries .)" --exclude "$excluded" \
    --ignore-missing-classes --only-incompatible --error-on-binary-incompatibility 2>&1); then
    echo "$release: the libraries are binary compatible"
  else
    printf '%s\n%s\n' "$report" "$release: the libraries are not binary compatible; restore what is marked with '!'"
    status=1
  fi
done
exit $status
