#!/usr/bin/env bash
# Runs the tests of scripts/kubernetes.sh in a kind cluster, for machines with cgroup v2, such as GitHub's runners.
# Requires kind, kubectl, Helm, and a Docker engine that can pull images. The tests with a bucket also need minio.
# Usage: scripts/test/kind.sh [MAVEN-OPTION...]
set -euo pipefail
cd -P "$(dirname "${BASH_SOURCE[0]}")/../.."
. scripts/maven-log.sh

for program in kind kubectl helm docker; do
  command -v $program > /dev/null || { echo "kind.sh: $program is not on PATH; install it, or use a machine with cgroup v1" >&2; exit 1; }
done
work=$(mktemp -d)
name=spike-test-$$
export KUBECONFIG=$work/kubeconfig PATH=$PWD/deploy/helm/spike/bin:$PATH SPIKE_TEST_IMAGE=localhost/spike:test SPIKE_REQUIRE_TOOLS=true
trap 'kind delete cluster --name $name; rm -rf "$work"' EXIT

scripts/release/image.sh "$work/image.tar"
kind create cluster --name $name --wait 5m
kind load image-archive --name $name "$work/image.tar"
forget_failed_tests
# The last two properties keep the distribution and its AOT caches.
mvn -B -pl :spike-chaos-tests -am verify -Pkubernetes -Dit.test='io.spike.chaos.kubernetes.*IT,!ZonesIT' \
  -Dfailsafe.failIfNoSpecifiedTests=false -Dmaven.clean.skip -Dexec.skip "$@"
