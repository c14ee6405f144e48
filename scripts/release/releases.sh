# shellcheck shell=bash
# Source this from the repository root. It finds and builds the releases in config/releases.txt, which needs the Git history.

# Prints the names in the arguments, or all names if there is none.
select_releases() {
  local name all
  all=$(awk '!/^#/ { print $1 }' config/releases.txt)
  for name in "$@"; do
    grep -qxF -- "$name" <<< "$all" || { echo "'$name' is not a release; use one of: ${all//$'\n'/ }" >&2; return 1; }
  done
  echo "${*:-$all}"
}

release_commit() { awk -v name="$1" '$1 == name { print $2 }' config/releases.txt; }
release_level() { awk -v name="$1" '$1 == name { print $3 }' config/releases.txt; }
release_fixture() { echo "chaos-tests/src/test/releases/$1.tar.xz"; }
oldest_release() { awk '!/^#/ { print $1; exit }' config/releases.txt; }
previous_release() { awk 'END { print $1 }' config/releases.txt; }

# Prints the directory of a checkout of release $1. The fault harness and the examples use the same directories.
unpack_release() {
  local commit directory
  commit=$(release_commit "$1")
  directory=$PWD/target/released-${commit:0:7}
  if [ ! -f "$directory/cli/target/dist/built" ]; then
    git cat-file -e "$commit" || { echo "this clone does not have release $1; run 'git fetch --unshallow'" >&2; return 1; }
    mkdir -p "$directory"
    git archive "$commit" | tar -x -C "$directory" || return
  fi
  echo "$directory"
}

# Prints the directory of a built checkout of release $1.
build_release() {
  local directory
  directory=$(unpack_release "$1") || return
  [ -f "$directory/cli/target/dist/built" ] || SPIKE_BUILD='' "$directory/spike" version > /dev/null || return
  echo "$directory"
}
