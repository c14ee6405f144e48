# shellcheck shell=bash disable=SC2154 # scripts/test/kube-cluster.sh sources this file, and sets the variables
# The control plane, the storage class and DNS.

make_keys() (
  cd "$state" || exit
  umask 077
  new=(openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -days 30)
  leaf=("${new[@]}" -CA ca.crt -CAkey ca.key -addext basicConstraints=CA:FALSE)
  "${new[@]}" -subj /CN=kube-cluster -keyout ca.key -out ca.crt
  "${leaf[@]}" -subj /O=system:masters/CN=admin -keyout admin.key -out admin.crt
  "${leaf[@]}" -subj /CN=server -keyout server.key -out server.crt -addext \
    "subjectAltName=$(printf 'IP:198.18.0.1%s,' {0..9})IP:$api_ip,DNS:kubernetes.default.svc,DNS:kubernetes.default.svc.cluster.local"
  openssl genrsa -out sa.key 2048
  cat > kubeconfig <<END
apiVersion: v1
kind: Config
clusters: [{name: test, cluster: {server: "https://$control_ip:6443", certificate-authority: $state/ca.crt}}]
users: [{name: admin, user: {client-certificate: $state/admin.crt, client-key: $state/admin.key}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
END
)

run_control() {
  isolate control
  # The bridge that joins the nodes.
  ip link add eth0 type bridge
  echo 0 > /proc/sys/net/bridge/bridge-nf-call-iptables
  join_network 0
  make_keys
  cd "$state" || exit
  spawn etcd --data-dir /run/etcd
  spawn kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address="$control_ip" --service-cluster-ip-range="$service_range" \
    --tls-cert-file=server.crt --tls-private-key-file=server.key --client-ca-file=ca.crt --authorization-mode=RBAC \
    --kubelet-client-certificate=admin.crt --kubelet-client-key=admin.key --kubelet-certificate-authority=ca.crt \
    --kubelet-preferred-address-types=InternalIP --service-account-issuer=https://kubernetes.default.svc.cluster.local \
    --service-account-signing-key-file=sa.key --service-account-key-file=sa.key
  await 180 "the API server" kubectl get --raw /readyz
  spawn kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0 --root-ca-file=ca.crt \
    --service-account-private-key-file=sa.key --flex-volume-plugin-dir=/var/lib/volume-plugins
  spawn kube-scheduler --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
  touch /run/kube-cluster-control control/started
  exec catatonit -P
}

# CoreDNS runs in pods behind a Service, so that the loss of a zone affects it. The TTL is kubeadm's. No query is forwarded.
print_add_ons() {
  cat <<END
---
{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer,
 metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: coredns}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: coredns},
 roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: coredns, namespace: kube-system}]}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: coredns}
data:
  Corefile: |
    cluster.local in-addr.arpa {
      errors
      ready
      kubernetes {
        ttl 30
      }
    }
    . {
      template ANY ANY {
        rcode NXDOMAIN
      }
    }
---
{apiVersion: v1, kind: Service, metadata: {name: kube-dns}, spec: {clusterIP: $dns_ip, selector: {k8s-app: kube-dns},
 ports: [{name: udp, port: 53, protocol: UDP}, {name: tcp, port: 53}]}}
---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: coredns}, spec: {selector: {matchLabels: {k8s-app: kube-dns}},
 template: {metadata: {labels: {k8s-app: kube-dns}}, spec: {serviceAccountName: coredns, priorityClassName: system-cluster-critical,
  volumes: [{name: config, configMap: {name: coredns}}],
  containers: [{name: coredns, image: "localhost/coredns:1", resources: {requests: {cpu: 100m}},
   volumeMounts: [{name: config, mountPath: /etc/coredns}], readinessProbe: {httpGet: {path: /ready, port: 8181}, periodSeconds: 2, timeoutSeconds: 5}}]}}}}
END
}
