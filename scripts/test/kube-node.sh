#!/usr/bin/env bash
# Runs a single-node Kubernetes cluster with real pods (kubelet, containerd, runc) for tests, without an image registry.
# Usage: kube-node.sh check DIR                   fail if this machine cannot run the cluster
#        kube-node.sh install DIR                 unpack the programs into DIR/tools; installs nothing on the machine
#        kube-node.sh up DIR                      start an empty cluster; its logs are in DIR/state/log
#        kube-node.sh exec DIR COMMAND...         run a command on the node, such as kubectl, helm or ctr
#        kube-node.sh load-image DIR ARCHIVE      load the output of `docker save`
#        kube-node.sh load-image DIR ROOT NAME [CONFIG]
#                                                 load a directory as an image named like localhost/app:1, with an OCI config in JSON
#        kube-node.sh down DIR                    stop the cluster; DIR/state is kept until the next `up`
# The cluster is reachable only from the node. To use it from outside, put DIR/bin first on PATH and set KUBECONFIG=DIR/state/kubeconfig.
#
# The node has its own network, mount, PID, UTS, IPC and cgroup namespaces, and no route to the machine. This guards against accidents,
# not against hostile pods: the machine's files are visible, and all components share one administrator key.
# Requires root, Debian 12 on x86-64 with cgroup v1, micromamba, openssl and util-linux.
set -euo pipefail

fail() { echo "kube-node: $*" >&2; exit 1; }
[ $# -ge 2 ] || fail "usage: kube-node.sh check|install|up|down|exec|load-image DIR ..."
self=$(realpath "${BASH_SOURCE[0]}")
verb=$1
dir=$(realpath -m "$2")
shift 2
case $dir/ in
  /run/* | /var/lib/* | /var/log/* | /etc/* | *[[:space:],:]*)
    fail "cannot use $dir: the node hides /run, /var/lib, /var/log and /etc, and mounts reject spaces, commas and colons"
    ;;
esac
tools=$dir/tools
state=$dir/state

# These addresses exist only in the node's network namespace.
node_ip=198.18.0.1 pod_range=198.18.0.0/24 api_ip=198.19.0.1 service_range=198.19.0.0/24
node_env=(env -i "HOME=$state" "KUBECONFIG=$state/kubeconfig" "TERM=${TERM-dumb}" LANG=C.UTF-8 CONTAINERD_NAMESPACE=k8s.io
  "PATH=$tools/bin:$tools/conda/bin:$tools/debian/usr/bin:$tools/debian/usr/sbin:/usr/sbin:/usr/bin:/sbin:/bin")

await() { # seconds, description, command...
  local end=$((SECONDS + $1))
  until "${@:3}" > /dev/null 2>&1; do
    [ $SECONDS -lt $end ] || fail "timed out waiting for $2; see $state/log"
    sleep 0.3
  done
}

check_machine() {
  local program
  [ "$(id -u)" = 0 ] || fail "the node requires root"
  [ "$(uname -m)" = x86_64 ] || fail "the node requires x86-64, not $(uname -m)"
  grep -qsx VERSION_CODENAME=bookworm /etc/os-release || fail "the node requires Debian 12"
  [ -w /sys/fs/cgroup/memory ] || fail "the node requires a writable cgroup v1 hierarchy at /sys/fs/cgroup"
  for program in openssl unshare nsenter setsid; do
    command -v $program > /dev/null || fail "the node requires $program; install it"
  done
  unshare --net --mount --pid --fork --uts --ipc --cgroup true || fail "the node requires permission to create namespaces"
}

install_tools() {
  local deb name lib=$tools/debian/usr/lib/x86_64-linux-gnu
  [ ! -e "$tools/installed" ] || return 0
  check_machine
  command -v micromamba > /dev/null || fail "install micromamba, which fetches Kubernetes from conda-forge"
  rm -rf "$tools"
  mkdir -p "$tools"/{bin,debs}
  micromamba create -q -y -p "$tools/conda" -c conda-forge kubernetes-{server,node,client}=1.34.3 kubernetes-helm=4.2.0 etcd coredns
  apt-get update -qq
  (cd "$tools/debs" && apt-get download -qq -o APT::Sandbox::User=root containerd runc containernetworking-plugins busybox-static \
    catatonit iptables libxtables12 libnetfilter-conntrack3 libnfnetlink0 libnftnl11 libmnl0)
  for deb in "$tools"/debs/*.deb; do dpkg-deb -x "$deb" "$tools/debian"; done
  rm -r "$tools/debs"
  for name in ip{,6}tables{,-save,-restore}; do
    printf '#!/bin/sh\nLD_LIBRARY_PATH=%s XTABLES_LIBDIR=%s exec %s %s "$@"\n' \
      "$lib" "$lib/xtables" "$tools/debian/usr/sbin/xtables-nft-multi" "$name" > "$tools/bin/$name"
    chmod +x "$tools/bin/$name"
  done
  touch "$tools/installed"
}

write_clients() {
  local name
  mkdir -p "$dir/bin"
  for name in kubectl helm; do
    printf '#!/usr/bin/env bash\nexec %q exec %q %s "$@"\n' "$self" "$dir" $name > "$dir/bin/$name"
    chmod +x "$dir/bin/$name"
  done
}

# One new cgroup in each hierarchy, below the caller's, so that the caller's limits also apply to the cluster.
make_cgroups() {
  local controllers path parent group name
  name=kube-node-$(printf %s "$dir" | sha256sum | cut -c 1-8)
  while IFS=: read -r _ controllers path; do
    [ -n "$controllers" ] || continue
    parent=/sys/fs/cgroup/${controllers#name=}${path%/}
    group=$parent/$name
    mkdir "$group"
    echo "$group" >> "$state/cgroups"
    if [ "$controllers" = cpuset ]; then
      cat "$parent/cpuset.cpus" > "$group/cpuset.cpus"
      cat "$parent/cpuset.mems" > "$group/cpuset.mems"
    fi
    # The CPU weight of eight threads. With the default of one, a busy machine starves the cluster.
    [ ! -f "$group/cpu.shares" ] || echo 8192 > "$group/cpu.shares"
  done < /proc/self/cgroup
}

join_cgroups() {
  local group
  while read -r group; do echo $BASHPID > "$group/cgroup.procs"; done < "$state/cgroups"
}

# The machine's PID for the node's init process. Only the node's cgroup is searched, so it is never an unrelated process.
node_pid() {
  local pid
  [ -s "$state/cgroups" ] || return 1
  while read -r pid; do
    if grep -qsE "^NSpid:\s+$pid\s+1$" "/proc/$pid/status"; then echo "$pid"; return; fi
  done 2> /dev/null < "$(head -1 "$state/cgroups")/cgroup.procs"
  return 1
}

on_node() (
  pid=$(node_pid) || fail "no cluster is running in $dir; run 'up' first"
  join_cgroups
  exec nsenter --target "$pid" --net --mount --pid --uts --ipc --cgroup --wdns="$PWD" "${node_env[@]}" "$@"
)

isolate_mounts() {
  local controllers setting
  # /sys is read-only, and the node's cgroup looks like the root of all cgroups.
  umount --lazy /sys
  mount -t sysfs -o ro sysfs /sys
  mount -t tmpfs -o mode=755 tmpfs /sys/fs/cgroup
  while IFS=: read -r _ controllers _; do
    [ -n "$controllers" ] || continue
    mkdir "/sys/fs/cgroup/${controllers#name=}"
    mount -t cgroup -o "${controllers/name=/none,name=}" cgroup "/sys/fs/cgroup/${controllers#name=}"
  done < /proc/self/cgroup
  # Kernel settings are read-only, except those of this network namespace.
  mount --bind /proc/sys /proc/sys
  mount --bind /proc/sys/net /proc/sys/net
  mount -o remount,bind,ro /proc/sys
  # The kubelet would set these for the whole machine. It gets plain files that already hold the values instead.
  mkdir sysctl
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" > "sysctl/${setting##*/}"
    mount --bind "sysctl/${setting##*/}" "/proc/sys/${setting%=*}"
  done
  mount --bind /dev/null /dev/kmsg
  mkdir lib
  mount -t tmpfs -o mode=755 tmpfs /run
  mount --bind lib /var/lib
  mount --bind log /var/log
  mkdir /run/etc /run/etc.work
  mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc.work overlay /etc
  rm -f /etc/{hosts,resolv.conf,machine-id}
  printf '127.0.0.1 localhost\n%s node\n' $node_ip > /etc/hosts
  echo "nameserver $node_ip" > /etc/resolv.conf
  openssl rand -hex 16 > /etc/machine-id
  # Shared between the node and its pods; unshare has already stopped propagation to the machine.
  mount --make-rshared /
}

make_network() {
  local ip=("$tools/debian/bin/busybox" ip)
  hostname node
  "${ip[@]}" link set lo up
  "${ip[@]}" link add cni0 type bridge
  "${ip[@]}" link set cni0 address 02:00:00:00:00:01 up
  "${ip[@]}" address add $node_ip/24 dev cni0
  "${ip[@]}" route add $service_range dev cni0
  echo 1 > /proc/sys/net/ipv4/ip_forward
  echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables
}

make_keys() (
  umask 077
  new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 30)
  leaf=("${new[@]}" -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE)
  "${new[@]}" -subj /CN=kube-node -keyout ca.key -out ca.crt
  "${leaf[@]}" -subj /O=system:masters/CN=admin -keyout admin.key -out admin.crt
  "${leaf[@]}" -subj /CN=node -keyout node.key -out node.crt -addext \
    "subjectAltName=IP:$node_ip,IP:$api_ip,DNS:node,DNS:kubernetes.default.svc,DNS:kubernetes.default.svc.cluster.local"
  openssl genrsa -out sa.key 2048
)

write_settings() {
  cat > kubeconfig <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://$node_ip:6443", certificate-authority: $state/ca.crt}}]
users: [{name: admin, user: {client-certificate: $state/admin.crt, client-key: $state/admin.key}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
END
  cat > containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
# Pods get no lower OOM score than the caller.
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "$tools/debian/usr/lib/cni", conf_dir = "$state/cni"}
END
  mkdir cni
  cat > cni/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "$pod_range", "routes": [{"dst": "$service_range", "gw": "$node_ip"}]}}]}
END
  cat > kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: $state/ca.crt}}
tlsCertFile: $state/node.crt
tlsPrivateKeyFile: $state/node.key
clusterDNS: [$node_ip]
clusterDomain: cluster.local
cgroupDriver: cgroupfs
protectKernelDefaults: true
oomScoreAdj: $(cat /proc/self/oom_score_adj)
maxOpenFiles: $(ulimit -Hn)
failSwapOn: false
volumePluginDir: /var/lib/kubelet/volume-plugins
# A full disk neither evicts pods nor removes images, which could not be pulled again.
evictionHard: {memory.available: 100Mi}
imageGCHighThresholdPercent: 100
END
  # The TTL is kubeadm's. No query is forwarded.
  cat > Corefile <<END
cluster.local in-addr.arpa {
  bind $node_ip
  errors
  kubernetes {
    kubeconfig $state/kubeconfig test
    ttl 30
  }
}
. {
  bind $node_ip
  template ANY ANY {
    rcode NXDOMAIN
  }
}
END
}

start() { "$@" > "log/$1.log" 2>&1 & }

# The init process of the new namespaces. When it exits, the kernel kills all others in them and removes their mounts and links.
run_node() {
  [ $$ = 1 ] || fail "run-node is internal; use 'up'"
  cd "$state"
  isolate_mounts
  make_network
  make_keys
  write_settings
  start containerd --config containerd.toml
  start etcd --data-dir /run/etcd
  start kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address=$node_ip --service-cluster-ip-range=$service_range \
    --tls-cert-file=node.crt --tls-private-key-file=node.key --client-ca-file=ca.crt --authorization-mode=RBAC \
    --kubelet-client-certificate=admin.crt --kubelet-client-key=admin.key --kubelet-certificate-authority=ca.crt \
    --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --service-account-signing-key-file=sa.key --service-account-key-file=sa.key
  await 120 "the API server" kubectl get --raw /readyz
  start kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 --root-ca-file=ca.crt \
    --service-account-private-key-file=sa.key --flex-volume-plugin-dir=/var/lib/kubelet/volume-plugins
  start kube-scheduler --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
  start kubelet --kubeconfig=kubeconfig --config=kubelet.yaml --node-ip=$node_ip
  # Without the zero, kube-proxy would resize the machine's connection tracking table.
  start kube-proxy --kubeconfig=kubeconfig --cluster-cidr=$pod_range --conntrack-max-per-core=0 \
    --oom-score-adj="$(cat /proc/self/oom_score_adj)"
  start coredns -conf Corefile
  touch started
  exec catatonit -P
}

load_image() { # archive; or directory, name and an optional OCI config
  local work config=${3-'{"Env": ["PATH=/usr/sbin:/usr/bin:/sbin:/bin"]}'}
  if [ ! -d "$1" ]; then on_node ctr images import - < "$1"; return; fi
  work=$(mktemp -d -p "$state")
  tar -C "$1" --numeric-owner -cf "$work/layer.tar" .
  cat > "$work/config.json" <<END
{"architecture": "amd64", "os": "linux", "config": $config,
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum < "$work/layer.tar" | cut -d ' ' -f 1)"]}}
END
  printf '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]' "${2:?the image needs a name}" > "$work/manifest.json"
  tar -C "$work" -c manifest.json config.json layer.tar | on_node ctr images import -
  rm -r "$work"
}

load_pause_image() {
  install -D "$tools/debian/usr/bin/catatonit" "$state/pause/pause"
  load_image "$state/pause" localhost/pause:1 '{"Entrypoint": ["/pause", "-P"]}'
}

# 128 local volumes of the default class. Each serves one claim, once, and its size is not enforced.
make_volumes() {
  local i
  echo '{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: kubernetes.io/no-provisioner,
    metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}, volumeBindingMode: WaitForFirstConsumer}'
  for i in {0..127}; do
    mkdir -p "$state/lib/volumes/$i"
    echo "---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: local-$i}, spec: {storageClassName: local, capacity: {storage: 100Gi},
  accessModes: [ReadWriteOnce], local: {path: /var/lib/volumes/$i},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}}"
  done
}

up() {
  check_machine
  [ -e "$tools/installed" ] || fail "run 'install' first"
  ! node_pid > /dev/null || fail "a cluster is already running in $dir; run 'down' first"
  down
  rm -rf "$state"
  umask 022
  install -d -m 700 "$state" "$state/log"
  trap down EXIT
  write_clients
  make_cgroups
  (
    join_cgroups
    exec setsid --fork "${node_env[@]}" unshare --net --mount --propagation private --pid --fork --mount-proc --uts --ipc --cgroup \
      bash "$self" run-node "$dir"
  ) < /dev/null > "$state/log/node.log" 2>&1
  await 10 "the node's init process" node_pid
  until [ -e "$state/started" ]; do
    node_pid > /dev/null || fail "the node exited: $(tail -3 "$state/log/node.log")"
    sleep 0.3
  done
  load_pause_image > /dev/null
  { echo ---; make_volumes; } | on_node kubectl create -f - > /dev/null
  await 120 "the kubelet" on_node kubectl wait --for=condition=Ready node/node --timeout=10s
  await 60 "the controllers" on_node kubectl get serviceaccount/default configmap/kube-root-ca.crt
  trap - EXIT
  echo "kube-node: ready after $SECONDS s"
}

remove_cgroup() { [ ! -d "$1" ] || find "$1" -depth -type d -exec rmdir {} +; }

down() {
  local pid group
  [ -f "$state/cgroups" ] || return 0
  if pid=$(node_pid); then kill -KILL "$pid"; fi
  while read -r group; do await 60 "$group to become empty" remove_cgroup "$group"; done < "$state/cgroups"
  rm "$state/cgroups"
}

case $verb in
  check) check_machine ;;
  install) install_tools ;;
  up) up ;;
  down) down ;;
  exec) on_node "$@" ;;
  load-image) load_image "$@" ;;
  run-node) run_node ;;
  *) fail "unknown command '$verb'" ;;
esac
