# shellcheck shell=bash
# Source this for containers that stand in for machines: each boots systemd, has the Debian package, and mounts the backup disk.

# shellcheck source=scripts/test/docker-sandbox.sh
. "$(dirname "${BASH_SOURCE[0]}")/docker-sandbox.sh"

declare -A addresses=([a]=198.18.0.11 [b]=198.18.0.12 [c]=198.18.0.13 [d]=198.18.0.14 [laptop]=198.18.0.20)
docker network create --internal --subnet 198.18.0.0/24 machines > /dev/null

# Makes the image that `boot` uses, with the package in directory $1.
install_package() {
  docker run --name package --network none -v "$1:/packages:ro" localhost/debian sh -ec '
    dpkg -i /packages/spike_*.deb
    : > /etc/machine-id
    systemctl mask getty.target
    systemctl disable nginx postgresql
    useradd -m -s /bin/bash kim
    printf "Defaults env_keep += SYSTEMD_TPM2_DEVICE\nkim ALL=(ALL:ALL) NOPASSWD: ALL\n" > /etc/sudoers.d/kim
    # Six servers share this processor, and the optimizing compiler would only take its time.
    printf "[Manager]\nDefaultEnvironment=SPIKE_JVM_OPTIONS=-XX:TieredStopAtLevel=1\n" > /etc/systemd/system.conf'
  docker commit package localhost/machine > /dev/null
  docker rm package > /dev/null
}
install_package "$packages"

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
      [ -z "$SYSTEMD_TPM2_DEVICE" ] || echo "DefaultEnvironment=SYSTEMD_TPM2_DEVICE=$SYSTEMD_TPM2_DEVICE" >> /etc/systemd/system.conf
      [ -z "$SYSTEMD_TPM2_DEVICE" ] || swtpm socket --tpm2 --daemon --tpmstate dir=/var/local --flags not-need-init,startup-clear \
        --server type=unixio,path=/run/tpm --ctrl type=unixio,path=/run/tpm.ctrl
      # By default, three power cuts lock this TPM.
      [ -z "$SYSTEMD_TPM2_DEVICE" ] || tpm2_dictionarylockout -T "$SYSTEMD_TPM2_DEVICE" --setup-parameters --max-tries 100
      exec /sbin/init' > /dev/null
  eventually on "$1" systemctl is-active multi-user.target
}

# Copies directory $2 of machine $1 to directory $4 of machine $3.
copy() { on "$1" tar -C "$2" -c . | with_input=yes on "$3" sh -ec "rm -rf $4; mkdir -p $4; tar -C $4 -x"; }

# Sets $commands to those under heading $2 of the manual's page $1: the lines of `sh` blocks, and the prompts of `console` blocks.
read_manual() {
  mapfile -d '' -t commands < <(awk -v heading="$2" '
    { sub(/^ +/, "") }
    /^```/ { block = block ? "" : $0; next }
    !block && /^#/ { sub(/^#+ /, ""); is_inside = $0 == heading }
    !is_inside { next }
    block == "```sh" || (block == "```console" && sub(/^\$ /, "")) { printf "%s%s", count++ ? "\0" : "", $0; next }
    block == "```console" && sub(/^> /, "") { printf "\n%s", $0 }' "$root/docs/$1")
  [ ${#commands[@]} -gt 0 ] || fail "$1 has no commands under '$2'"
}

print_logs() {
  local machine
  for machine in $(docker ps --format '{{.Names}}'); do
    echo "-- the log of $machine"
    docker exec "$machine" journalctl -u 'spike-*' -u 'spire-*' -u shop -o cat | grep -v '^{' | tail -n 25
  done
}
