package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.spike.api.Issuer;
import io.spike.api.Routes;
import io.spike.api.endpoint.AuthEndpoints;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What particular providers need: a client secret, and GitLab's groups. */
@ExtendWith(SharedCluster.class)
class ProviderOptionsIT {

  private static final String MESSAGE = "X-Spike-Message";

  @Test
  void clientSecretCannotBeReadGuessedOrRedirected(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "client-secret");
    HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    String url = "http://127.0.0.1:" + provider.getAddress().getPort();
    provider.createContext("/", exchange -> {
      try (exchange) {
        exchange.sendResponseHeaders(200, 0);
        exchange.getResponseBody().write((exchange.getRequestURI().getPath().equals("/keys")
            ? people.issuer.jwks()
            : "{\"issuer\":\"" + url + "\",\"jwks_uri\":\"" + url + "/keys\"}").getBytes(UTF_8));
      }
    });
    provider.start();
    String name = "{'tenant':'client-secret','name':'sso','mixUpDefense':true}";
    String literal = "{'issuer':{'name':'sso','tenant':'client-secret','issuer':'" + url + "','discoveryUrl':'" + url
        + "/','audiences':['c'],'clientId':'c','clientSecret':'s3cret'}}";
    String kept = literal.replace("s3cret", Issuer.STORED_SECRET);
    try {
      String created = people.admin.ok(Routes.ISSUERS, literal).body();
      assertThat(people.pilot.ok(Routes.ISSUERS, kept).body()).isEqualTo(created);
      assertThat(List.of(created, people.admin.ok(AuthEndpoints.GET_ISSUER.target(), name).body(),
          people.pilot.ok(AuthEndpoints.LIST_ISSUERS.target(), "{}").body(),
          people.pilot.ok(AuthEndpoints.CHECK_ISSUER.target(), kept).body(),
          people.admin.ok(AuthEndpoints.LOGIN_OPTIONS.target(), name).body()))
          .noneMatch(body -> body.contains("s3cret"));
      assertThat(people.pilot.post(AuthEndpoints.CHECK_ISSUER.target(), literal).header(MESSAGE))
          .contains("only a superuser");
      for (String changed : List.of(kept.replace("/',", "/other',"),
          kept.replace("}}", ",'clientSecretPublic':true}}"))) {
        assertThat(people.admin.post(Routes.ISSUERS, changed).header(MESSAGE)).contains("give the secret again");
      }
    } finally {
      provider.stop(0);
      // Another provider in the shared cluster would restrict other tests' logins.
      people.admin.post(AuthEndpoints.DELETE_ISSUER.target(), name);
    }
  }

  @Test
  void gitLabGroupAdmitsPeopleButNotTheirJobs(TestCluster cluster) throws Exception {
    PeopleFixture people = new PeopleFixture(cluster, "gitlab-people");
    // With static keys, nothing is fetched from the issuer.
    people.admin.ok(Routes.ISSUERS, people.issuer.definition("", people.name,
        "{'name':'default','spiffeId':'/gitlab-people/{sub}','boundClaims':{'groups_direct':['acme','acme/*']}}")
        .replace(TestIssuer.ISSUER, "https://gitlab.com"));
    var claims = TestIssuer.claims("42").issuer("https://gitlab.com").claim("groups_direct", List.of("acme/pay"));
    assertThat(people.tryLogIn(people.issuer.sign(claims)).status()).isEqualTo(200);
    assertThat(people.tryLogIn(new TestIssuer().sign(claims)).header(MESSAGE)).contains("static keys",
        "--discovery-url");
    assertThat(people.tryLogIn(people.issuer.sign(claims.claim("job_id", "7"))).header(MESSAGE)).contains("CI job");
  }
}
