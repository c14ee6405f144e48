# shellcheck shell=bash
# Source this from the repository root, as root on Debian. It installs the third-party programs that tests use, and makes a test fail
# instead of skip when its program is missing. Programs that are already on PATH are used as they are.

tools=$PWD/target/tools

install_debian_packages() {
  local package missing=()
  for package in "$@"; do
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$package" 2> /dev/null)" = installed ] || missing+=("$package")
  done
  [ ${#missing[@]} -gt 0 ] || return 0
  apt-get update -q
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "${missing[@]}"
}

# Unpacks package $1 into $tools/$1, because installing it would start a service.
unpack_debian_package() {
  [ ! -d "$tools/$1/usr" ] || return 0
  mkdir -p "$tools/$1"
  apt-get update -q
  (cd "$tools/$1" && apt-get download -q "$1" && dpkg-deb -x "$1"_*.deb . && rm "$1"_*.deb)
}

# Installs program $1 from package $2. Debian has no Vault, MinIO or Kubernetes server, and its etcd package starts a service.
install_conda_package() {
  ! command -v "$1" > /dev/null || return 0
  if ! command -v micromamba > /dev/null; then
    echo "test-tools: $1 is missing; put it on PATH, or install micromamba so that it can be fetched from conda-forge" >&2
    return 1
  fi
  [ -x "$tools/$1/bin/$1" ] || micromamba create -q -y -p "$tools/$1" -c conda-forge "$2"
  ln -sf "$tools/$1/bin/$1" "$tools/bin/$1"
}

mkdir -p "$tools/bin"
export PATH=$tools/bin:$PATH:/usr/sbin PYTHONPATH=$tools/python NODE_PATH=$tools/node/node_modules

install_debian_packages acl busybox ca-certificates chromium curl fish gnupg openssl qemu-user rsyslog rsyslog-openssl shellcheck softhsm2 zsh
# For scripts/chaos.sh.
install_debian_packages docker.io e2fsprogs iproute2 libfaketime nftables xfsprogs
python3 -m pip --version > /dev/null 2>&1 || install_debian_packages python3 python3-pip
# Outside the checkout, because the server runs as nobody. Debian's package would start a cluster.
if [ ! -x "$(pg_config --bindir 2> /dev/null)/initdb" ]; then
  [ -x /opt/spike-test-postgresql/bin/initdb ] || micromamba create -q -y -p /opt/spike-test-postgresql -c conda-forge postgresql=15
  ln -sf /opt/spike-test-postgresql/bin/{pg_config,psql} "$tools/bin"
fi
if ! command -v pgbouncer > /dev/null; then
  unpack_debian_package pgbouncer
  ln -sf "$tools/pgbouncer/usr/sbin/pgbouncer" "$tools/bin"
fi
if ! command -v nginx > /dev/null; then
  unpack_debian_package nginx
  ln -sf "$tools/nginx/usr/sbin/nginx" "$tools/bin"
fi
pgbouncer --version > /dev/null 2>&1 || install_debian_packages libc-ares2 libevent-2.1-7
# Debian 12's Node.js is too old for Playwright.
if ! node -e 'process.exit(parseInt(process.versions.node) < 20 ? 1 : 0)' 2> /dev/null; then
  [ -x "$tools/nodejs/bin/node" ] || micromamba create -q -y -p "$tools/nodejs" -c conda-forge nodejs=20
  ln -sf "$tools"/nodejs/bin/{node,npm} "$tools/bin"
  hash -r
fi
[ -d nexus/console/node_modules ] || npm ci --silent --ignore-scripts --prefix nexus/console
[ -d tools/site/node_modules ] || npm ci --silent --ignore-scripts --prefix tools/site
install_conda_package go go-nocgo
install_conda_package gofmt go-nocgo
install_conda_package vault vault=2.0.1
install_conda_package actionlint actionlint
install_conda_package sops go-sops
install_conda_package minio minio-server
install_conda_package etcd etcd
install_conda_package kube-apiserver kubernetes-server=1.34.3
install_conda_package kubectl kubernetes-client=1.34.3
install_conda_package opa opa=1.17.0
install_conda_package kyverno kyverno-cli=1.17.1
install_conda_package docker-compose docker-compose=5.5.1
install_conda_package helm kubernetes-helm=4.2.0
install_conda_package kustomize kustomize=5.8.1
[ -d "$PYTHONPATH/dotenv" ] || python3 -m pip install -q --target "$PYTHONPATH" hvac==2.4.0 python-dotenv==1.2.4
python3 -c 'import yaml' 2> /dev/null || python3 -m pip install -q --target "$PYTHONPATH" PyYAML==6.0.3
[ -d "$NODE_PATH/dotenv" ] || npm install --silent --ignore-scripts --prefix "$tools/node" dotenv@18.0.10
[ -d "$NODE_PATH/dotenv-expand" ] || npm install --silent --ignore-scripts --prefix "$tools/node" dotenv-expand@12.0.3
# Version 9 needs Node.js 22.
[ -d "$NODE_PATH/oidc-provider" ] || npm install --silent --ignore-scripts --prefix "$tools/node" oidc-provider@8.8.1

export SPIKE_REQUIRE_TOOLS=true
# Tests give explicit credentials; nothing may ask a cloud's metadata service for others.
export AWS_EC2_METADATA_DISABLED=true
