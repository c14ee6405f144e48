package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.spike.api.AuditPage;
import io.spike.api.AuditRecord;
import io.spike.api.AuditSpan;
import io.spike.api.Routes;
import io.spike.api.audit.AuditFindings;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.testkit.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The audit log distinguishes people who share a SPIFFE ID. */
@ExtendWith(SharedCluster.class)
class LoginAuditIT {

  private static final String TENANT = "login-audit";
  private static final String PATH = "tenants/login-audit/db";
  private static final String ALICE = "tenants/login-audit/idp:alice@example.com";
  private static final String BOB = "tenants/login-audit/idp:bob@example.com";

  private final TestIssuer issuer = new TestIssuer();

  @TempDir
  private Path directory;

  private AuditCaller logIn(TestCluster cluster, String subject) throws Exception {
    String token = TestIssuer.token(cluster.tokenClient(cluster.follower(), ""), TENANT, "idp", "",
        issuer.jwt(subject));
    return new AuditCaller(cluster, cluster.tokenClient(cluster.follower(), token));
  }

  @Test
  void loginNameAppearsInAuditQueriesLogStreamAndProof(TestCluster cluster)
      throws Exception {
    AuditCaller admin = new AuditCaller(cluster, cluster.client(cluster.leader(), TestCluster.SUPERUSER));
    admin.put(PATH, "{'a':'1'}");
    new AuditCaller(cluster, AuditCaller.SCOPED + TENANT).ok(Routes.POLICIES, "{'name':'staff','spiffeidPattern':"
        + "'^spiffe://spike[.]ist/tenant/login-audit/workload/staff$','pathPattern':'^db$','permissions':['read','write']}");
    assertThat(admin.client().post(Routes.ISSUERS, issuer.definition(TENANT, "idp",
        "{\"name\":\"default\",\"spiffeId\":\"/tenant/login-audit/workload/staff\","
            + "\"boundClaims\":{\"sub\":[\"*@example.com\"]}}"))
        .status()).isEqualTo(200);
    AuditCaller alice = logIn(cluster, "alice@example.com");

    logIn(cluster, "bob@example.com").put(PATH, "{'a':'2'}");
    alice.put(PATH, "{'a':'3'}");
    alice.ok(Routes.SECRETS + "?action=get", "{'path':'" + PATH + "'}");
    Response denied = alice.post(Routes.SECRETS + "?action=get", "{'path':'" + PATH + "-other'}");

    String query = "{'login':'*/idp:alice@*','operation':'secret','tenant':'" + TENANT + "'}";
    List<AuditRecord> records = await().atMost(TestCluster.TIMEOUT).until(() -> admin.query(query).records(),
        found -> found.size() >= 3);
    assertThat(records).extracting(AuditRecord::operation, AuditRecord::outcome, AuditRecord::login)
        .containsExactlyInAnyOrder(tuple("secret put", "", ALICE), tuple("secret get", "", ALICE),
            tuple("secret get", "denied", ALICE));
    assertThat(admin.query("{'path':'" + PATH + "','groupBy':'login'}").groups())
        .containsExactly(new AuditPage.Group("", 1), new AuditPage.Group(ALICE, 2), new AuditPage.Group(BOB, 1));
    assertThat(admin.post(Routes.AUDIT_QUERY, "{'login':'alice@example.com'}").status()).isEqualTo(400);

    String field = "\"login\":\"" + ALICE + "\"";
    assertThat(admin.ok(Routes.AUDIT_WHY, "{'reference':'" + denied.header("X-Spike-Request-Id") + "'}").body())
        .contains(field);
    for (AuditRecord record : records) {
      long entry = record.position().sequence();
      assertThat(admin.ok(Routes.AUDIT_LOG, "{'from':" + entry + ",'to':" + entry + "}").body()).contains(field);
      TestCluster.await("it is in the audit stream", () -> cluster.auditLines.stream().anyMatch(
          line -> line.contains(record.path() + "\"") && line.contains("\"Action\":\"" + record.operation() + "\"")
              && line.contains("\"Login\":\"" + ALICE + "\"")));
    }
    assertProven(admin, "--login '" + ALICE + "' --operation 'secret'", records);
  }

  /** The independent verifier recomputes the query from the signed entries. */
  private void assertProven(AuditCaller admin, String query, List<AuditRecord> records) throws Exception {
    LongSummaryStatistics range = records.stream().mapToLong(record -> record.position().sequence())
        .summaryStatistics();
    AuditSpan span = admin.call(Routes.AUDIT_SPAN,
        "{'first':" + range.getMin() + ",'last':" + range.getMax() + ",'support':true}", Codecs.of(AuditSpan.class));
    Path proof = Files.write(directory.resolve("proof.json"),
        Codecs.of(AuditFindings.class).encode(new AuditFindings(AuditFindings.FORMAT_2,
            query + " --from " + range.getMin() + " --to " + range.getMax(),
            records.stream().map(record -> new AuditFindings.Found(record.position().sequence(), record.ordinal()))
                .toList(),
            span)));
    Path output = directory.resolve("output");
    Prerequisites.start(new ProcessBuilder("python3", "../../examples/verify.py",
        admin.client().get(Routes.AUDIT_KEY).body().strip(), "--removed", proof.toString())
        .redirectOutput(output.toFile()).redirectErrorStream(true)).waitFor();
    assertThat(output).content().startsWith("proven ").contains("found: 3");
  }
}
