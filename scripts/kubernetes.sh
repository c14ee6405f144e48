#!/usr/bin/env bash
# Runs the `kubernetes` test profile on real pods: starts a cluster with scripts/test/kube-cluster.sh, which lists the requirements, loads an
# image of this checkout, runs the tests and stops the cluster. The cluster's logs stay in target/kube/state/*/log.
# Usage: scripts/kubernetes.sh [--zones] [--image ARCHIVE | --release DIRECTORY] [MAVEN-OPTION...]
# --zones: run ZonesIT instead, on three nodes and with the programs spire-server and spire-agent of $SPIRE_BIN
# --image: test the image that `scripts/release/image.sh ARCHIVE` saved, instead of assembling one with scripts/test/test-image.sh
# --release: test the image, the packaged chart and its kubectl plugin that `scripts/release.sh DIRECTORY` built
set -euo pipefail

zones='' tests='io.spike.chaos.kubernetes.*IT,!ZonesIT'
if [ "${1-}" = --zones ]; then
  : "${SPIRE_BIN:?set it to the directory of spire-server and spire-agent}"
  zones=-zones tests=io.spike.chaos.kubernetes.ZonesIT
  shift
fi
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

cluster() { scripts/test/kube-cluster.sh "$1" "$dir" "${@:2}"; }

phase() {
  local start=$SECONDS
  "${@:2}"
  echo "kubernetes: $1 took $((SECONDS - start)) s"
}

load_image() {
  local config
  if [ -n "$archive" ]; then
    cluster load-image "$archive"
  else
    config=$(scripts/test/test-image.sh "$dir/image")
    cluster load-image "$dir/image" "$image" "$config"
  fi
}

# The newest release, from which the tests upgrade.
load_released_image() {
  local config
  . scripts/release/releases.sh
  SPIKE_TEST_RELEASE=$(build_release "$(previous_release)")
  export SPIKE_TEST_RELEASE
  config=$("$SPIKE_TEST_RELEASE/scripts/test/test-image.sh" "$dir/image")
  cluster load-image "$dir/image" "${image%:*}:released" "$config"
}

if ! cluster check; then
  echo "kubernetes: to run the tests on another cluster, see CONTRIBUTING.md" >&2
  exit 1
fi
phase "building" ./spike version
phase "installing the tools" cluster install
# kubectl runs beside the control plane, and looks for plugins on the PATH there.
if [ -n "${SPIKE_TEST_CHART-}" ]; then
  tar -xOf "$SPIKE_TEST_CHART" spike/bin/kubectl-spike | install /dev/stdin "$dir/tools/bin/kubectl-spike"
else
  install deploy/helm/spike/bin/kubectl-spike "$dir/tools/bin"
fi
phase "starting the cluster" cluster "up$zones"
trap 'cluster down' EXIT
phase "loading the image" load_image
if [[ -n $zones || $* == *spike.chaos.nightly=true* ]]; then
  phase "loading the released image" load_released_image
fi
[ -z "$zones" ] || export SPIKE_TEST_ZONES=$dir

IFS= read -r java < cli/target/dist/java
export JAVA_HOME=${java%/bin/java} PATH=$dir/bin:$PATH KUBECONFIG=$dir/state/kubeconfig SPIKE_TEST_IMAGE=$image SPIKE_REQUIRE_TOOLS=true
. scripts/maven-log.sh
forget_failed_tests
# Naming the tests saves a JVM for each other module. The last two properties keep the distribution and its AOT caches.
phase "testing" mvn -B -pl :spike-chaos-tests -am verify -Pkubernetes -Dit.test="$tests" \
  -Dfailsafe.failIfNoSpecifiedTests=false -Dmaven.clean.skip -Dexec.skip "$@"
