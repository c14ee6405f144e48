package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.nexus.RawHttps.Response;
import java.util.Base64;

/** One identity's requests to one tenant's transit engine. Bodies use single quotes. */
record TransitCaller(RawHttps client, String tenant) {

  static String pilotId(String tenant) {
    return "spiffe://spike.ist/spike/pilot/scope/tenants/" + tenant;
  }

  static TransitCaller pilot(TestCluster cluster, int node, String tenant) {
    return new TransitCaller(cluster.client(node, pilotId(tenant)), tenant);
  }

  /** @param request such as {@code POST keys/orders} */
  Response call(int status, String request, String body) throws Exception {
    String[] parts = request.split(" ");
    return VaultCalls.call(client, status, parts[0], "transit/" + parts[1], body.replace('\'', '"'),
        "X-Vault-Namespace: " + tenant);
  }

  String encrypt(String key, String plaintext) throws Exception {
    return VaultCalls.text(call(200, "POST encrypt/" + key,
        "{'plaintext':'" + Base64.getEncoder().encodeToString(plaintext.getBytes(UTF_8)) + "'}"), "data", "ciphertext");
  }

  String decrypt(String key, String ciphertext) throws Exception {
    return new String(
        Base64.getDecoder().decode(VaultCalls.text(tryDecrypt(200, key, ciphertext), "data", "plaintext")), UTF_8);
  }

  Response tryDecrypt(int status, String key, String ciphertext) throws Exception {
    return call(status, "POST decrypt/" + key, "{'ciphertext':'" + ciphertext + "'}");
  }

  void rotate(String key) throws Exception {
    call(200, "POST keys/" + key + "/rotate", "");
  }
}
