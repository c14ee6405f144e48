#!/usr/bin/env bash
# Grows a cluster from `spike init` to three machines, replaces its CA and restores it, under real systemd. Requires root.
# Usage: scripts/test/machines.sh [PACKAGE-DIRECTORY]
set -euo pipefail
# shellcheck source=scripts/test/systemd-machines.sh
. "$(dirname "$0")/systemd-machines.sh"

# Installs the files from the directory $setup of the laptop on each of the given machines.
setup=spike-cluster
install_on() {
  local machine
  for machine; do
    copy laptop "$setup/hosts/$machine.example.org" "$machine" host
    expect 0 'Installed the files' on "$machine" spike init install host
  done
}

as_ann() { on laptop env SPIKE_CONFIG=ann.json spike "$@"; }
finish() { expect 0 'Problems  none' on laptop spike init finish --dir $setup "$@"; }
start_times() { for machine in a b c; do on $machine systemctl show -p ExecMainStartTimestampMonotonic spike-nexus spike-keeper; done; }
serial() { on laptop sh -c "openssl s_client -connect $1.example.org:8200 < /dev/null 2> /dev/null | openssl x509 -noout -serial"; }
has_secret() { expect 0 first-password on "$1" spike secret get shop/db password; }

# Logs in at machine $2 with the certificate in directory $1.
curl_as() {
  on laptop curl -fsS --cacert $setup/ca.crt --cert "$1/tls.crt" --key "$1/tls.key" -X POST -o /dev/null \
    "https://$2.example.org:8200/v1/auth/cert/login"
}

power_cycle() {
  machines kill "$@"
  machines start "$@"
  eventually on laptop spike status --check
}

write_until_stopped() {
  local count=0
  while [ ! -e stop ]; do
    count=$((count + 1))
    if as_ann secret put "load/$count" value=$count --timeout 60s >> load.log 2>&1; then echo "load/$count" >> written; else touch failed; fi
    sleep 0.5
  done
}

has_all_writes() { diff <(sort written) <(on laptop spike secret list load/ | grep -o 'load/[0-9]*' | sort); }

boot a
boot laptop

section 'Mistakes get their cause'
on a spike init --dir typo --host a.exmaple.org --backup /mnt/backups > /dev/null
expect 1 'a.exmaple.org does not resolve' on a spike init install typo/hosts/a.exmaple.org
on a spike init --dir typo --host a.example.org > /dev/null
on a systemd-run -q --unit other --socket-property ListenStream=8200 /bin/true
expect 5 'port 8200, which spike-nexus needs, is in use' on a spike init install typo/hosts/a.example.org
on a systemctl stop other.socket
expect 2 '--sealer key-file' on a spike init install typo/hosts/a.example.org
on a test ! -e /etc/spike/keeper/sealer.key || fail 'a key file was created although nobody chose it'

section 'The five commands of the manual'
read_manual getting-started/production.md 'One machine'
# This machine has no TPM.
commands[0]+=' --sealer key-file'
for command in "${commands[@]}"; do expect 0 '' on a env USER=kim sh -c "${command#sudo }"; done
on a spike status | grep -x 'Accepted  no-redundancy'
expect 0 '<html' on a curl -fsS --cacert /etc/spike/ca.crt https://a.example.org:8200/ui/
on a spike audit storage | grep '^Size limit  [1-9]'
expect 1 'Permission denied' on a runuser -u spike-keeper cat /etc/spike/nexus/tls.key

section 'Running them again changes nothing'
snapshot() { on a sh -c 'find spike-cluster /etc/spike -type f -printf "%p %T@\n" | sort; systemctl show -p MainPID spike-nexus spike-keeper'; }
snapshot > before
for command in "${commands[@]:0:3}"; do on a env USER=kim sh -c "${command#sudo }" > /dev/null; done
snapshot | diff before -

section 'The directory leaves the machine, and an application starts with it'
copy a spike-cluster laptop spike-cluster
on a rm -r spike-cluster typo
has_secret a
on laptop spike context import spike-cluster/clients/kim
on a sh -ec "$(sed -n '/^spike auth issuer create/,/secret-id create/p' "$root/docs/getting-started/applications.md")"
docker cp "$root/examples/applications/shop.service" machine-a:/etc/systemd/system
# shellcheck disable=SC2016 # the service expands it
on a sh -ec 'install -D -m 600 secret-id /etc/shop/secret-id; install -m 644 /etc/spike/ca.crt /etc/shop
  head -c 32 /dev/urandom > /etc/shop/offline-key; echo "has {{shop/db:password|raw}}" > /etc/shop/shop.yaml.tpl
  printf "#!/bin/sh\ncat \$2; exec sleep infinity\n" > /usr/local/bin/shop; chmod 755 /usr/local/bin/shop
  sed -i s/spike.example.org/a.example.org/ /etc/systemd/system/shop.service; systemctl enable shop'
power_cycle a
has_secret laptop
eventually on a sh -c 'journalctl -u shop | grep "has first-password"'

section 'The application starts after a reboot while SPIKE is down'
eventually on a test -s /var/lib/shop/secrets
on a systemctl disable -q spike-nexus
machines kill a
machines start a
eventually on a sh -c 'journalctl -u shop -o cat | grep -A 1 "the offline copy of" | grep "has first-password"'
on a systemctl enable -q --now spike-nexus
eventually on laptop spike status --check
eventually on a sh -c 'journalctl -u shop | grep "the secrets are current again"'

section 'A person has a name'
expect 0 spiffe://a.example.org/person/ann on laptop spike init certificate ann
as_ann context import spike-cluster/clients/ann
on laptop spike access grant person:ann load/ --as editor
expect 3 '' as_ann secret get shop/db
eventually on laptop sh -c "spike audit query --outcome denied | grep person/ann"

section 'One machine grows to three under load'
boot b -e SYSTEMD_TPM2_DEVICE=swtpm:path=/run/tpm
boot c
write_until_stopped &
writer=$!
expect 0 --join-only on laptop spike init --host a.example.org=rack-1 --host b.example.org=rack-2 --host c.example.org=rack-3 --sealer auto
copy laptop spike-cluster/hosts/b.example.org c host
expect 1 'these files are for the host b.example.org' on c spike init install host
install_on b
# c has no TPM. Afterwards, a and c must keep their key files under the default sealer.
on laptop spike init --sealer key-file > /dev/null
install_on c
on laptop spike init --sealer auto > /dev/null
on b test -s /etc/spike/keeper/sealer.cred || fail 'b does not use its TPM'
expect 0 'All nodes have joined' on laptop spike init finish --join-only
# An installation that stops before the restart must not count as done.
copy laptop spike-cluster/hosts/a.example.org a host
on a sh -ec 'mkdir -p /run/systemd/system/spike-nexus.service.d; printf "[Unit]\nRefuseManualStop=yes\n" > /run/systemd/system/spike-nexus.service.d/stay.conf'
! on a spike init install host || fail 'the restart was not refused'
on a rm /run/systemd/system/spike-nexus.service.d/stay.conf
expect 6 'spike-nexus at a.example.org:8553 does not have the files' on laptop spike init finish
as_ann context import spike-cluster/clients/ann
install_on a
finish
! on laptop spike status | grep Accepted || fail 'three machines accept a problem'

section 'Renewal restarts nothing'
start_times > before
old_serial=$(serial c)
copy laptop spike-cluster laptop old
expect 0 'valid until' on laptop spike init renew
install_on a b c
finish
[ "$(serial c)" != "$old_serial" ] || fail 'c has its old certificate'

section 'The CA is replaced'
curl_as old/clients/kim a
expect 0 '' on laptop spike init replace-ca start
install_on a b
expect 6 c.example.org on laptop spike init replace-ca switch
install_on c
expect 0 '' on laptop spike init replace-ca switch
as_ann context import spike-cluster/clients/ann
install_on a b c
expect 0 '' on laptop spike init replace-ca retire
install_on a b c
finish
for machine in a b c; do
  curl_as spike-cluster/clients/kim $machine
  ! curl_as old/clients/kim $machine || fail "$machine accepts the old CA"
done
copy laptop old/hosts/a.example.org a host
expect 5 'lack a change' on a spike init install host
start_times | diff before -
touch stop
wait $writer
[ ! -e failed ] || fail "a write failed: $(grep -v '^OK' load.log)"
has_all_writes
echo "all $(wc -l < written) writes succeeded"

section 'Whoever has the CA gets back in'
on laptop spike init certificate bob --role superuser
on laptop env SPIKE_CONFIG=bob.json sh -ec 'spike context import spike-cluster/clients/bob
  spike auth block spiffe://a.example.org/spike/pilot/role/superuser/kim; spike auth block person:ann' > /dev/null
expect 3 '' on laptop spike secret get shop/db
expect 3 --admin on laptop spike init finish
on laptop spike init --admin lee
finish

section 'A stolen CA is replaced at once, also if servers must restart'
on laptop sh -ec 'spike init replace-ca now; spike init --host a.example.org,b.example.org,c.example.org=rack-4' > /dev/null
on a sh -c 'echo "# edited" >> /etc/spike/keeper/settings.env'
install_on a b c
finish
as_ann context import spike-cluster/clients/ann

section 'Everything reboots, and the TPM unseals'
power_cycle a b c
machines kill a b c
machines start b c
eventually on laptop spike secret get shop/db
eventually on laptop sh -c 'spike status | grep "no later changes"'

section 'All machines are lost'
machines rm a
destroy b c
for machine in a b c; do boot $machine; done
on laptop spike init --sealer key-file > /dev/null
install_on a b c
expect 5 'it had data before' on laptop spike init finish
destroy a b c
on laptop sh -ec 'mv spike-cluster/recovery-kit spike-cluster/ca-keys spike-cluster/shards .; rm -r spike-cluster old .config'
boot d
setup=mistake
on laptop spike init --dir mistake --host d.example.org --backup /mnt/backups --sealer key-file > /dev/null
install_on d
expect 5 'has backups of an earlier cluster' on laptop spike init finish --dir mistake
destroy d

section 'The kit restores them'
boot d
setup=spike-cluster
expect 0 --shard on laptop spike init --restore recovery-kit --ca-keys ca-keys --host d.example.org --sealer key-file
install_on d
finish --shard shards/epoch-2/spike.recovery.1.txt --shard shards/epoch-2/spike.recovery.3.txt
power_cycle d
has_secret laptop
has_all_writes
expect 3 blocked as_ann secret get load/1 --addr https://d.example.org:8553
