package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditPage;
import io.spike.api.Routes;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.wire.AuditQueryCodecs;
import io.spike.api.wire.Codec;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Sends one identity's requests in audit tests; {@code '} in a body stands for a double quote. */
record AuditCaller(TestCluster cluster, RawHttps client) {

  static final String SCOPED = "spiffe://spike.ist/spike/pilot/scope/tenants/";

  AuditCaller(TestCluster cluster, String id) {
    this(cluster, cluster.client(0, id));
  }

  Response post(String route, String body) throws Exception {
    return client.post(route, body.replace('\'', '"'));
  }

  Response ok(String route, String body) throws Exception {
    Response response = post(route, body);
    assertThat(response.status()).as("%s %s", route, response.header("X-Spike-Message")).isEqualTo(200);
    return response;
  }

  <T> T call(String route, String body, Codec<T> codec) throws Exception {
    return codec.decode(ok(route, body).body().getBytes(UTF_8));
  }

  AuditPage query(String body) throws Exception {
    return call("/v1/audit/query", body, AuditQueryCodecs.PAGE);
  }

  /** Merges all pages of a report. On a busy machine, the first ones are empty while the node reads values or incidents. */
  SecretUsesAnswer uses(String body) throws Exception {
    List<SecretUsesAnswer> pages = new ArrayList<>();
    for (Response page : usesPages(body)) {
      pages.add(decodeUses(page));
    }
    SecretUsesAnswer last = pages.getLast();
    return new SecretUsesAnswer(pages.stream().flatMap(page -> page.uses().stream()).toList(), last.next(), last.err(),
        pages.stream().flatMap(page -> page.gaps().stream()).distinct().toList(), last.login(), last.copies(),
        pages.stream().mapToLong(SecretUsesAnswer::settingMatches).sum(), last.openIncidents(),
        pages.stream().flatMap(page -> page.notes().stream()).distinct().toList(), last.progress());
  }

  /** The response bodies of all pages of a report. */
  String usesText(String body) throws Exception {
    return usesPages(body).stream().map(Response::body).collect(Collectors.joining("\n"));
  }

  private List<Response> usesPages(String body) throws Exception {
    List<Response> pages = new ArrayList<>(List.of(ok(Routes.AUDIT_USES, body)));
    String start = body.equals("{}") ? "{" : body.substring(0, body.lastIndexOf('}')) + ",";
    String after = decodeUses(pages.getLast()).next();
    while (!after.isEmpty()) {
      pages.add(ok(Routes.AUDIT_USES, start + "'after':'" + escape(after) + "'}"));
      after = decodeUses(pages.getLast()).next();
    }
    return pages;
  }

  private static SecretUsesAnswer decodeUses(Response page) throws Exception {
    return Codecs.of(SecretUsesAnswer.class).decode(page.bytes());
  }

  /** A cursor can contain control characters and any character of a path. */
  private static String escape(String cursor) {
    return cursor.chars().mapToObj("\\u%04x"::formatted).collect(Collectors.joining());
  }

  /** Returns the position of the write. */
  String put(String path, String values) throws Exception {
    return ok("/v1/store/secrets", "{'path':'" + path + "','values':" + values + "}").header("X-Spike-Position");
  }

  void tenant(String action, String name) throws Exception {
    ok("/v1/tenants?action=" + action, "{'name':'" + name + "'}");
  }

  void allowRead(String policy, String id, String path) throws Exception {
    ok("/v1/acl/policy", "{'name':'" + policy + "','spiffeidPattern':'^" + id + "$','pathPattern':'^" + path
        + "$','permissions':['read']}");
  }

  /** Returns once the read is in the log. */
  void read(String path) throws Exception {
    ok("/v1/store/secrets?action=get", "{'path':'" + path + "'}");
    TestCluster.await("the read is in the log", () -> cluster.node(0).journalBacklog().bytes() == 0);
  }
}
