# shellcheck shell=bash disable=SC2154 # scripts/test/kube-cluster.sh sources this file, and sets the variables
# The nodes and their volumes.

write_node_settings() { # N
  cat > containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.aufs"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:1"
# Pods get no lower OOM score than the caller.
restrict_oom_score_adj = true
disable_apparmor = true
cni = {bin_dir = "$tools/debian/usr/lib/cni", conf_dir = "$PWD/cni"}
END
  cat > cni/pods.conflist <<END
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "bridge", "bridge": "cni0", "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "198.18.13$1.0/24", "routes": [{"dst": "198.18.0.0/15", "gw": "198.18.13$1.1"}]}}]}
END
  cat > kubelet.yaml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: $state/ca.crt}}
tlsCertFile: $state/server.crt
tlsPrivateKeyFile: $state/server.key
clusterDNS: [$dns_ip]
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
}

run_node() { # N, zone
  isolate "node-$1"
  await 60 "the node's link" ip link show eth0
  join_network "$1"
  ip link add cni0 type bridge
  ip link set cni0 address "02:00:00:00:01:1$1" up
  ip address add "198.18.13$1.1/24" dev cni0
  ip route add "$service_range" dev eth0
  echo 1 > /proc/sys/net/ipv4/ip_forward
  echo 1 > /proc/sys/net/bridge/bridge-nf-call-iptables
  write_node_settings "$1"
  spawn containerd --config containerd.toml
  await 60 containerd ctr version
  import_images
  spawn kubelet --kubeconfig="$KUBECONFIG" --config=kubelet.yaml --node-ip="198.18.0.1$1" --node-labels="topology.kubernetes.io/zone=$2"
  await 120 "the Node object" kubectl get "node/node-$1"
  # Without the zero, kube-proxy would resize the machine's connection tracking table.
  spawn kube-proxy --kubeconfig="$KUBECONFIG" --cluster-cidr="$pod_ranges" --conntrack-max-per-core=0 \
    --oom-score-adj="$(cat /proc/self/oom_score_adj)"
  [ ! -d "$state/spire" ] || start_spire_agent
  touch started
  exec catatonit -P
}

# Each volume serves one claim, once, and its size is not enforced.
print_volumes() { # host, count
  local i
  for i in $(seq "$2"); do
    mkdir -p "$state/$1/lib/volumes/$i"
    echo "---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: $1-$i}, spec: {storageClassName: local, capacity: {storage: 100Gi},
  accessModes: [ReadWriteOnce], local: {path: /var/lib/volumes/$i},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$1]}]}]}}}}"
  done
}

start_node() { # N, zone, optional number of volumes
  ! init_pid "node-$1" > /dev/null || fail "node-$1 is already running"
  halt "node-$1"
  ip link delete "node-$1" 2> /dev/null || true
  boot "node-$1" "node-$1" run-node "$1" "${2:?the node needs a zone}"
  ip link add "node-$1" type veth peer name eth0 netns "$(init_pid "node-$1")"
  ip link set "node-$1" master eth0 up
  [ -d "$state/node-$1/lib/volumes" ] || print_volumes "node-$1" "${3-16}" | kubectl create -f - > /dev/null
  await_start "node-$1"
  await 180 "node-$1" kubectl wait --for=condition=Ready "node/node-$1" --timeout=10s
}
