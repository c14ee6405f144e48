# shellcheck shell=bash disable=SC2154 # scripts/test/kube-cluster.sh sources this file, and sets the variables
# Runs a host, which is "control" or "node-N", in its own namespaces and cgroups.

# The functions before isolate run outside the host: on the machine for "control", and on "control" for a node.

# The host's cgroups lie below the caller's, so that the caller's limits also apply.
boot() { # host, name of its cgroups, arguments for this script as its init process...
  local controllers path parent group home=$state/$1
  mkdir -p "$home"/{log,lib,sysctl,cni}
  rm -f "$home/started"
  while IFS=: read -r _ controllers path; do
    [ -n "$controllers" ] || continue
    parent=/sys/fs/cgroup/${controllers#name=}${path%/}
    group=$parent/$2
    mkdir "$group"
    echo "$group" >> "$home/cgroups"
    if [ "$controllers" = cpuset ]; then
      cat "$parent/cpuset.cpus" > "$group/cpuset.cpus"
      cat "$parent/cpuset.mems" > "$group/cpuset.mems"
    fi
    # The CPU weight of eight threads. With the default of one, a busy machine starves the cluster.
    [ ! -f "$group/cpu.shares" ] || echo 8192 > "$group/cpu.shares"
  done < /proc/self/cgroup
  (
    join_cgroups "$1"
    exec setsid --fork "${clean_env[@]}" unshare --net --mount --propagation private --pid --fork --mount-proc --uts --ipc --cgroup \
      bash "$self" "$3" "$dir" "${@:4}"
  ) < /dev/null > "$home/log/init.log" 2>&1
  await 30 "the init process of $1" init_pid "$1"
}

join_cgroups() {
  local group
  while read -r group; do echo $BASHPID > "$group/cgroup.procs"; done < "$state/$1/cgroups"
}

# Only the host's cgroup is searched, so this is never an unrelated process.
init_pid() {
  local pid
  [ -s "$state/$1/cgroups" ] || return 1
  while read -r pid; do
    if grep -qsE "^NSpid:\s+$pid\s+1$" "/proc/$pid/status"; then echo "$pid"; return; fi
  done 2> /dev/null < "$(head -1 "$state/$1/cgroups")/cgroup.procs"
  return 1
}

enter() ( # host, command...
  pid=$(init_pid "$1") || fail "$1 is not running in $dir"
  join_cgroups "$1"
  exec nsenter --target "$pid" --net --mount --pid --uts --ipc --cgroup --wdns="$PWD" "${clean_env[@]}" "${@:2}"
)

# When an init process exits, the kernel kills all others in its namespaces, and removes their mounts and links.
halt() {
  local pid group
  [ -f "$state/$1/cgroups" ] || return 0
  if pid=$(init_pid "$1"); then kill -KILL "$pid"; fi
  while read -r group; do await 120 "$group to become empty" remove_cgroup "$group"; done < "$state/$1/cgroups"
  rm "$state/$1/cgroups"
}

remove_cgroup() { [ ! -d "$1" ] || find "$1" -depth -type d -exec rmdir {} +; }

await_start() {
  until [ -e "$state/$1/started" ]; do
    init_pid "$1" > /dev/null || fail "$1 exited: $(tail -3 "$state/$1/log/init.log")"
    sleep 0.5
  done
}

isolate() { # host
  local controllers setting
  [ $$ = 1 ] || fail "$verb is internal; use 'up'"
  cd "$state/$1" || exit
  hostname "$1"
  # /sys is read-only, and the host's cgroup looks like the root of all cgroups.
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
  for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1 \
    kernel/keys/root_maxkeys=1000000 kernel/keys/root_maxbytes=25000000; do
    echo "${setting#*=}" > "sysctl/${setting##*/}"
    mount --bind "sysctl/${setting##*/}" "/proc/sys/${setting%=*}"
  done
  mount --bind /dev/null /dev/kmsg
  [ "$1" = control ] || umount --lazy /etc /run /var/lib /var/log
  mount -t tmpfs -o mode=755 tmpfs /run
  mount --bind lib /var/lib
  mount --bind log /var/log
  mkdir /run/etc /run/etc.work
  mount -t overlay -o lowerdir=/etc,upperdir=/run/etc,workdir=/run/etc.work overlay /etc
  rm -f /etc/{hosts,resolv.conf,machine-id}
  echo "127.0.0.1 localhost $1" > /etc/hosts
  echo "nameserver $dns_ip" > /etc/resolv.conf
  printf %s "$1" | md5sum | cut -c 1-32 > /etc/machine-id
  # Shared between a node and its pods; unshare has already stopped propagation to the machine.
  mount --make-rshared /
}

# Static neighbors keep a cut silent. A failed ARP request would report "no route to host" at once.
join_network() { # N, or 0 for the control plane
  local n
  ip link set lo up
  ip link set eth0 address "02:00:00:00:00:1$1" up
  ip address add "198.18.0.1$1/24" dev eth0
  for n in {0..9}; do
    [ "$n" != "$1" ] || continue
    ip neighbor add "198.18.0.1$n" lladdr "02:00:00:00:00:1$n" dev eth0 nud permanent
    ip route add "198.18.13$n.0/24" via "198.18.0.1$n"
  done
}

spawn() { "$@" >> "/var/log/$1.log" 2>&1 & }
