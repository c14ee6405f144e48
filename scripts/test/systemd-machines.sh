# shellcheck shell=bash
# Source this for containers that stand in for machines: each boots systemd, has the Debian package, and mounts the backup disk.

# shellcheck source=scripts/test/docker-sandbox.sh
. "$(dirname "${BASH_SOURCE[0]}")/docker-sandbox.sh"

declare -A addresses=([a]=198.18.0.11 [b]=198.18.0.12 [c]=198.18.0.13 [d]=198.18.0.14 [laptop]=198.18.0.20)
docker network create --internal --subnet 198.18.0.0/24 machines > /dev/null

docker run --name package --network none -v "$packages:/packages:ro" localhost/debian sh -ec '
  dpkg -i /packages/spike_*.deb
  : > /etc/machine-id
  systemctl mask getty.target
  # Six servers share this processor, and the optimizing compiler would only take its time.
  printf "[Manager]\nDefaultEnvironment=SPIKE_JVM_OPTIONS=-XX:TieredStopAtLevel=1\n" > /etc/systemd/system.conf'
docker commit package localhost/machine > /dev/null
docker rm package > /dev/null

# Runs a command on machine $1. Only `copy` passes input.
on() { docker exec ${with_input:+-i} -w /root "machine-$1" "${@:2}"; }

# Runs the Docker command $1 for the machines $2...
machines() { printf 'machine-%s\n' "${@:2}" | xargs docker "$1" > /dev/null; }
destroy() { machines kill "$@" && machines rm "$@"; }

# Boots machine $1; further arguments go to `docker run`. SYS_ADMIN lets systemd sandbox its services.
boot() {
  local name names=()
  for name in "${!addresses[@]}"; do names+=(--add-host "$name.example.org:${addresses[$name]}"); done
  # shellcheck disable=SC2016 # the container expands it
  docker run -d --name "machine-$1" --hostname "$1" --network machines --ip "${addresses[$1]}" "${names[@]}" --cgroupns private --cap-add SYS_ADMIN \
    --security-opt apparmor=unconfined --security-opt seccomp=unconfined --tmpfs /run -v "$work/backups:/mnt/backups" -e container=docker \
    "${@:2}" localhost/machine sh -ec '
      umount -R /sys/fs/cgroup
      mount -t cgroup2 cgroup2 /sys/fs/cgroup
      mount --make-rshared /
      [ -z "$SYSTEMD_TPM2_DEVICE" ] || swtpm socket --tpm2 --daemon --tpmstate dir=/var/local --flags not-need-init,startup-clear \
        --server type=unixio,path=/run/tpm --ctrl type=unixio,path=/run/tpm.ctrl
      exec /sbin/init' > /dev/null
  eventually on "$1" systemctl is-active multi-user.target
}

# Copies directory $2 of machine $1 to directory $4 of machine $3.
copy() { on "$1" tar -C "$2" -c . | with_input=yes on "$3" sh -ec "rm -rf $4; mkdir -p $4; tar -C $4 -x"; }

# Runs the manual's five commands for one machine, and leaves them in $commands.
install_as_documented() {
  local command
  mapfile -t commands < <(sed -n '/^## One machine/,/^## Keep/s/^\$ \(sudo \)\?//p' "$root/docs/getting-started/production.md")
  [ ${#commands[@]} = 5 ] || fail "the manual has ${#commands[@]} commands"
  # This machine has no TPM.
  commands[0]+=' --sealer key-file'
  for command in "${commands[@]}"; do expect 0 '' on "$1" env USER=kim sh -c "$command"; done
}

print_logs() {
  local machine
  for machine in $(docker ps --format '{{.Names}}'); do
    echo "-- the log of $machine"
    docker exec "$machine" journalctl -u 'spike-*' -u 'spire-*' -u shop -o cat | grep -v '^{' | tail -n 25
  done
}
