package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Headers;
import io.spike.api.secret.Validation;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.config.file.ConfigWriter;
import io.spike.cli.connection.ExternalHttp;
import io.spike.cli.connection.RawHttpClient;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.SpikeException;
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
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code spike operator import --from-vault}. The token, namespace and TLS settings come from Vault's environment
 * variables.
 */
final class VaultImportCommand {

  static final String FROM_VAULT = "--from-vault";

  private static final String MOUNT = "--mount";
  private static final String TENANT = "--to-tenant";
  private static final String VERIFY = "--verify";
  private static final String PRUNE = "--prune";
  private static final String CONFIG_OUTPUT = "--config-output";

  private VaultImportCommand() {}

  static Command addTo(Command command) {
    return Confirmation.addTo(IssuerOverrides.addTo(command
        .with(Flag.value("URL",
            "address of a Vault or OpenBao server (env: VAULT_TOKEN, VAULT_NAMESPACE, VAULT_CACERT, "
                + "VAULT_CLIENT_CERT, VAULT_CLIENT_KEY)",
            FROM_VAULT))
        .with(Flag.value("PATH", "Vault KV or transit mount to import; repeatable (default: all)", MOUNT).repeatable())
        .with(Flag
            .value("NAME",
                "destination tenant; '' to import outside tenants/ (default: the name of the Vault namespace)", TENANT)
            .allowingEmpty()))
        .with(Flag.value("FILE",
            "write the issuers, policies and aliases from Vault to this file for 'spike config apply', instead of applying them",
            CONFIG_OUTPUT))
        .with(Flag.toggle("also import the transit keys that were deleted here after an earlier import",
            TransitMounts.RECREATE))
        .with(Flag.toggle("compare values and each role's access with Vault, and change nothing", VERIFY))
        .with(SampleJwt.flag())
        .with(Flag.toggle(
            "also change and remove what an import from this Vault wrote, and Vault has since changed or removed",
            PRUNE))
        .with(Flag.value("TENANT", "with --prune, also destroy values; 'system' if there is no destination tenant",
            PrunePlan.CONFIRM_DESTROY)));
  }

  static void rejectMisplacedFlags(ParsedArguments parsed) throws CommandException {
    parsed.rejectDependentsWithout(FROM_VAULT, MOUNT, TENANT, VERIFY, PRUNE, CONFIG_OUTPUT, IssuerOverrides.ISSUER,
        IssuerOverrides.KEYS, IssuerOverrides.AUDIENCE, IssuerOverrides.ALLOW_MISSING_ISS, TransitMounts.RECREATE);
    parsed.rejectDependentsWithout(PRUNE, PrunePlan.CONFIRM_DESTROY, "--yes");
    parsed.rejectDependentsWithout(VERIFY, SampleJwt.FLAG);
    parsed.rejectTogether(VERIFY, PRUNE, CONFIG_OUTPUT, TransitMounts.RECREATE);
    parsed.rejectTogether(PRUNE, CONFIG_OUTPUT);
  }

  /** Validates the flags. The returned call runs the import and prints the report. */
  static ClusterVerb.Call prepare(ParsedArguments parsed, Console console, boolean dryRun) throws CommandException {
    URI from = address(parsed.value(FROM_VAULT, ""));
    String token = console.variable("VAULT_TOKEN");
    if (token.isEmpty()) {
      throw CommandException.usage("VAULT_TOKEN is not set; set it to a token for the source Vault.");
    }
    String namespace = console.variable("VAULT_NAMESPACE").replaceAll("^/+|/+$", "");
    String tenant = parsed.value(TENANT, namespace);
    if (!tenant.isEmpty() && !Validation.isTenantName(tenant)) {
      throw CommandException
          .usage("'" + tenant + "' is not a valid tenant name (1 to 63 lowercase letters, digits and hyphens, "
              + "starting with a letter or digit); choose the destination with --to-tenant.");
    }
    HttpClient client = client(console, from, GlobalOptions.of(parsed, console).timeout());
    boolean verifies = parsed.has(VERIFY);
    String file = parsed.value(CONFIG_OUTPUT, "");
    if (file.equals("-"))
      throw CommandException.usage(CONFIG_OUTPUT + " needs a file, because the report goes to standard output.");
    VaultImporter.Options options = new VaultImporter.Options(parsed.values(MOUNT),
        IssuerOverrides.read(parsed, console),
        !dryRun && !verifies && file.isEmpty(), parsed.has(TransitMounts.RECREATE));
    Pruning.Approval approval = parsed.has(PRUNE)
        ? approval(parsed, console.withOutputOnStderr(), tenant.isEmpty() ? "system" : tenant, dryRun)
        : null;
    List<SampleJwt> samples = SampleJwt.read(parsed, console);
    Format format = Format.of(parsed);
    ImportReport report = new ImportReport(dryRun);
    VerifyReport differences = new VerifyReport(report);
    return target -> {
      UndoAdvice undo = new UndoAdvice(UndoAdvice.catchUp(target), parsed, console);
      try (RawHttpClient targetHttp = RawHttpClient.open(console, parsed)) {
        VaultTransport transport = new VaultTransport(client, from, headers("X-Vault-Token", token, namespace),
            VaultTransport.FIRST_BACKOFF);
        VaultImporter importer = new VaultImporter(
            new VaultApi(transport, new VaultToken(transport, InstantSource.system())),
            ImportTarget.open(target, vaultApi(targetHttp, tenant), tenant, dryRun || verifies), options, report,
            console);
        if (verifies)
          importer.verify(samples, differences);
        else
          importer.runImport(approval);
        if (!file.isEmpty())
          writeConfiguration(importer.configuration(), file, console, report);
      } catch (IOException e) {
        throw new CommandException(ExitCode.UNAVAILABLE, "The import stopped: " + e.getMessage() + ".");
      } catch (SpikeException e) {
        // An import is safe to repeat, and takes no request ID.
        throw CallErrors.of(e, /* write= */ false);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new CommandException(ExitCode.UNAVAILABLE, "The import was interrupted.");
      } finally {
        if (verifies)
          differences.print(console.out(), format);
        else
          report.print(console.out(), format);
        if (!verifies && report.mayHaveChangedSecrets()) {
          UndoAdvice.catchUp(target);
          undo.print(List.of(tenant.isEmpty() ? "" : "tenants/" + tenant + "/"));
        }
      }
      return differences.isEqual() ? ExitCode.OK : ExitCode.CONFLICT;
    };
  }

  private static Pruning.Approval approval(ParsedArguments parsed, Console console, String tenant, boolean dryRun)
      throws CommandException {
    PrunePlan.requireTenantName(parsed, tenant);
    if (dryRun)
      return (_, _) -> Optional.of(parsed.has(PrunePlan.CONFIRM_DESTROY) ? Pruning.Kind.PERMANENT : Pruning.Kind.DATA);
    return (changes, hasPermanent) -> {
      changes.print(console.out());
      if (!Confirmation.confirm(parsed, console, "Import into tenant " + tenant + " with these changes?"))
        return Optional.empty();
      return Optional.of(hasPermanent && PrunePlan.confirmPermanent(parsed, console, tenant)
          ? Pruning.Kind.PERMANENT
          : Pruning.Kind.DATA);
    };
  }

  private static void writeConfiguration(ConfigWrites writes, String file, Console console, ImportReport report)
      throws CommandException {
    String text = file.endsWith(".json") ? ConfigWriter.json(writes.desired()) : ConfigWriter.yaml(writes.desired());
    OutputTarget.writeExport(file, console, text.getBytes(UTF_8));
    if (!writes.pending().isEmpty())
      report.addStep("roles, policies and aliases",
          "they are only in the file; review it, and run 'spike config apply -f " + file + "'");
  }

  private static VaultApi vaultApi(RawHttpClient http, String tenant) {
    Map<String, String> headers = http.token().isEmpty()
        ? headers("X-Vault-Request", "true", tenant)
        : headers("X-Vault-Token", http.token(), tenant);
    headers.put(Headers.KV_VERSION, "2");
    return new VaultApi(new VaultTransport(http.client(), http.address(), headers, VaultTransport.FIRST_BACKOFF));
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

  private static HttpClient client(Console console, URI address, Duration timeout) throws CommandException {
    Path ca = file(console, "VAULT_CACERT");
    Path chain = file(console, "VAULT_CLIENT_CERT");
    Path key = file(console, "VAULT_CLIENT_KEY");
    if ((chain == null) != (key == null)) {
      throw CommandException.usage("set both VAULT_CLIENT_CERT and VAULT_CLIENT_KEY, or neither.");
    }
    HttpClient.Builder client = ExternalHttp.clientFor(address, console).connectTimeout(timeout);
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
