package io.spike.chaos.kubernetes;

import static io.spike.chaos.kubernetes.Pods.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Installs the small profile with the commands of docs/operations/helm.md. The test cluster has one node and no
 * cert-manager, so the replicas share that node, and OpenSSL fills the Secrets that cert-manager would.
 */
@Tag("kubernetes")
@EnabledIfSystemProperty(named = "spike.chaos.nightly", matches = "true", disabledReason = "part of scripts/nightly.sh")
class SmallProfileIT {

  /** A priority class would outlive the namespace. */
  private static final String WRITE_VALUES = """
      cat > my-values.yaml <<END
      image: {repository: "$REPOSITORY", tag: "$TAG"}
      trustDomain: example.org
      keeper: {sealer: {keySecret: {name: spike-sealer}}}
      identity: {files: {certManager: {enabled: false}}}
      spread: {nodes: preferred}
      priorityClass: {create: false}
      %s
      END
      """.formatted(MinioPod.VALUES);

  /** Like the chart's Certificates, the CA keeps its key, and the SVIDs get new keys and have no subject. */
  private static final String ISSUE_CERTIFICATES = """
      new_key() { openssl ecparam -genkey -name prime256v1 -noout -out "$1"; }
      [ -f ca.key ] || new_key ca.key
      openssl req -x509 -key ca.key -subj '/CN=SPIKE CA' -days 3650 -out ca.crt \\
        -addext keyUsage=critical,digitalSignature,keyCertSign -addext subjectAltName=URI:spiffe://example.org
      for role in nexus keeper bootstrap pilot test recover restore; do
        case $role in
          pilot) path=pilot/role/superuser ;;
          test) path=pilot/role/auditor ;;
          recover | restore) path=pilot/role/$role ;;
          *) path=$role ;;
        esac
        new_key tls.key
        openssl req -x509 -CA ca.crt -CAkey ca.key -key tls.key -subj / -days 10 -out tls.crt \\
          -addext basicConstraints=critical,CA:FALSE -addext keyUsage=critical,digitalSignature \\
          -addext extendedKeyUsage=serverAuth,clientAuth -addext "subjectAltName=critical,URI:spiffe://example.org/release/spike/spike/$path"
        kubectl -n spike create secret generic "spike-$role-svid" --from-file={tls.crt,tls.key,ca.crt} --dry-run=client -o yaml |
          kubectl -n spike apply --server-side -f -
      done
      """;

  @Test
  void staysProtectedThroughRenewalAndFullRestart(@TempDir Path directory) throws Exception {
    try (Pods pods = new Pods(directory)) {
      try {
        MinioPod.start(pods).prepareNamespace("spike");
        pods.run(WRITE_VALUES + ISSUE_CERTIFICATES);
        pods.run(Pods.commands("operations/helm.md", "Small profile"));
        pods.run("spike secret put kept password=before-restart");
        awaitNoProblems(pods);

        pods.run(ISSUE_CERTIFICATES);
        for (String server : List.of("nexus-0", "nexus-1", "nexus-2", "keeper-0", "keeper-1", "keeper-2")) {
          eventually().until(() -> pods.run("kubectl -n spike logs spike-" + server).contains("reloaded Identity["));
        }
        awaitNoProblems(pods);

        pods.deleteAll();
        pods.awaitNodes(3, "unsealed");
        awaitNoProblems(pods);
        assertThat(pods.run("spike secret get kept")).contains("before-restart");
        pods.run("helm test spike -n spike");
      } catch (Exception | AssertionError e) {
        pods.printLogs();
        throw e;
      }
    }
  }

  /** Also waits for the continuous backup. The disk of the test machine may be nearly full. */
  private static void awaitNoProblems(Pods pods) {
    eventually().untilAsserted(() -> assertThat(pods.run("spike status || true"))
        .containsPattern("Accepted .*zones-not-checked").containsPattern("no\\s+later\\s+changes")
        .doesNotContainPattern("(?m)^(OUTAGE|CRITICAL|WARNING|UNKNOWN) ++(?!disk-low:)"));
  }
}
