#!/usr/bin/env bash
# Runs the `kubernetes` test profile on real pods: starts a cluster with scripts/test/kube-node.sh, which lists the requirements, loads an
# image of this checkout, runs the tests and stops the cluster. The node's logs stay in target/kube/state/log.
# Usage: scripts/kubernetes.sh [--image ARCHIVE | --release DIRECTORY] [MAVEN-OPTION...]
# --image: test the image that `scripts/release/image.sh ARCHIVE` saved, instead of assembling one with scripts/test/test-image.sh
# --release: test the image, the packaged chart and its kubectl plugin that `scripts/release.sh DIRECTORY` built
set -euo pipefail

archive=
if [ "${1-}" = --image ]; then
  archive=$(realpath -e "${2:?--image needs an archive}")
  shift 2
elif [ "${1-}" = --release ]; then
  archive=$(realpath -e "${2:?--release needs a directory}"/spike-image-*.oci.tar)
  SPIKE_TEST_CHART=$(realpath -e "$2"/spike-*.tgz)
  export SPIKE_TEST_CHART
  shift 2
fi
cd -P "$(dirname "${BASH_SOURCE[0]}")/.."
dir=$PWD/target/kube
image=localhost/spike:test
[ -z "$archive" ] || image=$(tar -xOf "$archive" manifest.json | sed -n 's/.*"RepoTags": *\["\([^"]*\)".*/\1/p')

node() { scripts/test/kube-node.sh "$1" "$dir" "${@:2}"; }

phase() {
  local start=$SECONDS
  "${@:2}"
  echo "kubernetes: $1 took $((SECONDS - start)) s"
}

load_image() {
  local config
  if [ -n "$archive" ]; then
    node load-image "$archive"
  else
    config=$(scripts/test/test-image.sh "$dir/image")
    node load-image "$dir/image" "$image" "$config"
  fi
}

if ! node check; then
  echo "kubernetes: to run the tests on another cluster, see CONTRIBUTING.md" >&2
  exit 1
fi
phase "building" ./spike version
phase "installing the tools" node install
# kubectl runs on the node, and looks for plugins on the node's PATH.
if [ -n "${SPIKE_TEST_CHART-}" ]; then
  tar -xOf "$SPIKE_TEST_CHART" spike/bin/kubectl-spike | install /dev/stdin "$dir/tools/bin/kubectl-spike"
else
  install deploy/helm/spike/bin/kubectl-spike "$dir/tools/bin"
fi
phase "starting the node" node up
trap 'node down' EXIT
phase "loading the image" load_image

IFS= read -r java < cli/target/dist/java
export JAVA_HOME=${java%/bin/java} PATH=$dir/bin:$PATH KUBECONFIG=$dir/state/kubeconfig SPIKE_TEST_IMAGE=$image SPIKE_REQUIRE_TOOLS=true
# Failsafe would report the failures of an earlier run again.
rm -f ./*/target/failsafe-reports/failsafe-summary.xml
# Naming the tests saves a JVM for each other module. The last two properties keep the distribution and its AOT caches.
phase "testing" mvn -B -pl chaos-tests -am verify -Pkubernetes -Dit.test='io.spike.chaos.kubernetes.*IT' \
  -Dfailsafe.failIfNoSpecifiedTests=false -Dmaven.clean.skip -Dexec.skip "$@"
