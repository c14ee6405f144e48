package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;

/**
 * Gets tokens through the Vault API from an issuer named {@code approle}.
 *
 * @param namespace a tenant's name and a slash; empty for the system tenant
 */
record VaultTokens(RealNexus nexus, String namespace) {

  String logIn(String role) {
    String path = "auth/approle/role/" + role;
    return post("auth/approle/login", "{'role_id':'%s','secret_id':'%s'}".formatted(
        VaultMove.json(nexus.sendVault("GET", namespace + path + "/role-id", "", "").body(), "data", "role_id").text(),
        post(path + "/secret-id", "", "", "data", "secret_id")), "", "auth", "client_token");
  }

  String create(String parent, String body) {
    return post("auth/token/create", body, parent, "auth", "client_token");
  }

  /** Returns a field of the response, which must be a success. */
  String post(String path, String body, String token, String... field) {
    HttpResponse<String> response = nexus.sendVault("POST", namespace + path, body, token);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return VaultMove.json(response.body(), field).text();
  }
}
