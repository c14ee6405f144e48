#!/usr/bin/env bash
# Builds all files of a release from the current commit, in a temporary directory. Publishes nothing. See docs/reference/compatibility.md.
# Requires JDK 25, Maven, Python 3.9, Node.js 20, Helm, dpkg-deb, and Docker as scripts/release/image.sh describes.
# Usage: scripts/release.sh [--trial] [--include PACKAGES] [--client ARCHIVE] [DIRECTORY]
# DIRECTORY: by default target/release, which is replaced; another directory must be empty
# --trial: build files for tests, which scripts/release/publish.sh refuses. It accepts a snapshot version, a commit without its section in
#   the changelog or without a passed scripts/release-check.sh, an outdated JDK, and included packages without AOT caches.
# --include: add another architecture, from a directory with its output of `./spike package` and its image.tar, both of this commit
# --client: add the client archive for macOS, from `./spike package --client` of this commit
set -euo pipefail
umask 022

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
fail() { echo "release: $*" >&2; exit 1; }
note() { echo "release: $*" >&2; }

trial=
other=
client=
while [ $# -gt 0 ]; do
  case $1 in
    --trial) trial=yes ;;
    --include)
      [ -z "$other" ] || fail "--include is given more than once; a release has at most two architectures"
      other=$(realpath -e "${2:?--include needs a directory}")
      [ -s "$other/image.tar" ] || fail "$other has no image.tar; build it with scripts/release/image.sh"
      shift
      ;;
    --client)
      client=$(realpath -e "${2:?--client needs an archive}")
      shift
      ;;
    *) break ;;
  esac
  shift
done
if [ $# -gt 1 ] || [[ ${1-} == -* ]]; then
  echo "Usage: scripts/release.sh [--trial] [--include PACKAGES] [--client ARCHIVE] [DIRECTORY]" >&2
  exit 1
fi
to=$(realpath -m "${1:-$root/target/release}")
[ $# = 0 ] || [ ! -e "$to" ] || { [ -d "$to" ] && [ -z "$(ls -A "$to")" ]; } || fail "$to is not an empty directory; remove it or name another"
cd "$root"

for program in git mvn python3 npm helm dpkg-deb; do
  command -v $program > /dev/null || fail "$program is not on PATH; install it"
done
. scripts/find-java.sh
find_java
changes=$(git status --porcelain --untracked-files=normal)
[ -z "$changes" ] || fail "the working tree has changes that the release would not include; commit or remove them:"$'\n'"$changes"
commit=$(git rev-parse HEAD)
version=$(scripts/version.py)
if [ -z "$trial" ]; then
  scripts/release/check-jdk.sh "${SPIKE_PACKAGE_JDK:-${java%/bin/java}}"
  [[ $version != *-SNAPSHOT ]] || fail "$version is a snapshot; set the release's version with scripts/version.py"
  heading=$(grep -m 1 '^## ' CHANGELOG.md || true)
  [[ $heading =~ ^"## $version - "[0-9]{4}-[0-9]{2}-[0-9]{2}$ ]] ||
    fail "the first section of CHANGELOG.md is '$heading', but the version is $version; name it '## $version - YYYY-MM-DD'"
  released=$(awk -v name="$version" '$1 == name { print $2 }' config/releases.txt)
  [ "${released:-$commit}" = "$commit" ] || fail "$version was released from commit $released; check that out, or set a new version"
  scripts/release-check.sh --passed || fail "a release needs a passed release check of its own commit"
fi

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
source=$work/source
files=$work/files
mkdir "$source" "$files"
note "building $version from commit $commit"
# Without the checkout's build output and ignored files, and with the same file modes for every user.
git -c tar.umask=022 archive "$commit" | tar -C "$source" -x
# The build's own AOT caches are skipped, because the packages get others from their bundled JVM.
(cd "$source" && JAVA_HOME=${java%/bin/java} mvn -B -pl cli/dev,controllers/sync,controllers/rotator,clients/spring-boot-starter -am -Dmaven.test.skip=true -Dexec.skip package) \
  > "$work/maven.log" 2>&1 || fail "the build failed:"$'\n'"$(tail -n 30 "$work/maven.log")"
"$java" -cp "$source/cli/target/dist/lib/*" io.spike.dev.FinishDistribution "$source/cli/target/dist" --no-caches
SPIKE_PACKAGE_CACHES='' SPIKE_PACKAGE_JAVADOC=yes "$source/deploy/package.sh" "$files" > /dev/null

tar -C "$files" --sort=name --owner=0 --group=0 -czf "$files/spike-maven-repository-$version.tar.gz" repository
rm -r "$files/repository"

note "building the manual"
"$source/scripts/release/manual.sh" "$files" > /dev/null

note "building the chart"
helm package "$source/deploy/helm/spike" --destination "$files" > "$work/helm.log" 2>&1 || fail "$(cat "$work/helm.log")"

note "building the image"
"$source/scripts/release/image.sh" --packages "$files" "$work/image.tar" >&2
[ -s "$work/image.tar" ] || fail "a release needs the image; start a Docker engine"
jar_checksums() {
  # shellcheck disable=SC2016 # tar sets the variable
  tar -xzf "$1" --exclude='*/runtime/*' --wildcards '*.jar' --to-command='echo "$TAR_FILENAME $(sha256sum)"' | sort
}
runtime_version() { tar -xzOf "$1" --wildcards '*/runtime/release' | grep '^JAVA_VERSION='; }
require_same_build() {
  [ -n "$trial" ] || [ "$(runtime_version "$1")" = "$(runtime_version "$2")" ] || fail "$2 bundles another JDK version; build it with this one"
  diff <(jar_checksums "$1") <(jar_checksums "$2") >&2 || fail "$2 has different jars; build it from this commit, with the same JDK version"
}
if [ -n "$client" ]; then
  require_same_build "$files"/spike-client-*.tar.gz "$client"
  cp "$client" "$files"
fi
if [ -n "$other" ]; then
  require_same_build "$files"/spike-*-linux-*.tar.gz "$other"/spike-*-linux-*.tar.gz
  [ -n "$trial" ] || tar -xzOf "$other"/spike-*-linux-*.tar.gz --wildcards '*/server.aot' '*/keeper.aot' '*/spike.aot' > /dev/null ||
    fail "the archive in $other lacks an AOT cache"
  cp "$other"/{spike-*-linux-*.tar.gz,spike-client-*.tar.gz,spike_*.deb} "$files"
else
  note "the release has only this machine's architecture; --include adds the other"
fi
"$source/scripts/release/oci-archive.py" "localhost/spike:$version" "$work/image.tar" ${other:+"$other/image.tar"} "$files/spike-image-$version.oci.tar"

[ -z "$trial" ] || echo "These files are a trial build of commit $commit. Do not publish them." > "$files/NOT-A-RELEASE.txt"
(cd "$files" && sha256sum -- * > "$work/SHA256SUMS" && mv "$work/SHA256SUMS" .)
[ $# = 1 ] || rm -rf "$to"
mkdir -p "$to"
mv "$files"/* "$to"
note "the files are in $to"
(cd "$to" && du -h --apparent-size -- *)
