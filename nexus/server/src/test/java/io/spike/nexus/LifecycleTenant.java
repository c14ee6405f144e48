package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.wire.TenantCodecs;
import io.spike.nexus.RawHttps.Response;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Requests to the tenant of {@link RecordLifecycleIT}, in its own cluster or a copy. Bodies use single quotes.
 *
 * @param kept what clients would keep, such as tokens and ciphertexts, by name
 */
record LifecycleTenant(TestCluster cluster, TestIssuer provider, Instant start, Map<String, String> kept) {

  static final String NAME = "life";
  static final String PILOT = AuditCaller.SCOPED + NAME;
  /** The token of the person who creates the records, and later leaves. */
  static final String CREATOR = "creator";

  LifecycleTenant at(TestCluster other) {
    return new LifecycleTenant(other, provider, start, kept);
  }

  AuditCaller superuser() {
    return new AuditCaller(cluster, TestCluster.SUPERUSER);
  }

  AuditCaller pilot() {
    return new AuditCaller(cluster, PILOT);
  }

  AuditCaller holderOf(String token) throws Exception {
    return new AuditCaller(cluster, cluster.tokenClient(0, get(token)));
  }

  String get(String name) {
    return Objects.requireNonNull(kept.get(name), name);
  }

  void keep(String name, Response response, String... field) throws Exception {
    assertThat(response.status()).as(response.body() + response.header("X-Spike-Message")).isEqualTo(200);
    kept.put(name, VaultCalls.text(response, field));
  }

  /** @param request such as {@code GET secret/data/db} */
  Response vault(AuditCaller caller, String request, String body) throws Exception {
    String[] parts = request.split(" ", 2);
    return caller.client().text(parts[0], "/v1/" + parts[1], body.replace('\'', '"'), "X-Vault-Namespace: " + NAME);
  }

  /** As the creator. */
  Response write(String path, String body) throws Exception {
    Response response = vault(holderOf(CREATOR), "POST " + path, body);
    assertThat(response.status()).as("%s: %s", path, response.body()).isIn(200, 204);
    return response;
  }

  boolean shows(String request, String text) throws Exception {
    return vault(pilot(), request, "").body().contains(text);
  }

  /** With a JWT from {@code second} seconds after the start. */
  Response logIn(String role, String account, String address, int second, String... groups) throws Exception {
    return logInAt("sso", role, account, address, second, groups);
  }

  Response logInAt(String issuer, String role, String account, String address, int second, String... groups)
      throws Exception {
    return TestIssuer.login(cluster.tokenClient(0, ""), NAME, issuer, role, provider.sign(TestIssuer.claims(account)
        .claim("email", address).claim("groups", List.of(groups)).issueTime(Date.from(start.plusSeconds(second)))));
  }

  Response block(String address) throws Exception {
    return pilot().post(Routes.ISSUERS + "?action=block",
        "{'tenant':'life','issuer':'sso','subject':'" + address + "'}");
  }

  Map<String, Long> usage() throws Exception {
    return superuser().call(Routes.TENANTS + "?action=get", "{'name':'life'}", TenantCodecs.ANSWER).tenants().getFirst()
        .use();
  }
}
