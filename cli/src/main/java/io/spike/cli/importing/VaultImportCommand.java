package io.spike.cli.importing;

import io.spike.api.Validation;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.connection.RawHttpClient;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code spike operator import --from-vault}. The token, namespace and TLS settings come from Vault's environment
 * variables.
 */
final class VaultImportCommand {

  static final Flag URL = Flag.value("URL",
      "address of a Vault or OpenBao server (env: VAULT_TOKEN, VAULT_NAMESPACE, VAULT_CACERT, "
          + "VAULT_CLIENT_CERT, VAULT_CLIENT_KEY)",
      "--from-vault");
  static final Flag MOUNT = Flag.value("PATH", "Vault KV mount to import; repeatable (default: all)", "--mount")
      .repeatable();
  static final Flag TENANT = Flag
      .value("NAME", "destination tenant; '' to import outside tenants/ (default: the name of the Vault namespace)",
          "--to-tenant")
      .allowingEmpty();

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private VaultImportCommand() {}

  /** Validates the flags. The returned call runs the import and prints the report. */
  static ClusterVerb.Call prepare(ParsedArguments parsed, Console console, boolean dryRun) throws CommandException {
    URI from = address(parsed.value("--from-vault", ""));
    String token = console.variable("VAULT_TOKEN");
    if (token.isEmpty()) {
      throw CommandException.usage("VAULT_TOKEN is not set; set it to a token for the source Vault.");
    }
    String namespace = console.variable("VAULT_NAMESPACE").replaceAll("^/+|/+$", "");
    String tenant = parsed.value("--to-tenant", namespace);
    if (!tenant.isEmpty() && !Validation.isTenantName(tenant)) {
      throw CommandException
          .usage("'" + tenant + "' is not a valid tenant name (1 to 63 lowercase letters, digits and hyphens, "
              + "starting with a letter or digit); choose the destination with --to-tenant.");
    }
    HttpClient client = client(console, from);
    List<String> mounts = parsed.values("--mount");
    Format format = Format.of(parsed);
    ImportReport report = new ImportReport(dryRun);
    return target -> {
      try (RawHttpClient targetHttp = RawHttpClient.open(console, parsed)) {
        VaultTransport sourceTransport = new VaultTransport(client, from, headers("X-Vault-Token", token, namespace),
            VaultTransport.FIRST_BACKOFF);
        VaultApi source = new VaultApi(sourceTransport, new VaultToken(sourceTransport, InstantSource.system()));
        VaultApi destination = new VaultApi(new VaultTransport(targetHttp.client(), targetHttp.address(),
            targetHttp.token().isEmpty()
                ? headers("X-Vault-Request", "true", tenant)
                : headers("X-Vault-Token", targetHttp.token(), tenant),
            VaultTransport.FIRST_BACKOFF));
        new VaultImporter(source, destination, target, tenant, dryRun, report, console).run(mounts);
      } catch (IOException e) {
        throw new CommandException(ExitCode.UNAVAILABLE, "The import stopped: " + e.getMessage() + ".");
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new CommandException(ExitCode.UNAVAILABLE, "The import was interrupted.");
      } finally {
        report.print(console.out(), format);
      }
      return report.isFullyImported() ? ExitCode.OK : ExitCode.CONFLICT;
    };
  }

  private static Map<String, String> headers(String name, String value, String namespace) {
    Map<String, String> headers = new HashMap<>(Map.of(name, value));
    if (!namespace.isEmpty()) {
      headers.put("X-Vault-Namespace", namespace);
    }
    return headers;
  }

  /** Requires TLS or a loopback address, to protect the token. */
  private static URI address(String text) throws CommandException {
    try {
      URI address = URI.create(text);
      if (VaultTransport.isSecure(address)) {
        return address;
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw CommandException.usage("--from-vault must be an https URL; http is allowed only for loopback addresses.");
  }

  private static HttpClient client(Console console, URI address) throws CommandException {
    Path ca = file(console, "VAULT_CACERT");
    Path chain = file(console, "VAULT_CLIENT_CERT");
    Path key = file(console, "VAULT_CLIENT_KEY");
    if ((chain == null) != (key == null)) {
      throw CommandException.usage("set both VAULT_CLIENT_CERT and VAULT_CLIENT_KEY, or neither.");
    }
    HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(TIMEOUT);
    if (ca == null && address.getScheme().equals("http")) {
      return client.build();
    }
    try {
      return client.sslContext(ExternalTls.context(ca,
          chain == null || key == null ? null : new ExternalTls.ClientCertificate(chain, key), console.environment()))
          .build();
    } catch (IOException e) {
      throw CommandException
          .usage("check VAULT_CACERT, VAULT_CLIENT_CERT and VAULT_CLIENT_KEY: " + e.getMessage() + ".");
    }
  }

  private static @Nullable Path file(Console console, String variable) {
    return console.variable(variable).isEmpty() ? null : console.directory().resolve(console.variable(variable));
  }
}
