package io.spike.dev;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.cli.context.DevFile;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.WorkloadSvidSource;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Builds the environment variables with which Vault clients reach a development cluster, including a new token that is
 * valid for a day.
 */
final class VaultLogin {

  /** Generous, because a busy machine is slow and clients need the token. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private VaultLogin() {}

  /**
   * Prints the reason to {@code err} if login fails.
   *
   * @param socket the Workload API socket of the identity to log in as
   */
  static Map<String, String> variables(DevFile cluster, String socket, PrintWriter err) {
    Map<String, String> variables = new TreeMap<>(
        Map.of("VAULT_ADDR", cluster.vault(), "VAULT_CACERT", cluster.bundle().toString()));
    try {
      variables.put("VAULT_TOKEN", token(cluster, socket));
    } catch (ConnectException _) {
      err.println("cannot obtain a VAULT_TOKEN: nexus-1 is not running; run 'spike dev start nexus-1'");
    } catch (IOException | BadMessageException e) {
      err.println("cannot obtain a VAULT_TOKEN: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return variables;
  }

  static String token(DevFile cluster, String socket)
      throws IOException, BadMessageException, InterruptedException {
    Roles roles = Roles.from(Environment.trustRoots(cluster.trustRoot()));
    try (SvidSource identity = WorkloadSvidSource.open(socket, TIMEOUT, _ -> true);
        HttpClient client = HttpClient.newBuilder().sslContext(Tls.client(identity, roles::isNexus))
            .sslParameters(Tls.parameters()).connectTimeout(TIMEOUT).build()) {
      HttpResponse<byte[]> response = client.send(
          HttpRequest.newBuilder(URI.create(cluster.addresses().getFirst() + "/v1/auth/cert/login")).timeout(TIMEOUT)
              .POST(BodyPublishers.noBody()).build(),
          BodyHandlers.ofByteArray());
      if (response.statusCode() != 200) {
        throw new IOException("login failed with HTTP status " + response.statusCode());
      }
      RawJson auth = Objects.requireNonNull(RawJson.parse(response.body()).members().get("auth"));
      return Objects.requireNonNull(auth.members().get("client_token")).text();
    }
  }
}
