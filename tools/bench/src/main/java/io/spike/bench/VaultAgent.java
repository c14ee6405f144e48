package io.spike.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** {@code vault agent} with templates. Unless {@code interval} differs, all settings that affect them are defaults. */
record VaultAgent(Path program, VaultDevServer server, KvClient store, Path directory, Duration interval)
    implements
      DeliveryProgram {

  /** The default of {@code static_secret_render_interval}. */
  static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(5);

  /** Creates the role, and lets it read the secrets. */
  static VaultAgent prepare(Path program, VaultDevServer server, Path directory, Duration interval)
      throws BenchException, IOException, InterruptedException {
    KvClient store = server.connect();
    store.createKeyAndRole();
    store.call("PUT", "/v1/sys/policies/acl/bench", """
        {"policy": "path \\"secret/data/bench/*\\" { capabilities = [\\"read\\"] }"}""");
    store.call("POST", "/v1/auth/approle/role/bench", "{\"token_policies\":\"bench\"}");
    Files.writeString(directory.resolve("role-id"), "bench");
    Files.writeString(directory.resolve("secret-id"), KvClient.SECRET_ID);
    return new VaultAgent(program, server, store, directory, interval);
  }

  @Override
  public String name() {
    return "Vault Agent";
  }

  @Override
  public ProcessBuilder command(List<SecretFile> files, boolean watch) throws IOException {
    Path config = Files.writeString(directory.resolve("agent.hcl"), configuration(files));
    ProcessBuilder builder = new ProcessBuilder(program.toString(), "agent", "-config=" + config, "-log-level=error");
    if (!watch) {
      builder.command().add("-exit-after-auth");
    }
    VaultProgram.isolateEnvironment(builder.environment());
    builder.environment().put("HOME", directory.toString());
    return builder;
  }

  private String configuration(List<SecretFile> files) {
    StringBuilder text = new StringBuilder("""
        vault {
          address = "%1$s"
          ca_cert = "%2$s"
        }
        auto_auth {
          method "approle" {
            config = {
              role_id_file_path = "%3$s/role-id"
              secret_id_file_path = "%3$s/secret-id"
              remove_secret_id_file_after_reading = false
            }
          }
        }
        """.formatted(server.address(), server.authority(), directory));
    if (!interval.equals(DEFAULT_INTERVAL)) {
      text.append("template_config { static_secret_render_interval = \"" + interval.toSeconds() + "s\" }\n");
    }
    for (SecretFile file : files) {
      // Naming each secret saves the agent the listing of the folder.
      String template = file.lines(
          key -> "{{ with secret \"secret/data/" + file.folder() + key + "\" }}{{ .Data.data." + key + " }}{{ end }}");
      text.append("""
          template {
            destination = "%s"
            contents = <<END
          %sEND
          }
          """.formatted(file.in(directory), template));
    }
    return text.toString();
  }
}
