package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.testkit.JwtSigner;

/** An identity provider, with the requests that trust it and log in through it. */
public final class TestIssuer extends JwtSigner {

  /** The request that trusts this issuer's key; {@code roles} are JSON objects, separated by commas. */
  String definition(String tenant, String name, String roles) {
    return definition(tenant, name, "\"keys\":\"" + jwks().replace("\"", "\\\"") + "\"", roles);
  }

  /** Likewise, with other JSON fields in place of the static key. */
  static String definition(String tenant, String name, String fields, String roles) {
    return """
        {"issuer":{"name":"%s","tenant":"%s","issuer":"%s","audiences":["%s"],%s,"roles":[%s]}}"""
        .formatted(name, tenant, ISSUER, AUDIENCE, fields, roles);
  }

  static RawHttps.Response login(RawHttps client, String tenant, String issuer, String role, String jwt)
      throws Exception {
    return client.post(Routes.LOGIN, """
        {"tenant":"%s","issuer":"%s","role":"%s","jwt":"%s"}""".formatted(tenant, issuer, role, jwt));
  }

  /** Logs in through the native API. */
  static String token(RawHttps client, String tenant, String issuer, String role, String jwt) throws Exception {
    RawHttps.Response response = login(client, tenant, issuer, role, jwt);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
    return VaultCalls.text(response, "token");
  }
}
