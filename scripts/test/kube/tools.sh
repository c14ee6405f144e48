# shellcheck shell=bash disable=SC2154 # scripts/test/kube-cluster.sh sources this file, and sets the variables
# Checks the machine, and unpacks the programs.

check_machine() {
  local program
  [ "$(id -u)" = 0 ] || fail "the cluster requires root"
  [ "$(uname -m)" = x86_64 ] || fail "the cluster requires x86-64, not $(uname -m)"
  grep -qsx VERSION_CODENAME=bookworm /etc/os-release || fail "the cluster requires Debian 12"
  [ -w /sys/fs/cgroup/memory ] || fail "the cluster requires a writable cgroup v1 hierarchy at /sys/fs/cgroup"
  for program in ip openssl unshare nsenter setsid; do
    command -v $program > /dev/null || fail "the cluster requires $program; install it"
  done
  unshare --net --mount --pid --fork --uts --ipc --cgroup true || fail "the cluster requires permission to create namespaces"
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
  (cd "$tools/debs" && apt-get download -qq -o APT::Sandbox::User=root containerd runc containernetworking-plugins \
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
