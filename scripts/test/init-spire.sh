#!/usr/bin/env bash
# Sets up a machine with `spike init --spire`, under real systemd and SPIRE. Requires root.
# Usage: SPIRE_BIN=DIRECTORY scripts/test/init-spire.sh [PACKAGE-DIRECTORY]
set -euo pipefail
SPIRE_BIN=$(realpath -e "${SPIRE_BIN:?must name the directory with spire-server and spire-agent}")
# shellcheck source=scripts/test/systemd-machines.sh
. "$(dirname "$0")/systemd-machines.sh"

server=(-socketPath /run/spire/server/api.sock)
# The agent reads the /proc entries of other users' processes.
boot a -v "$SPIRE_BIN:/usr/local/bin:ro" --cap-add SYS_PTRACE
docker cp "$root/examples/spire" machine-a:/etc/spire
on a mkdir -p /var/lib/spire/{server,agent} /run/spire/{server,agent/public}
on a systemd-run -q --unit spire-server spire-server run -config /etc/spire/server.conf
eventually on a sh -c "spire-server bundle show ${server[*]} > /etc/spire/bundle.pem"
token=$(on a spire-server token generate "${server[@]}" -spiffeID spiffe://spike.ist/node/a | cut -d ' ' -f 2)
on a systemd-run -q --unit spire-agent spire-agent run -config /etc/spire/agent.conf -joinToken "$token"

expect 0 spire-entries.sh on a spike init --spire --trust-domain spike.ist --admin root --host a --backup /mnt/backups --sealer key-file
expect 1 '' on a grep -r 'PRIVATE KEY' spike-cluster
for _ in 1 2; do on a sh spike-cluster/spire-entries.sh "${server[@]}"; done
expect 0 Installed on a spike init install spike-cluster/hosts/a
expect 2 spire-entries-for-finish.sh on a spike init finish
on a sh spike-cluster/spire-entries-for-finish.sh "${server[@]}"
expect 0 'Problems  none' on a spike init finish
on a spike secret put shop/db password=first-password
on a systemctl kill -s KILL spike-nexus spike-keeper
eventually on a spike status --check
expect 0 first-password on a spike secret get shop/db
