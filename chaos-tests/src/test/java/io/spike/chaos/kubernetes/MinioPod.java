package io.spike.chaos.kubernetes;

import io.spike.testkit.Prerequisites;

/** A bucket over HTTPS. This machine's static MinIO binary runs in a pod of the SPIKE image, so no registry is needed. */
record MinioPod(Pods pods) {

  static final String URL = "https://minio.spike-minio.svc:9000/bucket/spike";
  static final String VALUES = """
      backup: {continuous: true, bucket: {url: "%s", credentialsSecret: bucket, caConfigMap: bucket}}
      networkPolicy: {egress: {nexus: [{ports: [{port: 9000}]}]}}
      """.formatted(URL);

  static MinioPod start(Pods pods) throws InterruptedException {
    Prerequisites.requireCommand("MinIO", "minio", "server", "--help");
    pods.run(
        """
            k() { kubectl -n spike-minio "$@"; }
            kubectl create namespace spike-minio
            k wait serviceaccount/default --for=create
            k run minio --image="$REPOSITORY:$TAG" --env={MINIO_ROOT_USER=testkey1,MINIO_ROOT_PASSWORD=testsecret1,HOME=/tmp} \\
              --env={MINIO_BROWSER=off,MINIO_UPDATE=off,AWS_EC2_METADATA_DISABLED=true} --command -- sh -c '
                until [ -d /tmp/data/bucket ]; do sleep 1; done
                exec /tmp/minio server --certs-dir /tmp/certs /tmp/data'
            k expose pod/minio --port=9000
            mkdir certs
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj /CN=minio \\
              -addext subjectAltName=DNS:minio.spike-minio.svc -keyout certs/private.key -out certs/public.crt
            k wait pod/minio --for=condition=Ready --timeout=5m
            tar -ch certs -C "$(dirname "$(command -v minio)")" minio | k exec -i minio -- sh -c 'tar -C /tmp -x && mkdir -p /tmp/data/bucket'
            """);
    Pods.eventually().until(() -> pods.run("kubectl -n spike-minio logs minio").contains("API: https://"));
    return new MinioPod(pods);
  }

  /** Creates a namespace with the objects that {@link #VALUES} names. */
  void prepareNamespace(String namespace) {
    pods.run("""
        kubectl create namespace %1$s
        kubectl -n %1$s create secret generic bucket --from-literal=credentials=$'testkey1\\ntestsecret1\\n'
        kubectl -n %1$s create configmap bucket --from-file=ca.crt=certs/public.crt
        """.formatted(namespace));
  }

  void setReachable(boolean reachable) {
    pods.run("kubectl -n spike-minio label pod/minio --overwrite run=" + (reachable ? "minio" : "none"));
  }
}
