#!/usr/bin/env bash
# Tests scripts/release/publish.sh with an empty image, a registry on loopback and a local key. Uses no Sigstore service.
# Requires Helm, cosign 3, and Debian's skopeo and docker-registry.
set -euo pipefail

root=$(cd -P "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
version=$("$root/scripts/version.py")
work=$(mktemp -d)
registry=
trap '[ -z "$registry" ] || kill "$registry"; rm -rf "$work"' EXIT
cd "$work"
export DOCKER_CONFIG=$work/docker HELM_CONFIG_HOME=$work/helm HELM_CACHE_HOME=$work/helm KUBECONFIG=/dev/null COSIGN_PASSWORD=test
fail() { echo "publish test: $*" >&2; exit 1; }

make_release() { # architectures...
  local architecture
  mkdir -p release
  echo '[{"Config": "config.json", "Layers": ["layer.tar"]}]' > manifest.json
  for architecture in "$@"; do
    touch "$architecture"
    tar -cf layer.tar "$architecture"
    printf '{"os": "linux", "architecture": "%s", "rootfs": {"type": "layers", "diff_ids": ["sha256:%.64s"]}}' \
      "$architecture" "$(sha256sum layer.tar)" > config.json
    tar -cf "$architecture.tar" manifest.json config.json layer.tar
  done
  "$root/scripts/release/oci-archive.py" "localhost/spike:$version" "${@/%/.tar}" "release/spike-image-$version.oci.tar"
  helm package "$root/deploy/helm/spike" --destination release > /dev/null
  (cd release && sha256sum spike-* > SHA256SUMS)
}
publish() { "$root/scripts/release/publish.sh" --key cosign.key --plain-http "$@" release "$repository"; }
expect_refusal() {
  if publish 2> err || ! grep -q "$1" err; then fail "expected '$1', but got: $(cat err)"; fi
}
verify() { cosign verify --key "$1" --trusted-root root.json --insecure-ignore-tlog --allow-http-registry "$2" > /dev/null 2> err; }
chart_image() { helm template spike "spike-$version.tgz" "$@" | sed -n 's/^ *image: //p' | tr -d '"' | sort -u; }

echo "{version: 0.1, storage: {inmemory: {}}, http: {addr: '127.0.0.1:0'}}" > registry.yaml
docker-registry serve registry.yaml > registry.log 2>&1 &
registry=$!
until address=$(grep -so 'listening on [0-9.:]*' registry.log); do
  kill -0 $registry || fail "$(cat registry.log)"
  sleep 0.1
done
repository=${address##* }/acme/spike
cosign generate-key-pair
cosign generate-key-pair --output-key-prefix other
# An empty trust root, so that cosign does not download Sigstore's.
echo '{"mediaType": "application/vnd.dev.sigstore.trustedroot+json;version=0.1"}' > root.json

make_release amd64
expect_refusal 'lacks arm64'
make_release amd64 arm64
publish --dry-run
! grep /v2/ registry.log || fail 'the dry run contacted the registry'

publish | tee out
for reference in "$repository"{,/charts/spike}":$version"; do
  verify cosign.pub "$reference" || fail "$reference: $(cat err)"
  ! verify other.pub "$reference" || fail "another key verifies $reference"
done
helm pull --plain-http "oci://$repository/charts/spike" --version "$version"
image=$(chart_image)
grep -qxF "Image: $image" out || fail "the chart refers to $image"
skopeo copy --quiet --all --src-tls-verify=false "docker://$repository@${image#*@}" dir:pulled
[ "$(chart_image --set image.tag=2)" = "$repository:2" ] || fail 'the chart ignores image.tag'

publish > /dev/null || fail 'publishing cannot be repeated'
make_release arm64 amd64
expect_refusal 'already another image'
echo >> "release/spike-$version.tgz"
expect_refusal 'not the unchanged output'
echo 'publishing passed all checks'
