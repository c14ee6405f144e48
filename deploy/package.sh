#!/usr/bin/env bash
# Builds the installable packages from the distribution in cli/target/dist. Run by `./spike package`.
#   spike-VERSION-linux-ARCH.tar.gz      the command and the servers, with a bundled JVM
#   spike_VERSION_ARCH.deb               the same with systemd units, users, settings in /etc/spike and shell completion; requires dpkg-deb
#   spike-client-VERSION.OS-ARCH.tar.gz  the command without the servers, with a smaller JVM
#   repository/                          the Java client and the Spring Boot starter as a Maven repository
#   spike-VERSION.cdx.json, THIRD-PARTY-NOTICES.txt      the bill of materials and license notices of the first two, which also contain them
# OS is linux or macos, and ARCH is x64 or arm64. The first two require Linux, and all but the repository Python 3.9.
# Usage: deploy/package.sh [--client | --repository] [DIRECTORY]      default: target/package; output of an earlier run is replaced
# --client: build only the client archive
# --repository: build only the Maven repository
# SPIKE_PACKAGE_CACHES=no: omit the AOT caches, for tests; packaging is faster and startup is slower
# SPIKE_PACKAGE_JAVADOC=yes: add Javadoc to the repository, as a release does
# SPIKE_PACKAGE_JDK: the JDK 25 to bundle, which decides ARCH and must run on this machine, if only emulated; default: the build's
set -euo pipefail
umask 022

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
dist=$root/cli/target/dist
only=
if [ "${1-}" = --client ] || [ "${1-}" = --repository ]; then
  only=$1
  shift
fi
if [ $# -gt 1 ] || [[ ${1-} == -* ]]; then
  echo "Usage: spike package [--client | --repository] [DIRECTORY]" >&2
  exit 1
fi
if [ -z "$only" ] && [ "$(uname -s)" != Linux ]; then
  echo "package: server packages are built on Linux; here, use --client or --repository" >&2
  exit 1
fi
to=${1:-$root/target/package}
mkdir -p "$to"
to=$(CDPATH='' cd -P "$to" && pwd)
IFS= read -r java < "$dist/java"
jdk=${java%/bin/java}
maven_version=$(sed -n 's|^  <version>\(.*\)</version>$|\1|p' "$root/pom.xml")
version=${maven_version%-SNAPSHOT}
timestamp=$(sed -n 's|.*<project.build.outputTimestamp>\(.*\)<.*|\1|p' "$root/pom.xml")
libraries=(api common/spiffe clients/java clients/spring-boot-starter)
image=$to/spike-$version
runtime_jdk=${SPIKE_PACKAGE_JDK:-$jdk}
architecture=$(sed -n 's/x86_64/x64/; s/amd64/x64/; s/aarch64/arm64/; s/^OS_ARCH="\(.*\)"/\1/p' "$runtime_jdk/release")
system=$(uname -s | sed 's/Linux/linux/; s/Darwin/macos/')
# With a hyphen before the system, the name would match spike-*-linux-*.tar.gz, by which users and the Dockerfile select the full archive.
client_archive=spike-client-$version.$system-$architecture.tar.gz
case $(tar --version) in
  *'GNU tar'*) as_root=(--owner=0 --group=0) ;;
  *) as_root=(--uid 0 --gid 0) ;;
esac
sha1=$(command -v sha1sum || command -v shasum)

# The required JDK modules. jdeps also reports java.desktop, java.sql and jdk.jfr, but only for library code that SPIKE does not use.
# It does not report jdk.crypto.cryptoki, the provider of the PKCS#11 sealer.
modules=java.logging,java.management,java.naming,java.net.http,java.sql,java.xml,jdk.crypto.cryptoki,jdk.httpserver,jdk.management,jdk.unsupported
# For the client's jars, jdeps also reports java.logging, java.management, java.sql and java.xml, for code that its commands do not use.
client_modules=java.net.http,jdk.httpserver,jdk.unsupported

caches=
[ "${SPIKE_PACKAGE_CACHES-}" != no ] || caches=--no-caches

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

note() { echo "package: $*" >&2; }

quietly() { "$@" > "$work/log" 2>&1 || { tail -n 30 "$work/log" >&2; exit 1; }; }

# Runs a Maven goal on modules $1. Nothing is compiled: without the phase, Maven would look for this project's jars on Maven Central.
maven() {
  JAVA_HOME=$jdk quietly mvn -B -q -T1 -f "$root/pom.xml" -pl "$1" -am -Dmaven.main.skip -Dmaven.resources.skip -Dprotobuf.skip \
    -Denforcer.skip compile "${@:2}"
}

# The coordinates and licenses of all that the packages may contain.
list_dependencies() {
  command -v python3 > /dev/null || { note "the license notices require Python 3.9 or newer; install python3"; exit 1; }
  note "listing the dependencies"
  maven cli/dev,controllers/sync,controllers/rotator cyclonedx:makeAggregateBom -DoutputFormat=json -DincludeLicenseText \
    -DoutputReactorProjects=false -DoutputDirectory="$work" -DoutputName=dependencies
}

add_notices() { "$root/deploy/third-party.py" "$work/dependencies.json" "$runtime_jdk" "$1"; }

# Services run as dedicated users, and the checkout may have been created and built with a umask that denies them access.
open_to_all() { chmod -R u=rwX,go=rX "$1"; }

# Puts the launcher and a JVM with modules $2 into directory $1.
add_runtime() {
  local strip=--strip-debug
  # That option runs this machine's objcopy, which reads only its own architecture.
  [ "$runtime_jdk" = "$jdk" ] || strip=--strip-java-debug-attributes
  mkdir -p "$1/bin"
  cp "$root/spike" "$1/bin"
  "$runtime_jdk/bin/jlink" -J-XX:TieredStopAtLevel=1 --add-modules "$2" "$strip" --no-header-files --no-man-pages --output "$1/runtime"
  # jlink copies the build machine's CA certificates. Commands and servers read the CA bundle of the machine that they run on.
  rm -f "$1/runtime/lib/security/cacerts"
}

# The distribution with a JVM, and AOT caches built by that JVM. The caches stay valid in any location if file times are preserved.
make_image() {
  add_runtime "$image" "$modules"
  cp -r --preserve=timestamps "$dist/lib" "$dist"/*.flags "$root/LICENSE" "$image"
  cp -r "$root/controllers/sync/target/dist" "$image/sync"
  cp -r "$root/controllers/rotator/target/dist" "$image/rotator"
  add_notices "$image"
  cp "$image/bom.cdx.json" "$to/spike-$version.cdx.json"
  cp "$image/THIRD-PARTY-NOTICES.txt" "$to"
  "$image/runtime/bin/java" "@$image/server.flags" -cp "$image/lib/*" io.spike.dev.FinishDistribution "$image" \
    ${caches:+"$caches"}
  # The build only warns about this, but everyone who installs the package would get slow starts.
  if [ -z "$caches" ] && ! { [ -s "$image/spike.aot" ] && [ -s "$image/server.aot" ] && [ -s "$image/keeper.aot" ]; }; then
    note "an AOT cache could not be built; the warning above has the cause"
    exit 1
  fi
  cp "$root/deploy/archive-readme.txt" "$image/README.txt"
  echo runtime/bin/java > "$image/java"
  open_to_all "$image"
}

# The same for the jars of short-lived commands.
make_client() {
  local name=spike-client-$version jars
  local stage=$work/$name
  add_runtime "$stage" "$client_modules"
  mkdir "$stage/lib"
  sed 's|:lib/spike-dev-[^:]*||' "$dist/lean.classpath" > "$stage/lean.classpath"
  jars=$(tr : '\n' < "$stage/lean.classpath")
  (cd "$dist" && xargs -I {} cp {} "$stage/lib" <<< "$jars")
  cp "$dist"/{lean.flags,resident.flags,admin.commands} "$root/LICENSE" "$stage"
  add_notices "$stage"
  [ -n "$caches" ] || quietly "$java" "@$dist/server.flags" -XX:TieredStopAtLevel=1 -cp "$dist/lib/*" io.spike.dev.AotTraining "$stage"
  open_to_all "$stage"
  tar -C "$work" "${as_root[@]}" -czf "$to/$client_archive" "$name"
}

# The files of directories $2... as a jar whose bytes depend only on their names and content.
reproducible_jar() {
  local directory contents
  contents=$(mktemp -d "$work/jar.XXXXXX")
  for directory in "${@:2}"; do cp -r "$directory/." "$contents"; done
  "$jdk/bin/jar" --create --file "$1" --date "$timestamp" -C "$contents" .
}

artifact_of() { sed -n 's|^  <artifactId>\(.*\)</artifactId>$|\1|p' "$root/$1/pom.xml"; }

list_class_paths() {
  maven "$(IFS=,; echo "${libraries[*]}")" dependency:build-classpath -DincludeScope=compile -Dmdep.outputFile=target/javadoc.classpath
}

add_javadoc() { # jar, module, source directories...
  local source sources=()
  while IFS= read -r source; do sources+=("$source"); done < <(find "${@:3}" -name '*.java' | LC_ALL=C sort)
  quietly "$jdk/bin/javadoc" -J-XX:TieredStopAtLevel=1 -locale en_US -quiet -notimestamp --no-fonts -Xdoclint:none -encoding UTF-8 \
    -windowtitle "$(artifact_of "$2") $maven_version" -cp "$(cat "$root/$2/target/javadoc.classpath")" -d "$work/javadoc-$2" "${sources[@]}"
  reproducible_jar "$1" "$work/javadoc-$2"
}

# One artifact of the client's repository: its POM and, unless it is the parent, its classes, sources and documentation.
add_artifact() { # artifact, module
  local place=$to/repository/io/spike/$1/$maven_version
  local file=$place/$1-$maven_version
  local sources=("$root/$2"/{src/main/java,target/generated-sources/annotations})
  mkdir -p "$place"
  cp "$root/$2/pom.xml" "$file.pom"
  if [ "$2" != . ]; then
    cp "$root/$2/target/$1-$maven_version.jar" "$file.jar"
    reproducible_jar "$file-sources.jar" "${sources[@]}"
    [ "${SPIKE_PACKAGE_JAVADOC-}" != yes ] || add_javadoc "$file-javadoc.jar" "$2" "${sources[@]}"
  fi
  (cd "$place" && for each in *; do "$sha1" "$each" | cut -d ' ' -f 1 > "$each.sha1"; done)
}

make_repository() {
  local module
  note "building the Maven repository"
  [ "${SPIKE_PACKAGE_JAVADOC-}" != yes ] || list_class_paths
  rm -rf "$to/repository"
  add_artifact spike .
  for module in "${libraries[@]}"; do add_artifact "$(artifact_of "$module")" "$module"; done
  open_to_all "$to/repository"
}

make_deb() {
  local stage=$to/deb shell debian_architecture=${architecture/x64/amd64}
  mkdir -p "$stage"/usr/{bin,lib,share/doc/spike}
  cp -r "$root/deploy/debian/." "$stage"
  cp -rl "$image" "$stage/usr/lib/spike"
  ln -s ../lib/spike/bin/spike "$stage/usr/bin/spike"
  ln -s ../../../lib/spike/THIRD-PARTY-NOTICES.txt "$stage/usr/share/doc/spike"
  gzip -9n < "$root/CHANGELOG.md" > "$stage/usr/share/doc/spike/changelog.gz"
  local -A completion=([bash]=bash-completion/completions/spike [zsh]=zsh/vendor-completions/_spike
    [fish]=fish/vendor_completions.d/spike.fish)
  for shell in "${!completion[@]}"; do
    mkdir -p "$stage/usr/share/${completion[$shell]%/*}"
    "$image/bin/spike" completion "$shell" > "$stage/usr/share/${completion[$shell]}"
  done
  sed -i "s/@ARCHITECTURE@/$debian_architecture/; s/@VERSION@/${maven_version/-/\~}/; s/@SIZE@/$(du -sk --exclude=DEBIAN "$stage" | cut -f 1)/" "$stage/DEBIAN/control"
  open_to_all "$stage"
  dpkg-deb --root-owner-group -Zgzip -z6 --build "$stage" "$to/spike_${version}_$debian_architecture.deb" > /dev/null
  rm -r "$stage"
}

if [ "$only" = --repository ]; then
  make_repository
  exit 0
fi
[ -n "$only" ] || rm -rf "$image" "$to"/{spike-*.tar.gz,spike_*.deb,spike-*.cdx.json,deb}
list_dependencies
note "building the client archive"
make_client
if [ -n "$only" ]; then
  (cd "$to" && du -h "$client_archive")
  exit 0
fi
note "building the JVM and its AOT caches"
make_image
note "building the archive"
tar -C "$to" "${as_root[@]}" -czf "$image-linux-$architecture.tar.gz" "spike-$version"
if command -v dpkg-deb > /dev/null; then
  note "building the Debian package"
  make_deb
else
  note "skipping the Debian package: dpkg-deb is not installed"
fi
make_repository
rm -r "$image"
(cd "$to" && du -sh --apparent-size -- *)
