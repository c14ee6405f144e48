#!/usr/bin/env bash
# Runs the Compose file of `spike init` with the image of deploy/Dockerfile. Requires root, and docker-compose 2 or later.
# Usage: scripts/test/compose.sh [PACKAGE-DIRECTORY]
set -euo pipefail
# shellcheck source=scripts/test/docker-sandbox.sh
. "$(dirname "$0")/docker-sandbox.sh"

# The loopback addresses stand in for three machines, so each has its own project.
compose() { docker-compose --progress quiet -p "spike-$1" --project-directory "spike-cluster/hosts/127.0.0.$1" "${@:2}"; }
print_logs() { for container in $(docker ps -aq); do docker logs "$container" 2>&1 | grep -v '^{' | tail -n 15; done; }
start_times() { docker ps -q | xargs docker inspect -f '{{.State.StartedAt}}'; }

mkdir image
cp "$packages"/spike-*-linux-*.tar.gz image
docker build -q --network none -f "$root/deploy/Dockerfile" --build-arg BASE=localhost/debian -t localhost/spike image
tar -C image -xzf image/*.tar.gz --strip-components 1
export PATH=$work/image/bin:$PATH SPIKE_CONFIG=$work/config.json

section 'One host'
spike init --host 127.0.0.1 --backup "$work/backups" --trust-domain acme.test --sealer key-file
compose 1 up -d
expect 0 'Problems  none' spike init finish
spike secret put shop/db password=first-password
expect 1 'No such file' compose 1 exec -T nexus cat /etc/spike/keeper/sealer.key

section 'New containers unseal'
compose 1 kill
compose 1 down
compose 1 up -d
eventually spike status --check
expect 0 first-password spike secret get shop/db

section 'Renewal restarts nothing'
start_times > before
spike init renew
compose 1 up -d
expect 0 'Problems  none' spike init finish
start_times | diff before -

section 'A new CA comes with a new sealer key'
sealer_key() { compose 1 exec -T keeper sha256sum /etc/spike/keeper/sealer.key; }
old_key=$(sealer_key)
spike init replace-ca now
compose 1 up -d
expect 0 'Problems  none' spike init finish
[ "$(sealer_key)" != "$old_key" ] || fail 'the sealer key was kept'
compose 1 kill
compose 1 up -d
eventually spike status --check

section 'Three hosts'
spike init --host 127.0.0.1=a --host 127.0.0.2=b --host 127.0.0.3=c
for host in 1 2 3; do compose $host up -d; done
expect 0 'Problems  none' spike init finish
compose 1 kill
expect 0 first-password spike secret get shop/db --timeout 60s
