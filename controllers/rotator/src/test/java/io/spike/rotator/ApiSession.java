package io.spike.rotator;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Routes;
import io.spike.api.wire.RawJson;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Optional;

/**
 * Calls both APIs over HTTP. In request bodies, single quotes stand for double quotes.
 *
 * @param token empty to use the client's certificate, if it has one
 */
record ApiSession(HttpClient http, String address, String namespace, String token) {

  ApiSession withToken(String other) {
    return new ApiSession(http, address, namespace, other);
  }

  /** Empty if the request is refused. An outage fails the test, because it would look like a revocation. */
  Optional<RawJson> send(String method, String target, String body) throws IOException, InterruptedException {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address + target))
        .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
        .header("Content-Type", "application/json");
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    if (!target.matches("/v1/(store|acl|cipher|tenants)/.*")) {
      request.header("X-Vault-Namespace", namespace);
    }
    HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    // As in Go SPIKE, another tenant's ciphertext gives 500.
    if (!target.equals(Routes.CIPHER_DECRYPT) || response.statusCode() != 500) {
      assertThat(response.statusCode()).as("%s %s", method, target).isLessThan(429);
    }
    boolean isJson = response.body().length > 0 && response.body()[0] == '{';
    return response.statusCode() >= 300
        ? Optional.empty()
        : Optional.of(RawJson.of(isJson ? response.body() : "{}".getBytes(StandardCharsets.UTF_8)));
  }

  Optional<RawJson> post(String target, String body) throws IOException, InterruptedException {
    return send("POST", target, body);
  }

  RawJson require(String target, String body) throws IOException, InterruptedException {
    return post(target, body).orElseThrow(() -> new AssertionError(target + " was refused: " + body));
  }

  Optional<ApiSession> logIn(String tenant, String issuer, String role, String jwt)
      throws IOException, InterruptedException {
    return withToken("")
        .post(Routes.LOGIN, "{'tenant':'%s','issuer':'%s','role':'%s','jwt':'%s'}".formatted(tenant, issuer, role, jwt))
        .map(answer -> withToken(field(answer, "token").text()));
  }

  /** Through a Vault route that responds with a token. */
  Optional<ApiSession> obtainToken(String target, String body) throws IOException, InterruptedException {
    return post(target, body).map(answer -> withToken(field(answer, "auth", "client_token").text()));
  }

  static RawJson field(RawJson object, String... names) {
    RawJson value = object;
    for (String name : names) {
      value = Objects.requireNonNull(value.members().get(name), name);
    }
    return value;
  }

  @Override
  public String toString() {
    return "a session with " + (token.isEmpty() ? "a certificate" : "a token");
  }
}
