package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.spike.cli.output.Renderer;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;

/** A node of its own, because every system issuer takes part in resolving a name, and a provider that signs any claims. */
final class AccessFixture implements AutoCloseable {

  final RealNexus nexus;
  private final HttpClient http;
  private final ECKey key = new ECKeyGenerator(Curve.P_256).keyID("key").generate();

  AccessFixture(Path data) throws Exception {
    nexus = new RealNexus(data);
    http = nexus.httpClient();
  }

  /** A configuration object for an issuer with these further fields. */
  String issuer(String fields) {
    return "{kind: Issuer, issuer: 'https://provider.test', audiences: [spike], keys: '" + new JWKSet(key) + "', "
        + fields + "}";
  }

  /** For the people of one domain, with groups and an ID that is built from this template segment. */
  String peopleIssuer(String name, String segment, String moreRoles) {
    return issuer("name: " + name + ", subjectClaim: email, boundClaims: {email: ['*@" + name
        + ".test']}, roles: [{name: default, groupsClaim: groups,"
        + " spiffeId: '/" + name + "/" + segment + "'}" + moreRoles + "]");
  }

  Shell.Result config(String command, String... objects) {
    Shell shell = nexus.shell();
    shell.input = String.join("\n---\n", objects).getBytes(UTF_8);
    return shell.run("config " + command + " -f -");
  }

  void apply(String... objects) {
    expect(0, config("apply --yes", objects));
  }

  /** Runs a superuser's command, and returns all its output. */
  String run(int exitCode, String command) {
    return expect(exitCode, nexus.shell().run(command));
  }

  String runAsPilot(String scope, int exitCode, String command) {
    return expect(exitCode, nexus.shell("spike/pilot/scope/tenants/" + scope).run(command));
  }

  static String expect(int exitCode, Shell.Result result) {
    assertThat(result.exitCode()).as("%s", result).isEqualTo(exitCode);
    return result.out() + result.err();
  }

  void put(String... paths) {
    for (String path : paths) {
      expect(0, nexus.shell().run("secret", "put", path, "password=value"));
    }
  }

  /** Returns the token of a person at the issuer that is named after the address's domain. */
  String logIn(String address, String... groups) throws Exception {
    return logIn("", address.replaceAll(".*@|\\.test", ""), "default",
        Map.of("sub", "account-" + address.hashCode(), "email", address, "groups", List.of(groups)));
  }

  String logIn(String tenant, String issuer, String role, Map<String, ?> claims) throws Exception {
    HttpResponse<String> response = tryLogIn(tenant, issuer, role, claims);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return field(response, "client_token");
  }

  static String field(HttpResponse<String> response, String name) {
    return response.body().replaceFirst("(?s).*\"" + name + "\":\"([^\"]+)\".*", "$1");
  }

  HttpResponse<String> tryLogIn(String tenant, String issuer, String role, Map<String, ?> claims) throws Exception {
    JWTClaimsSet.Builder all = new JWTClaimsSet.Builder().issuer("https://provider.test").audience("spike")
        .issueTime(Date.from(Instant.now())).expirationTime(Date.from(Instant.now().plusSeconds(600)));
    claims.forEach(all::claim);
    SignedJWT jwt = new SignedJWT(new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("key").build(), all.build());
    jwt.sign(new ECDSASigner(key));
    return send("", tenant, "POST auth/" + issuer + "/login", Map.of("role", role, "jwt", jwt.serialize()));
  }

  /** Sends a request such as {@code GET secret/data/db} with a token. */
  HttpResponse<String> send(String token, String tenant, String request, Map<String, ?> body) {
    String[] words = request.split(" ", 2);
    HttpRequest.Builder builder = HttpRequest.newBuilder(nexus.tokenListener().resolve("/v1/" + words[1]))
        .header("X-Vault-Namespace", tenant)
        .method(words[0], HttpRequest.BodyPublishers.ofByteArray(body.isEmpty() ? new byte[0] : Renderer.json(body)));
    if (!token.isEmpty())
      builder.header("Authorization", "Bearer " + token);
    return http.sendAsync(builder.build(), HttpResponse.BodyHandlers.ofString()).join();
  }

  boolean canRead(String token, String path) {
    int status = send(token, "", "POST store/secrets?action=get", Map.of("path", path)).statusCode();
    assertThat(status).as(path).isIn(200, 401);
    return status == 200;
  }

  @Override
  public void close() {
    http.close();
    nexus.close();
  }
}
