# shellcheck shell=bash disable=SC2154 # scripts/test/kube-cluster.sh sources this file, and sets the variables
# SPIRE: one server beside the control plane, and an agent on each node, with its socket in /run/spire.

spire_server() { spire-server "$@" -socketPath /run/spire-server.sock; }

start_spire_server() {
  spawn spire-server run -config "$state/spire/server.conf"
  echo $! > /run/spire-server.pid
  await 60 "the SPIRE server" spire_server healthcheck
}

stop_spire_server() { kill "$(< /run/spire-server.pid)"; }

install_spire() {
  mkdir "$state/spire"
  cat > "$state/spire/server.conf" <<END
server {
  bind_address = "$control_ip"
  trust_domain = "spike.ist"
  data_dir = "$state/spire"
  socket_path = "/run/spire-server.sock"
}
plugins {
  DataStore "sql" { plugin_data { database_type = "sqlite3" connection_string = "$state/spire/datastore.sqlite3" } }
  KeyManager "disk" { plugin_data { keys_path = "$state/spire/keys.json" } }
  NodeAttestor "x509pop" { plugin_data { ca_bundle_path = "$state/ca.crt" } }
}
END
  start_spire_server
  spire_server bundle show > "$state/spire/bundle.crt"
  spire_server entry create -node -spiffeID spiffe://spike.ist/nodes -selector x509pop:subject:cn:agent > /dev/null
  kubectl create -f - > /dev/null <<END
---
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: clusterspiffeids.spire.spiffe.io},
 spec: {group: spire.spiffe.io, scope: Cluster, names: {kind: ClusterSPIFFEID, plural: clusterspiffeids}, versions: [{name: v1alpha1,
  served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}
END
  spawn register_workloads
}

# Stands in for SPIRE's Controller Manager, with one entry for each ClusterSPIFFEID. It supports a ttl only in seconds.
register_workloads() {
  local fields='{.metadata.uid} {.spec.spiffeIDTemplate} {.spec.workloadSelectorTemplates[*]} {.spec.ttl}{"\n"}'
  local uid id namespace account ttl entry
  while sleep 1; do
    kubectl get clusterspiffeids --watch -o "jsonpath=$fields" | while read -r uid id namespace account ttl; do
      ttl=${ttl:-3600s}
      entry=(-entryID "$uid" -parentID spiffe://spike.ist/nodes -spiffeID "$id" -selector "$namespace" -selector "$account" -x509SVIDTTL "${ttl%s}")
      spire_server entry create "${entry[@]}" || spire_server entry update "${entry[@]}"
    done || true
  done
}

start_spire_agent() {
  install -d -m 755 /run/spire
  [ -e agent.crt ] || openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -CA "$state/ca.crt" -CAkey "$state/ca.key" \
    -addext basicConstraints=CA:FALSE -addext keyUsage=digitalSignature -subj /CN=agent -keyout agent.key -out agent.crt
  cat > agent.conf <<END
agent {
  data_dir = "/run/spire-agent"
  trust_domain = "spike.ist"
  server_address = "$control_ip"
  server_port = 8081
  socket_path = "/run/spire/spire-agent.sock"
  trust_bundle_path = "$state/spire/bundle.crt"
}
plugins {
  KeyManager "memory" { plugin_data {} }
  NodeAttestor "x509pop" { plugin_data { private_key_path = "$PWD/agent.key" certificate_path = "$PWD/agent.crt" } }
  WorkloadAttestor "k8s" {
    plugin_data { skip_kubelet_verification = true private_key_path = "$state/admin.key" certificate_path = "$state/admin.crt" }
  }
}
END
  spawn spire-agent run -config agent.conf
}
