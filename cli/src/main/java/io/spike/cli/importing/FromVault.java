package io.spike.cli.importing;

import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Format;
import io.spike.cli.PlainCalls;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** The half of {@code spike operator import} that asks a Vault; token, namespace and authority come from the variables of its clients. */
final class FromVault {

  static final Flag URL = Flag.value("URL", "a Vault or OpenBao, with VAULT_TOKEN, VAULT_NAMESPACE, VAULT_CACERT",
      "--from-vault");
  static final Flag MOUNT = Flag.value("PATH", "a key-value mount there; may be repeated (default: all)", "--mount")
      .repeatable();
  static final Flag TENANT = Flag
      .value("NAME", "the tenant that it goes to, '' for none (default: as the namespace is called)",
          "--to-tenant")
      .orEmpty();

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private FromVault() {}

  /** Checks what was given; the call does the import and prints the report. */
  static ClusterVerb.Call prepare(Parsed parsed, Console console, boolean dryRun) throws CommandException {
    URI from = address(parsed.value("--from-vault", ""));
    String token = console.variable("VAULT_TOKEN");
    if (token.isEmpty()) {
      throw CommandException.usage("VAULT_TOKEN must hold a token of the Vault that is asked.");
    }
    String namespace = console.variable("VAULT_NAMESPACE").replaceAll("^/+|/+$", "");
    String tenant = parsed.value("--to-tenant", namespace);
    if (!tenant.isEmpty() && !tenant.matches("[a-z0-9][a-z0-9-]{0,62}")) {
      throw CommandException.usage("'" + tenant + "' cannot be a tenant's name: say where it goes with --to-tenant.");
    }
    HttpClient client = client(console.variable("VAULT_CACERT"));
    List<String> mounts = parsed.values("--mount");
    Format format = Format.of(parsed);
    ImportReport report = new ImportReport(dryRun);
    return here -> {
      try (PlainCalls ours = PlainCalls.open(console, parsed)) {
        VaultApi source = new VaultApi(client, from, headers("X-Vault-Token", token, namespace));
        VaultApi destination = new VaultApi(ours.client(), ours.address(), headers("X-Vault-Request", "true", tenant));
        new VaultImporter(source, destination, here, tenant, dryRun, report, console).run(mounts);
      } catch (IOException e) {
        throw new CommandException(ExitCode.UNAVAILABLE, "The import stopped: " + e.getMessage() + ".");
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new CommandException(ExitCode.UNAVAILABLE, "The import was interrupted.");
      } finally {
        report.print(console.out(), format);
      }
      return report.isWhole() ? ExitCode.OK : ExitCode.CONFLICT;
    };
  }

  private static Map<String, String> headers(String name, String value, String namespace) {
    Map<String, String> headers = new HashMap<>(Map.of(name, value));
    if (!namespace.isEmpty()) {
      headers.put("X-Vault-Namespace", namespace);
    }
    return headers;
  }

  /** A token goes over TLS, or nowhere but to this machine. */
  private static URI address(String text) throws CommandException {
    try {
      URI address = URI.create(text);
      boolean secure = "https".equals(address.getScheme()) || "http".equals(address.getScheme())
          && InetAddress.getByName(address.getHost()).isLoopbackAddress();
      if (secure && address.getHost() != null) {
        return address;
      }
    } catch (IllegalArgumentException | IOException _) {
      // Told below.
    }
    throw CommandException.usage("--from-vault must be an https URL, or http on this machine.");
  }

  private static HttpClient client(String authority) throws CommandException {
    HttpClient.Builder client = HttpClient.newBuilder().connectTimeout(PATIENCE);
    return authority.isEmpty() ? client.build() : client.sslContext(trusting(Path.of(authority))).build();
  }

  private static SSLContext trusting(Path file) throws CommandException {
    try (InputStream in = Files.newInputStream(file)) {
      KeyStore known = KeyStore.getInstance(KeyStore.getDefaultType());
      known.load(null, null);
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        known.setCertificateEntry("ca-" + known.size(), each);
      }
      TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      trust.init(known);
      SSLContext tls = SSLContext.getInstance("TLS");
      tls.init(null, trust.getTrustManagers(), null);
      return tls;
    } catch (IOException | GeneralSecurityException e) {
      throw CommandException.usage("VAULT_CACERT cannot be read: " + e.getMessage() + ".");
    }
  }
}
