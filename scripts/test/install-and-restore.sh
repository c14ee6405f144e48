#!/usr/bin/env bash
# Installs the Debian package on a machine with systemd as the manual describes, loses that machine, and restores it on another. Requires root.
# Usage: scripts/test/install-and-restore.sh [PACKAGE-DIRECTORY]
set -euo pipefail
# shellcheck source=scripts/test/systemd-machines.sh
. "$(dirname "$0")/systemd-machines.sh"

section 'Install'
boot a
install_as_documented a
expect 0 '' on a spike secret put shop/later password=in-an-increment
eventually on a sh -c 'spike status | grep "no later changes"'

section 'Restore on another machine'
boot d
for kept in recovery-kit ca-keys shards; do copy a "spike-cluster/$kept" d $kept; done
destroy a
expect 0 --shard on d env USER=kim spike init --restore recovery-kit --ca-keys ca-keys --host d.example.org --sealer key-file
expect 0 'Installed the files' on d spike init install spike-cluster/hosts/d.example.org
# shellcheck disable=SC2016 # the machine expands it
expect 0 'Problems  none' on d env USER=kim sh -c 'spike init finish $(printf -- "--shard %s " shards/epoch-1/spike.recovery.*.txt)'
expect 0 first-password on d spike secret get shop/db password
expect 0 in-an-increment on d spike secret get shop/later password
