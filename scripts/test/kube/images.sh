# shellcheck shell=bash disable=SC2154 # scripts/test/kube-cluster.sh sources this file, and sets the variables
# Loads images without a registry.

load_image() { # archive; or directory, name and an optional OCI config
  local work n archive=$state/images/$EPOCHREALTIME.tar config=${3-'{"Env": ["PATH=/usr/sbin:/usr/bin:/sbin:/bin"]}'}
  if [ -d "$1" ]; then
    work=$(mktemp -d -p "$state")
    tar -C "$1" --numeric-owner -cf "$work/layer.tar" .
    cat > "$work/config.json" <<END
{"architecture": "amd64", "os": "linux", "config": $config,
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum < "$work/layer.tar" | cut -d ' ' -f 1)"]}}
END
    printf '[{"Config": "config.json", "RepoTags": ["%s"], "Layers": ["layer.tar"]}]' "${2:?the image needs a name}" > "$work/manifest.json"
    tar -C "$work" -cf "$archive" manifest.json config.json layer.tar
    rm -r "$work"
  else
    cp "$1" "$archive"
  fi
  for n in {1..9}; do
    if init_pid "node-$n" > /dev/null; then enter "node-$n" bash "$self" import-images "$dir"; fi
  done
}

load_base_images() {
  local name root=$state/roots
  install -D "$tools/debian/usr/bin/catatonit" "$root/pause/pause"
  load_image "$root/pause" localhost/pause:1 '{"Entrypoint": ["/pause", "-P"]}'
  install -D "$tools/conda/bin/coredns" "$root/coredns/coredns"
  for name in $(ldd "$root/coredns/coredns" 2> /dev/null | grep -o '/[^ ]*'); do install -D "$name" "$root/coredns$name"; done
  load_image "$root/coredns" localhost/coredns:1 '{"Entrypoint": ["/coredns", "-conf", "/etc/coredns/Corefile"]}'
  rm -r "$root"
}

# Runs on a node. Its images survive a restart.
import_images() {
  local image
  mkdir -p /var/lib/imported
  for image in "$state"/images/*; do
    [ -e "/var/lib/imported/${image##*/}" ] || ctr images import "$image"
    touch "/var/lib/imported/${image##*/}"
  done
}
