#!/usr/bin/env bash
# Follows the manual through the first year of a small installation, under real systemd, as a user with sudo. Requires root.
# Usage: scripts/test/first-year.sh [PACKAGE-DIRECTORY]
# SPIKE_TEST_OLD_PACKAGES names a directory with the previous release's Debian package; by default, that release is built.
# shellcheck disable=SC2016 # the machines expand these
set -euo pipefail
if [ -z "${SPIKE_TEST_OLD_PACKAGES-}" ]; then
  old_release=$(cd "$(dirname "$0")/../.." && . scripts/release/releases.sh && build_release "$(previous_release)")
  SPIKE_TEST_OLD_PACKAGES=$old_release/target/package
  compgen -G "$SPIKE_TEST_OLD_PACKAGES/spike_*.deb" > /dev/null || SPIKE_PACKAGE_CACHES=no "$old_release/spike" package
  export SPIKE_TEST_OLD_PACKAGES
fi
# shellcheck source=scripts/test/systemd-machines.sh
. "$(dirname "$0")/systemd-machines.sh"

# Runs a line as Kim, on the machine $host.
kim() { docker exec ${with_input:+-i} -u kim -w /home/kim -e USER=kim "machine-$host" bash -o pipefail -c "$1"; }
# The same on a terminal, where she confirms the prompt.
kim_confirms() { echo y | with_input=yes kim "script -qec $(printf %q "$1") /dev/null"; }
follow() {
  read_manual "$@"
  for command in "${commands[@]}"; do expect 0 '' kim "$command"; done
}
# Runs the manual's line for Alice as holder $1, who has a GnuPG home of her own.
as_holder() { expect 0 '' kim "export GNUPGHOME=~/gpg-$1; ${2//alice/$1}"; }
install_files() { expect 0 "$1" kim "sudo spike init install spike-cluster/hosts/$host.example.org"; }

reboot() {
  machines kill "$host"
  machines start "$host"
  eventually on "$host" systemctl is-active multi-user.target
}

is_backed_up() { kim 'spike status | grep "no later changes"'; }

completed() {
  expect 0 'Problems  none' kim 'spike status --check'
  [ -z "$(kim 'find . ! -user kim')" ] || fail "these files are not Kim's: $(kim 'find . ! -user kim')"
  kim "spike secret put year/step value=$((++step))" > /dev/null
  # A power cut before the upload can break the chain, and a year's worth of backups in one hour makes the next full one wait.
  eventually is_backed_up
  reboot
  eventually kim 'spike status --check'
  expect 0 first-password kim 'spike secret get shop/db password -v 1'
  [ "$(kim 'spike secret get year/step value')" = $step ] || fail 'the last write was lost'
}
step=0

# Stores a certificate that was issued $1 days ago, and has $2 days left.
store_certificate() {
  kim "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=shop -addext basicConstraints=CA:FALSE \
    -not_before $(date -ud "-$1 days" +%Y%m%d%H%M%SZ) -not_after $(date -ud "+$2 days" +%Y%m%d%H%M%SZ) -keyout site.key -out site.crt 2> /dev/null
    spike secret put tls/shop crt=@site.crt key=@site.key"
}
serves_certificate() { kim "openssl s_client -connect $host.example.org:443 < /dev/null 2> /dev/null | openssl x509 | cmp - site.crt"; }
has_problem() { [[ $(kim 'spike status --check' || true) == *" $1: "* ]]; }
run_timer_now() { on "$host" systemctl start spike-check 2> /dev/null || true; }
messages() { on laptop cat messages; }
logs_in() { on laptop env "PGPASSWORD=$2" psql -h laptop.example.org -U "$1" shop -Atc 'select 1'; }
start_controller() {
  follow guides/rotation.md 'Deploy the controller'
  [ ${#commands[@]} = 2 ] || fail "the controller takes ${#commands[@]} commands"
  echo 'targets: {db: {kind: postgresql, url: "jdbc:postgresql://laptop.example.org/shop", admin: shop/admin, secrets: {shop/db: [shop_a, shop_b]}}}' |
    with_input=yes kim 'sudo tee /etc/spike/targets.yaml'
}
rotates() {
  expect 0 rotated kim 'spike secret rotate shop/db'
  logs_in "$(kim 'spike secret get shop/db username')" "$(kim 'spike secret get shop/db password')"
}
key_in_use() { on "$host" sha256sum /etc/spike/keeper/sealer.key; }

boot laptop
host=a
boot a -e SYSTEMD_TPM2_DEVICE=swtpm:path=/run/tpm --device /dev/fuse

section 'Install'
follow getting-started/production.md 'One machine'
expect 0 spiffe://a.example.org/ kim 'spike whoami'
expect 0 active on a systemctl is-active spike-check.timer
completed

section 'Holders, in eight commands'
read_manual operations/holders.md 'Register holders'
[ ${#commands[@]} = 4 ] || fail "the manual has ${#commands[@]} steps"
for holder in alice bob carol; do
  as_holder $holder 'mkdir -m 700 $GNUPGHOME; gpg -q --batch --passphrase "" --quick-generate-key alice@example.org'
  as_holder $holder "${commands[0]}"
done
expect 10 carol-challenge.asc kim "${commands[1]}"
kim 'cp spike-cluster/holders/* .'
for holder in alice bob carol; do as_holder $holder "${commands[2]}"; done
expect 0 'no longer unseal' kim "${commands[3]}"
expect 8 '' kim 'sudo spike operator backup restore --from /mnt/backups --dry-run --shard spike-cluster/shards/epoch-1/spike.recovery.1.txt'
kim 'rm -r spike-cluster/shards'
completed

section 'A database password is rotated'
on laptop sh -ec 'cd /etc/postgresql/*/main; echo "listen_addresses = '\''*'\''" >> postgresql.conf
  echo "host all all all scram-sha-256" >> pg_hba.conf; systemctl start postgresql'
eventually on laptop pg_isready
on laptop runuser -u postgres -- createdb shop
sed -n '/^```sql/,/^```/{/^```$/q;/^```/d;p}' "$root/docs/guides/rotation-databases.md" | sed "s/'[.][.][.]'/'first-password'/" |
  with_input=yes on laptop runuser -u postgres -- psql -q -v ON_ERROR_STOP=1 shop
start_controller
kim 'spike secret put shop/admin username=rotator password=first-password && spike secret patch shop/db username=shop_a &&
  spike secret rotation set shop/db --target db --every 30d'
logs_in shop_a first-password
rotates
expect 0 revoked kim 'spike secret rotate shop/db --revoke'
expect 2 'password authentication failed' logs_in shop_a first-password
completed

section 'A certificate comes due, and each change is sent to the webhook once'
on laptop touch messages
on laptop systemd-run -q --unit chat --working-directory /root python3 -c '
import re, socket
server = socket.create_server(("", 8080))
while True:
    with server.accept()[0] as client, client.makefile("rb") as request, open("messages", "ab") as messages:
        head = b"".join(iter(request.readline, b"\r\n"))
        messages.write(request.read(int(re.search(rb"Content-Length: (\d+)", head)[1])) + b"\n")
        messages.flush()
        client.sendall(b"HTTP/1.0 200 OK\r\n\r\n")'
read_manual operations/monitoring.md 'Get notified'
for command in "${commands[@]}"; do expect 0 '' kim "${command/https:\/\/chat.example.org/http://laptop.example.org:8080}"; done
run_timer_now
store_certificate 300 10
eventually has_problem secrets-expiring
expect 0 CERTIFICATE kim 'spike secret get tls/shop crt'
# The timer itself sends the first message.
on a sh -ec 'mkdir /run/systemd/system/spike-check.timer.d; printf "[Timer]\nOnActiveSec=1\nAccuracySec=1\n" > /run/systemd/system/spike-check.timer.d/now.conf
  systemctl daemon-reload; systemctl restart spike-check.timer'
eventually on laptop grep secrets-expiring messages
run_timer_now
kim 'spike secret put shop/stripe key=old --renew-by 2020-01-01'
eventually kim 'spike status | grep "renewal: 2"'
run_timer_now
kim 'spike secret put shop/stripe key=new'
store_certificate 0 90
eventually kim 'spike status --check'
run_timer_now
run_timer_now
messages | jq -r .text
[ "$(messages | jq -r '.text | split("\n")[1]' | xargs)" = 'Problems 1 Problems 1 Problems none' ] || fail 'the webhook did not get one message for each change'
completed

section 'nginx gets its certificate, and starts again after a rejected one'
read_manual getting-started/applications.md 'Create a login role'
for command in "${commands[@]}"; do expect 0 '' kim "$command"; done
kim 'sudo install -D -m 600 secret-id /etc/shop/secret-id; sudo install -m 644 /etc/spike/ca.crt /etc/shop; rm secret-id'
echo 'server { listen 443 ssl; ssl_certificate site.crt; ssl_certificate_key site.key; return 200; }' |
  with_input=yes kim 'sudo tee /etc/nginx/conf.d/site.conf'
sed s/spike.example.org/a.example.org/ "$root/examples/applications/nginx-certificate.service" |
  with_input=yes kim 'sudo tee /etc/systemd/system/nginx-certificate.service' > /dev/null
read_manual getting-started/applications.md 'nginx with a TLS key'
kim "${commands[2]}"
kim 'sudo systemctl enable --now nginx-certificate'
eventually serves_certificate
kim 'openssl genpkey -algorithm ec -pkeyopt ec_paramgen_curve:P-256 -out site.key'
expect 1 '' kim "${commands[*]:0:2}"
kim "${commands[1]}"
eventually on a sh -c 'journalctl -u nginx-certificate | grep "the reload command exited"'
serves_certificate
expect 1 '' kim 'sudo systemctl restart nginx'
store_certificate 0 90
eventually serves_certificate
kim 'sudo systemctl disable --now nginx-certificate nginx'

section 'The servers crash'
for service in spike-nexus spike-keeper spike-rotator; do
  kim "sudo kill -SEGV \$(systemctl show --value -p MainPID $service)"
  eventually on a sh -c "systemctl show -p NRestarts $service | grep -v =0 && systemctl is-active $service"
  eventually kim 'spike status --check'
done
completed

section 'The node starts while the backup disk hangs'
on a systemd-run -q --unit hang sh -ec 'exec 3<> /dev/fuse
  mount -i -t fuse -o fd=3,rootmode=40000,user_id=0,group_id=0,allow_other hang /mnt/backups; exec sleep infinity'
eventually on a grep '^hang ' /proc/mounts
kim 'sudo timeout 30 systemctl restart spike-nexus'
eventually kim 'spike secret get tls/shop crt'
expect 10 '' kim 'spike status --check'
on a sh -ec 'systemctl stop hang; umount -lc /mnt/backups'
eventually kim 'spike status --check'
completed

section 'Renewal'
kim 'spike init certificate contractor --ttl 14d; cp spike-cluster/clients/contractor/tls.crt contractor.crt; cp spike-cluster/hosts/*/rotator/tls.crt rotator.crt'
follow operations/certificates.md 'Renew certificates'
kim 'cmp contractor.crt spike-cluster/clients/contractor/tls.crt'
expect 1 differ kim 'sudo cmp rotator.crt /etc/spike/rotator/tls.crt'
completed

section 'A compromise'
stolen_key=$(key_in_use)
isolated_at=$(date -u +%FT%TZ)
follow operations/compromise.md '1. Shut the attacker out'
[ "$(key_in_use)" != "$stolen_key" ] || fail 'the stolen sealer key is still in use'
read_manual operations/compromise.md '2. Replace the keys'
expect 0 'keys are replaced' kim_confirms "${commands[0]/2027-01-04T09:30:00Z/$isolated_at}"
rotates
expect 0 '' on a systemctl start spike-check
completed

section 'The sealer key is replaced by hand'
kim 'openssl rand -base64 32 | sudo systemd-creds encrypt --name=sealer.key --with-key=host+tpm2 --tpm2-pcrs= - /etc/spike/keeper/sealer.cred'
run_timer_now
expect 10 sealer-key-changed kim 'spike status --check'
eventually on laptop grep sealer-key-changed messages
install_files 'Restarted spike-keeper'
eventually kim 'spike status --check'
completed

section 'The TPM is replaced'
on a rm /var/local/tpm2-00.permall
reboot
eventually on a sh -c 'journalctl -u spike-keeper | grep CREDENTIALS'
install_files "Created the sealer's key"
expect 2 sudo kim 'spike operator holders shard alice --from /mnt/backups'
for holder in alice carol; do
  as_holder $holder 'sudo spike operator holders shard alice --from /mnt/backups | gpg -q --decrypt > alice.shard'
done
expect 0 Unsealed kim 'spike init finish --shard alice.shard --shard carol.shard && rm ./*.shard'
completed

section 'A restore on a new machine, in six commands'
eventually is_backed_up
boot d
kim 'tar -c --exclude "S.*" gpg-* -C spike-cluster recovery-kit ca-keys' | host=d with_input=yes kim 'tar -x'
destroy a
host=d
read_manual operations/backups.md Restore
expect 0 'sudo spike init finish' kim "${commands[0]} --sealer key-file"
expect 0 '' kim "${commands[1]}"
expect 2 sudo kim 'spike init finish'
read_manual operations/holders.md Restore
expect 6 bob-shard.asc kim "${commands[0]}"
kim 'cp spike-cluster/holders/* .'
for holder in alice bob; do as_holder $holder "${commands[1]}"; done
# The rotation rule waits, because the old cluster may still own the password.
expect 10 'The holders are approved' kim_confirms "${commands[2]}"
[ "$(kim 'spike secret get year/step value')" = $step ] || fail 'the restore lost the last write'
logs_in "$(kim 'spike secret get shop/db username')" "$(kim 'spike secret get shop/db password')"
start_controller
expect 0 '' kim 'spike secret rotation resume'
rotates
eventually kim 'spike status --check'
expect 0 'Problems  none' kim 'spike init finish'
kim 'spike init --dir before --host d.example.org --backup /mnt/backups --sealer key-file' > /dev/null
expect 5 'If your cluster was restored here' kim 'sudo spike init install before/hosts/d.example.org'
completed

section 'A key file is replaced by hand'
kim 'openssl rand -base64 32 | sudo tee /etc/spike/keeper/sealer.key > /dev/null'
expect 10 sealer-key-changed kim 'spike status --check'
install_files 'Restarted spike-keeper'
eventually kim 'spike status --check'
kim 'sudo mv /etc/spike/keeper/sealer.key /root'
install_files 'Restarted spike-keeper'
eventually kim 'spike status --check'
completed

section 'The package is upgraded from the previous release, by the changelog'
destroy d
rm -r backups/*
install_package "$SPIKE_TEST_OLD_PACKAGES"
host=b
boot b -v "$packages:/packages:ro"
kim 'spike init --host b.example.org --backup /mnt/backups --sealer key-file' > /dev/null
install_files Installed
kim 'spike init finish && spike secret put shop/db password=first-password' > /dev/null
store_certificate 300 10
read_manual ../CHANGELOG.md 'Upgrade the Debian package'
kim 'cp /packages/spike_*.deb .'
for command in "${commands[@]}"; do
  case $command in
    *dpkg*) expect 0 "run 'spike init'" kim "$command" ;;
    *'is unsealed'*) eventually has_problem secrets-expiring && store_certificate 0 90 ;;
    *holds-shard*) eventually kim 'spike status | grep holds-shard' ;;
    *finalize*) expect 0 'The cluster is at feature level' kim_confirms "$command" ;;
    *SIZE*) expect 0 '' kim_confirms "${command/SIZE/1GiB}" ;;
    'spike init finish') expect 0 'Problems  none' kim "$command" ;;
    *) expect 0 '' kim "${command/a.example.org/b.example.org}" ;;
  esac
done
expect 0 spiffe://spike.ist/ kim 'spike whoami'
expect 0 '' on b systemctl start spike-check
completed
