package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.wire.RawJson;
import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.util.Objects;

/** Requests to the Vault API for tests. */
final class VaultCalls {

  private VaultCalls() {}

  /** Sends a request below {@code /v1/} and asserts its status. */
  static Response call(RawHttps client, int status, String method, String path, String body, String... headers)
      throws IOException {
    Response response = client.text(method, "/v1/" + path, body, headers);
    assertThat(response.status()).as("%s %s %s: %s", method, path, body, response.body()).isEqualTo(status);
    return response;
  }

  /** The member of the response that {@code names} lead to, as text. */
  static String text(Response response, String... names) throws Exception {
    RawJson value = RawJson.parse(response.body().getBytes(UTF_8));
    for (String name : names) {
      value = Objects.requireNonNull(value.members().get(name), name);
    }
    return value.text();
  }

  /** The header that sends the token of a login or creation. */
  static String tokenHeader(Response auth) throws Exception {
    return "X-Vault-Token: " + text(auth, "auth", "client_token");
  }
}
