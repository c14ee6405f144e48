#!/usr/bin/env bash
# Pushes the image of a release to REPOSITORY:VERSION and its chart to REPOSITORY/charts/spike:VERSION, and signs both.
# The pushed chart refers to the pushed image by its digest. Requires Helm, skopeo and cosign 3, which all use the login of `docker login`.
# Usage: scripts/release/publish.sh [--dry-run] [--key KEY] DIRECTORY REPOSITORY
# DIRECTORY: the output of scripts/release.sh
# REPOSITORY: such as ghcr.io/acme/spike
# --dry-run: check the files and prepare the chart, but contact no registry
# --key: sign with this cosign key and use no Sigstore service; default: sign with an OIDC identity, which Sigstore logs in public
set -euo pipefail

fail() { echo "publish: $*" >&2; exit 1; }
usage() { sed -n 's/^# \(Usage: \)/\1/p' "${BASH_SOURCE[0]}" >&2; exit 1; }

dry_run=
cosign_flags=(--yes)
while [[ ${1-} == -* ]]; do
  case $1 in
    --dry-run) dry_run=yes ;;
    --key)
      cosign_flags+=(--key "${2:?--key needs a key}" --use-signing-config=false --tlog-upload=false)
      shift
      ;;
    *) usage ;;
  esac
  shift
done
[ $# = 2 ] || usage
files=$(realpath -e "$1")
repository=$2
# Without a host, the tools would push to Docker Hub.
[[ $repository =~ ^[a-z0-9-]+[.:][a-z0-9.:-]+(/[a-z0-9._-]+)+$ ]] ||
  fail "'$repository' is not a repository; give a host and a path, in lower case and without a tag, such as ghcr.io/acme/spike"
for program in helm skopeo cosign; do
  command -v $program > /dev/null || fail "$program is not on PATH; install it"
done
(cd "$files" && sha256sum --check --quiet SHA256SUMS) || fail "$files is not the unchanged output of scripts/release.sh"
[ -n "$dry_run" ] || [ ! -e "$files/NOT-A-RELEASE.txt" ] || fail "$files is a trial build; run scripts/release.sh without --trial"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
tar -C "$work" -xzf "$files"/spike-*.tgz
version=$(sed -n 's/^version: //p' "$work/spike/Chart.yaml")
archive=oci-archive:$files/spike-image-$version.oci.tar
skopeo inspect --raw "$archive" > "$work/index.json"
for architecture in amd64 arm64; do
  grep -q "\"$architecture\"" "$work/index.json" || fail "the image lacks $architecture; add it with scripts/release.sh --include"
done
digest=sha256:$(sha256sum < "$work/index.json" | cut -d ' ' -f 1)
image=$repository:$version@$digest

# The digest is part of the tag, because a default for image.digest would override the tag that a user sets.
sed -i "/^image:/,/^\$/ { s|^  repository: .*|  repository: \"$repository\"|; s|^  tag: .*|  tag: \"$version@$digest\"|; }" "$work/spike/values.yaml"
helm package "$work/spike" --destination "$work" > /dev/null
chart=$work/spike-$version.tgz
rendered=$(helm template spike "$chart" | sed -n 's/^ *image: "\{0,1\}\([^"]*\).*/\1/p' | sort -u)
[ "$rendered" = "$image" ] || fail "the chart refers to '$rendered' instead of $image"

if [ -n "$dry_run" ]; then
  echo "Would publish $image and $repository/charts/spike:$version"
  exit 0
fi

if skopeo inspect --raw "docker://$repository:$version" > "$work/published.json" 2> /dev/null; then
  cmp -s "$work/index.json" "$work/published.json" || fail "$repository:$version is already another image; release a new version"
fi
skopeo copy --quiet --all --preserve-digests --retry-times 3 "$archive" "docker://$repository:$version"
cosign sign "${cosign_flags[@]}" --recursive "$repository@$digest" >&2
echo "Image: $image"

pushed=$(helm push "$chart" "oci://$repository/charts" 2>&1) || fail "$pushed"
chart_digest=$(sed -n 's/^Digest: //p' <<< "$pushed")
[ -n "$chart_digest" ] || fail "the chart is not signed, because Helm printed no digest: $pushed"
cosign sign "${cosign_flags[@]}" "$repository/charts/spike@$chart_digest" >&2
echo "Chart: $repository/charts/spike:$version@$chart_digest"
