package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.LintAnswer;
import io.spike.api.Routes;
import io.spike.api.WhoCanAnswer;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.SimulateCodecs;
import io.spike.nexus.RawHttps.Response;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The permission that writes values but cannot remove them, through every API and in the policy tools. */
@ExtendWith(SharedCluster.class)
class PutPermissionIT {

  private static String policy(String name, String id, String path, String permission) {
    return "{'name':'" + name + "','spiffeidPattern':'^" + id.replace(".", "[.]") + "$','pathPattern':'" + path
        + "','permissions':['" + permission + "']}";
  }

  private static Response vault(AuditCaller caller, String method, String path, String body) throws Exception {
    return caller.client().text(method, "/v1/put-only/" + path, body.replace('\'', '"'),
        "Content-Type: application/merge-patch+json");
  }

  @Test
  void putPermissionAllowsWritingButNotReadingOrDeleting(TestCluster cluster) throws Exception {
    String id = "spiffe://spike.ist/workload/put-only";
    AuditCaller admin = new AuditCaller(cluster, TestCluster.SUPERUSER);
    AuditCaller app = new AuditCaller(cluster, id);
    admin.ok("/v1/acl/policy", policy("put-only", id, "^(tenants/put-only/.*|spike/system/acl)$", "put"));
    String path = "{'path':'tenants/put-only/db'";

    app.ok(Routes.SECRETS, path + ",'values':{'a':'1'}}");
    app.ok(Routes.SECRETS_WRITE, path + ",'patch':true,'values':{'b':'2'}}");
    app.ok(Routes.SECRETS_JSON_WRITE, path + ",'data':{'c':3}}");
    assertThat(vault(app, "POST", "secret/data/db", "{'data':{'d':4}}").status()).isEqualTo(200);
    assertThat(vault(app, "PATCH", "secret/data/db", "{'data':{'e':5}}").status()).isEqualTo(200);
    String before = admin.ok(Routes.SECRETS_DETAILS, path + "}").body();

    for (String route : List.of(Routes.SECRETS_DELETE, Routes.SECRETS_UNDELETE, Routes.SECRETS_DESTROY,
        Routes.SECRETS + "?action=delete", Routes.SECRETS + "?action=undelete", Routes.SECRETS + "?action=destroy",
        Routes.SECRETS_JSON_READ, Routes.SECRETS_METADATA_READ)) {
      assertThat(app.post(route, path + ",'versions':[1]}").status()).as(route).isEqualTo(401);
    }
    assertThat(app.post(Routes.SECRETS_METADATA_WRITE, path + ",'maxVersions':1}").status()).isEqualTo(401);
    assertThat(app.post("/v1/acl/policy", policy("more", id, "^a$", "write")).status()).isEqualTo(401);
    for (String request : List.of("DELETE data/db", "POST delete/db", "POST undelete/db", "POST destroy/db",
        "DELETE metadata/db", "POST metadata/db", "PATCH metadata/db", "POST config")) {
      String[] words = request.split(" ", 2);
      String body = words[0].equals("DELETE") ? "" : "{'versions':[1],'max_versions':1,'delete_version_after':'1s'}";
      assertThat(vault(app, words[0], "secret/" + words[1], body).status()).as(request).isEqualTo(403);
    }
    assertThat(admin.ok(Routes.SECRETS_DETAILS, path + "}").body()).isEqualTo(before);
    assertThat(vault(app, "POST", "sys/capabilities-self",
        "{'paths':['secret/data/db','secret/metadata/db','secret/destroy/db']}").body().replace('"', '\''))
        .contains("'secret/data/db':['create','patch','update']", "'secret/metadata/db':['deny']",
            "'secret/destroy/db':['deny']");
  }

  @Test
  void policyAnalysisTreatsWritePermissionAsIncludingPut(TestCluster cluster) throws Exception {
    String id = "spiffe://spike.ist/workload/put-tools";
    AuditCaller admin = new AuditCaller(cluster, AuditCaller.SCOPED + "put-tools");
    AuditCaller app = new AuditCaller(cluster, id);
    String path = "{'path':'tenants/put-tools/db'";
    String narrow = policy("narrow", id, "^db$", "put");
    admin.ok("/v1/acl/policy", policy("wide", id, "^db$", "write"));
    app.put("tenants/put-tools/db", "{'a':'1'}");
    app.ok(Routes.SECRETS_DELETE, path + "}");

    assertThat(admin.ok("/v1/acl/explain", path + ",'spiffeid':'" + id + "','action':'put'}").body())
        .contains("\"allowed\":true");
    assertThat(admin.call("/v1/acl/simulate",
        "{'since':'2020-01-01T00:00:00Z','policies':[" + narrow + "],'deleted':['wide']}", SimulateCodecs.ANSWER)
        .toString()).contains("secret delete").doesNotContain("secret put");

    admin.ok("/v1/acl/policy", narrow);
    assertThat(admin.call("/v1/acl/lint", "{}", PolicyEndpoints.LINT.responseCodec()).findings())
        .filteredOn(finding -> finding.rule().equals("shadowed")).extracting(LintAnswer.Finding::policy)
        .containsExactly("narrow");
    assertThat(whoCan(admin, path + ",'action':'put'}")).contains("narrow version 1", "wide version 1");
    assertThat(whoCan(admin, path + ",'action':'write'}")).contains("wide version 1")
        .doesNotContain("narrow version 1");
  }

  private static List<String> whoCan(AuditCaller caller, String body) throws Exception {
    return caller.call("/v1/audit/who-can", body, Codecs.of(WhoCanAnswer.class)).patterns().stream()
        .map(WhoCanAnswer.Admitting::policy).toList();
  }
}
