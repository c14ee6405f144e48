#!/usr/bin/env bash
# Runs a Kubernetes cluster with real pods (kubelet, containerd, runc) for tests, on one machine and without an image registry.
# Usage: kube-cluster.sh check DIR                  fail if this machine cannot run the cluster
#        kube-cluster.sh install DIR                unpack the programs into DIR/tools; installs nothing on the machine
#        kube-cluster.sh up DIR                     start an empty cluster with one node
#        kube-cluster.sh up-zones DIR               the same with node-1 to node-3 in zone-1 to zone-3, and with SPIRE from $SPIRE_BIN
#        kube-cluster.sh exec DIR COMMAND...        run a command beside the control plane, such as kubectl or helm
#        kube-cluster.sh on DIR N COMMAND...        run a command on node-N, such as ctr or iptables
#        kube-cluster.sh load-image DIR ARCHIVE     load the output of `docker save` on all present and later nodes
#        kube-cluster.sh load-image DIR ROOT NAME [CONFIG]
#                                                   the same for a directory, named like localhost/app:1, with an OCI config in JSON
#        kube-cluster.sh cut|heal DIR N             silently drop all packets to and from node-N and its pods, or stop that
#        kube-cluster.sh kill DIR N                 power node-N off; its disk and its Node object stay
#        kube-cluster.sh start DIR N ZONE           power it on again, or add a node; N is 1 to 9
#        kube-cluster.sh stop-spire|start-spire DIR stop or start the SPIRE server
#        kube-cluster.sh down DIR                   stop everything; the logs stay in DIR/state/*/log until the next start
# To use the cluster from outside, put DIR/bin first on PATH and set KUBECONFIG=DIR/state/kubeconfig.
#
# The control plane has its own network, mount, PID, UTS, IPC and cgroup namespaces, and no link or route to the machine. Each node has
# such a set inside those. This guards against accidents, not against hostile pods: the machine's files are visible, and all components
# share one administrator key. Requires root, Debian 12 on x86-64 with cgroup v1, micromamba, iproute2, openssl and util-linux.
set -euo pipefail

fail() { echo "kube-cluster: $*" >&2; exit 1; }
[ $# -ge 2 ] || fail "usage: kube-cluster.sh COMMAND DIR ...; the header of this script lists the commands"
self=$(realpath "${BASH_SOURCE[0]}")
verb=$1
dir=$(realpath -m "$2")
shift 2
case $dir/ in
  /run/* | /var/lib/* | /var/log/* | /etc/* | *[[:space:],:]*)
    fail "cannot use $dir: the nodes hide /run, /var/lib, /var/log and /etc, and mounts reject spaces, commas and colons"
    ;;
esac
tools=$dir/tools
state=$dir/state

# These addresses exist only in the cluster's namespaces. Node N is 198.18.0.1N, and its pods are in 198.18.13N.0/24.
control_ip=198.18.0.10 pod_ranges=198.18.128.0/17 service_range=198.19.0.0/24 api_ip=198.19.0.1 dns_ip=198.19.0.10
clean_env=(env -i "HOME=$state" "KUBECONFIG=$state/kubeconfig" "TERM=${TERM-dumb}" LANG=C.UTF-8 CONTAINERD_NAMESPACE=k8s.io
  "PATH=$tools/bin:$tools/conda/bin:$tools/debian/usr/bin:$tools/debian/usr/sbin:/usr/sbin:/usr/bin:/sbin:/bin")

await() { # seconds, description, command...
  local end=$((SECONDS + $1))
  until "${@:3}" > /dev/null 2>&1; do
    [ $SECONDS -lt $end ] || fail "timed out waiting for $2; see $state/*/log"
    sleep 0.5
  done
}

# shellcheck source=scripts/test/kube/tools.sh
. "${self%/*}/kube/tools.sh"
# shellcheck source=scripts/test/kube/hosts.sh
. "${self%/*}/kube/hosts.sh"
# shellcheck source=scripts/test/kube/control-plane.sh
. "${self%/*}/kube/control-plane.sh"
# shellcheck source=scripts/test/kube/nodes.sh
. "${self%/*}/kube/nodes.sh"
# shellcheck source=scripts/test/kube/images.sh
. "${self%/*}/kube/images.sh"
# shellcheck source=scripts/test/kube/spire.sh
. "${self%/*}/kube/spire.sh"

populate() { # number of nodes
  local n pid pids=()
  load_base_images > /dev/null
  [ "$1" = 1 ] || install_spire
  for n in $(seq "$1"); do
    start_node "$n" "zone-$n" $((128 / $1)) &
    pids+=($!)
  done
  for pid in "${pids[@]}"; do wait "$pid"; done
  print_add_ons | kubectl -n kube-system create -f - > /dev/null
  kubectl -n kube-system wait daemonset/coredns --for="jsonpath={.status.numberReady}=$1" --timeout=3m > /dev/null
}

up() { # number of nodes
  local name
  check_machine
  [ -e "$tools/installed" ] || fail "run 'install' first"
  ! init_pid control > /dev/null || fail "a cluster is already running in $dir; run 'down' first"
  halt control
  rm -rf "$state"
  umask 022
  install -d -m 700 "$state" "$state/images" "$dir/bin"
  for name in kubectl helm; do
    printf '#!/usr/bin/env bash\nexec %q exec %q %s "$@"\n' "$self" "$dir" $name | install /dev/stdin "$dir/bin/$name"
  done
  trap 'halt control' EXIT
  boot control "kube-cluster-$(printf %s "$dir" | sha256sum | cut -c 1-8)" run-control
  await_start control
  enter control bash "$self" inside "$dir" populate "$1"
  trap - EXIT
  echo "kube-cluster: ready after $SECONDS s"
}

# The commands that change links and nodes. They must never run in the machine's namespaces.
inside() {
  [ -e /run/kube-cluster-control ] || fail "inside is internal"
  [[ $1 == *-spire || $1 == load-image || ${2-} == [1-9] ]] || fail "$1 needs a node's number, from 1 to 9"
  case $1 in
    populate) populate "$2" ;;
    stop-spire) stop_spire_server ;;
    start-spire) start_spire_server ;;
    load-image) load_image "${@:2}" ;;
    on) enter "node-$2" "${@:3}" ;;
    start) start_node "${@:2}" ;;
    cut) ip link set "node-$2" nomaster ;;
    heal) ip link set "node-$2" master eth0 ;;
    # The cut comes first, because a machine without power closes no connection.
    kill) ip link set "node-$2" nomaster; halt "node-$2" ;;
  esac
}

case $verb in
  check) check_machine ;;
  install) install_tools ;;
  up) up 1 ;;
  up-zones)
    install "${SPIRE_BIN:?set it to the directory of spire-server and spire-agent}"/spire-{server,agent} "$tools/bin"
    up 3
    ;;
  down) halt control ;;
  exec) enter control "$@" ;;
  on | load-image | cut | heal | kill | start | stop-spire | start-spire) enter control bash "$self" inside "$dir" "$verb" "$@" ;;
  inside) inside "$@" ;;
  import-images) import_images ;;
  run-control) run_control ;;
  run-node) run_node "$@" ;;
  *) fail "unknown command '$verb'" ;;
esac
