package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.process.ExternalServer;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike login} against npm's oidc-provider and a real cluster. */
@Tag("clients")
@ExtendWith(SharedCluster.class)
class OidcLoginIT {

  private static final int DENIED = 3;

  @Test
  @Timeout(180)
  void browserLoginDeviceLoginAndLogoutWork(ProcessCluster cluster, @TempDir Path home) throws Exception {
    Map<String, String> admin = cluster.environment();
    String address = Objects.requireNonNull(admin.get("VAULT_ADDR"));
    String bundle = Objects.requireNonNull(admin.get("VAULT_CACERT"));
    Map<String, String> user = Map.of("SPIKE_CONFIG", home.resolve("config.json").toString(), "SPIKE_CONTEXT", "work");
    int port = new HeldPorts().next();
    try (ExternalServer _ = OidcFixture.startProvider(home, port)) {
      Spike
          .run(admin, "auth", "issuer", "create", "sso", "--issuer", "http://127.0.0.1:" + port, "--client-id", "spike",
              "--spiffe-id", "/sso/{sub}")
          .orFail();
      Spike.run(admin, "policy", "create", "--name", "sso-ann", "--spiffeid-pattern", "^spiffe://spike\\.ist/sso/ann$",
          "--path-pattern", "^sso/.*$", "--permissions", "read,write").orFail();

      assertThat(
          login(user, "ann", "login", "--addr", address, "--ca-bundle", bundle,
              "--issuer", "sso", "--no-browser", "--callback-port", "0"))
          .contains("as spiffe://spike.ist/sso/ann");
      Spike.run(user, "secret", "put", "sso/db", "owner=ann").orFail();

      Map<String, String> pipeline = new HashMap<>(Map.of("SPIKE_ADDR", address, "SPIKE_CA_BUNDLE",
          bundle));
      pipeline.put("SPIKE_TOKEN", login(user, "ann", "login", "--device", "--token-only").strip());
      assertThat(
          Spike.run(pipeline, "run", "sso/db", "--", "sh", "-c", "echo \"$owner ${SPIKE_TOKEN-unset}\"").orFail().out())
          .isEqualTo("ann unset\n");
      Spike.run(pipeline, "logout").orFail();
      Spike.Result revoked = Spike.run(pipeline, "whoami");
      assertThat(revoked.status()).isEqualTo(DENIED);
      assertThat(revoked.err()).contains("run 'spike login'");

      assertThat(Spike.run(user, "whoami").orFail().out()).contains("spiffe://spike.ist/sso/ann");
      assertThat(Spike.run(user, "logout").orFail().err()).isEmpty();
      assertThat(home.resolve("config.tokens.json")).doesNotExist();
    }
  }

  private static String login(Map<String, String> environment, String name, String... arguments) throws Exception {
    ProcessBuilder command = Spike.command(arguments);
    command.environment().putAll(environment);
    return OidcFixture.login(command, name);
  }
}
