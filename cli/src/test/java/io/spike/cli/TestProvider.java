package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** An OpenID Connect provider on loopback whose authorization code is the ID token itself. */
final class TestProvider implements AutoCloseable {
  static final String AUDIENCE = "vault";

  private final KeyPair key;
  private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

  TestProvider() throws Exception {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(2048);
    key = generator.generateKeyPair();
    server.createContext("/", exchange -> {
      byte[] body = (switch (exchange.getRequestURI().getPath()) {
        case "/keys" -> TestJwts.keySet(key);
        case "/token" -> "{'access_token':'unused','token_type':'Bearer','id_token':'"
            + parameter(new String(exchange.getRequestBody().readAllBytes(), UTF_8), "code") + "'}";
        default ->
          ("{'issuer':'URL','jwks_uri':'URL/keys','authorization_endpoint':'URL/authorize','token_endpoint':'URL/token',"
              + "'response_types_supported':['code'],'subject_types_supported':['public'],'id_token_signing_alg_values_supported':['RS256']}")
              .replace("URL", url());
      }).replace('\'', '"').getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
      exchange.close();
    });
    server.start();
  }

  private static String parameter(String query, String name) {
    return query.replaceFirst("^(?:.*[?&])?" + name + "=([^&]*).*", "$1");
  }

  String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** For a JWT method in Vault. */
  String staticConfig() {
    return "{'bound_issuer':'" + url() + "','jwt_validation_pubkeys':["
        + VaultMove.quote(VaultMove.pem("PUBLIC KEY", key.getPublic().getEncoded())) + "]}";
  }

  String jwt(String subject, Map<String, Object> more) {
    Map<String, Object> claims = new HashMap<>(Map.of("iss", url(), "aud", AUDIENCE, "sub", subject));
    claims.putAll(more);
    try {
      return TestJwts.sign(key, claims);
    } catch (JOSEException e) {
      throw new AssertionError(e);
    }
  }

  /** Sends the requests of {@code vault login -method=oidc}, for the default role. */
  Optional<VaultMove.Session> logIn(VaultMove.Session side, String subject, String... groups) {
    VaultMove.Session anonymous = side.withToken("");
    String clientNonce = UUID.randomUUID().toString();
    HttpResponse<String> start = anonymous.send("POST", "auth/oidc/oidc/auth_url",
        "{'redirect_uri':'http://localhost:8250/oidc/callback','client_nonce':'" + clientNonce + "'}");
    if (start.statusCode() != 200)
      return Optional.empty();
    String url = VaultMove.json(start.body(), "data", "auth_url").text();
    return side.afterLogin(anonymous.send("GET",
        "auth/oidc/oidc/callback?client_nonce=" + clientNonce + "&state=" + parameter(url, "state") + "&code="
            + jwt(subject, Map.of("nonce", parameter(url, "nonce"), "groups", List.of(groups))),
        ""));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
