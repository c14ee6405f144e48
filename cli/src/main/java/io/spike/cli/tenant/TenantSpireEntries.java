package io.spike.cli.tenant;

import io.spike.api.kubernetes.KubernetesNames;
import io.spike.api.secret.Validation;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.connection.ClusterTrustDomain;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Renderer;
import io.spike.identity.SpiffeId;
import java.io.PrintStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The {@code spike tenant spire-entries} command: prints the SPIRE registration entries that give a tenant's Kubernetes
 * service accounts their SPIFFE IDs. Works offline. In those IDs, {@code nexus} is the store's server, {@code keeper} a
 * server that holds a root key shard, and {@code pilot} an administrator.
 */
public final class TenantSpireEntries implements Verb {

  private static final String SHARED = "--shared";
  private static final String FOLDER = "--part";
  private static final String NAMESPACE = "--namespace";
  private static final String PARENT_ID = "--parent";
  private static final String FORMAT = "--as";
  private static final String COMMANDS = "commands";
  private static final String YAML = "yaml";
  private static final Pattern FOLDER_PATTERN = Pattern.compile("[A-Za-z0-9._-]+(/[A-Za-z0-9._-]+)*");

  /** One identity: the path of its SPIFFE ID, and the Kubernetes service account that has it. */
  private record RegistrationEntry(String spiffeIdPath, String serviceAccount) {}

  @Override
  public Command command() {
    return Command.named("spire-entries", "<name>", "Print the SPIRE registration entries for a tenant's identities.",
        "By default, prints entries for a cluster dedicated to the tenant, with SPIFFE IDs under /tenant/<name>. With",
        "--shared, prints entries for its administrator, auditor and workloads in a shared cluster. Works offline.")
        .with(Flag.toggle("print entries for a shared deployment", SHARED))
        .with(Flag.value("PATH",
            "with --shared: print entries for the administrator and auditor of this folder, such as team-a",
            FOLDER))
        .with(Flag.value("NAME", "the Kubernetes namespace (default: <tenant name>-secrets)", NAMESPACE))
        .with(Flag.value("SPIFFE-ID",
            "SPIFFE ID of the SPIRE agent (default: /spire/agent/k8s/NAMESPACE in the trust domain)", PARENT_ID))
        .with(Flag.value("FORM", "output: commands for spire-server, or yaml for the SPIRE Controller Manager", FORMAT)
            .withChoices(COMMANDS, YAML).withDefault(COMMANDS));
  }

  @Override
  public int run(ParsedArguments parsed, Console console) throws CommandException {
    String tenant = parsed.arguments(1, 1).getFirst();
    String folder = parsed.value(FOLDER, "");
    String outputFormat = parsed.value(FORMAT, COMMANDS);
    if (!Validation.isTenantName(tenant))
      throw CommandException.usage("a tenant name must be 1 to 63 lowercase letters, digits and hyphens.");
    if (!folder.isEmpty() && (!FOLDER_PATTERN.matcher(folder).matches() || !parsed.has(SHARED)))
      throw CommandException
          .usage(FOLDER + " requires " + SHARED
              + " and must be segments of letters, digits, '.', '_' and '-', separated by '/'.");
    if (!outputFormat.equals(COMMANDS) && !outputFormat.equals(YAML))
      throw CommandException.usage(FORMAT + " must be " + COMMANDS + " or " + YAML + ".");
    String trustDomain = ClusterTrustDomain.of(parsed, console);
    String namespace = parsed.value(NAMESPACE, tenant + "-secrets");
    String parentId = parsed.value(PARENT_ID, "spiffe://" + trustDomain + "/spire/agent/k8s/" + namespace);
    if (parsed.has(NAMESPACE) && !KubernetesNames.isDnsLabel(namespace))
      throw CommandException
          .usage(NAMESPACE + " '" + namespace + "' is not a Kubernetes namespace: use 1 to 63 lowercase"
              + " letters, digits and hyphens, and start and end with a letter or digit.");
    if (parsed.has(PARENT_ID) && outputFormat.equals(YAML))
      throw CommandException
          .usage(PARENT_ID + " has no effect with " + FORMAT + " yaml: the controller manager sets the parent.");
    try {
      SpiffeId.parse(parentId);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(PARENT_ID + ": " + e.getMessage() + ".");
    }
    PrintStream out = console.out();
    for (RegistrationEntry entry : parsed.has(SHARED)
        ? sharedClusterEntries(tenant, folder)
        : dedicatedClusterEntries(tenant)) {
      out.print(outputFormat.equals(YAML)
          ? toClusterSpiffeIdYaml(entry, namespace)
          : toSpireServerCommand(entry, trustDomain, parentId, namespace));
    }
    return ExitCode.OK;
  }

  private static List<RegistrationEntry> dedicatedClusterEntries(String tenant) {
    String idPrefix = "/tenant/" + tenant;
    return List.of(new RegistrationEntry(idPrefix + "/spike/nexus", "spike-nexus"),
        new RegistrationEntry(idPrefix + "/spike/keeper", "spike-keeper"),
        new RegistrationEntry(idPrefix + "/spike/bootstrap", "spike-bootstrap"),
        new RegistrationEntry(idPrefix + "/spike/pilot/role/superuser", "spike-pilot"),
        // Separate accounts, because a command uses the first of several identities.
        new RegistrationEntry(idPrefix + "/spike/pilot/role/recover", "spike-recover"),
        new RegistrationEntry(idPrefix + "/spike/pilot/role/restore", "spike-restore"));
  }

  private static List<RegistrationEntry> sharedClusterEntries(String tenant, String folder) {
    String adminIdPath = "/spike/pilot/scope/tenants/" + tenant + (folder.isEmpty() ? "" : "/" + folder);
    List<RegistrationEntry> adminAndAuditor = List.of(new RegistrationEntry(adminIdPath, "spike-pilot"),
        new RegistrationEntry(adminIdPath + "/role/auditor", "spike-auditor"));
    return folder.isEmpty()
        ? List.of(adminAndAuditor.getFirst(), adminAndAuditor.getLast(),
            new RegistrationEntry("/tenant/" + tenant + "/admin", "admin"),
            new RegistrationEntry("/tenant/" + tenant + "/workload/default", "default"))
        : adminAndAuditor;
  }

  private static String toSpireServerCommand(RegistrationEntry entry, String trustDomain, String parentId,
      String namespace) {
    return "spire-server entry create \\\n  -spiffeID " + ShellWord.of("spiffe://" + trustDomain + entry.spiffeIdPath)
        + " \\\n  -parentID " + ShellWord.of(parentId) + " \\\n  -selector " + ShellWord.of("k8s:ns:" + namespace)
        + " \\\n  -selector k8s:sa:" + entry.serviceAccount + "\n\n";
  }

  private static String toClusterSpiffeIdYaml(RegistrationEntry entry, String namespace) {
    return """
        ---
        apiVersion: spire.spiffe.io/v1alpha1
        kind: ClusterSPIFFEID
        metadata:
          name: %s
        spec:
          spiffeIDTemplate: "spiffe://{{ .TrustDomain }}%s"
          namespaceSelector:
            matchLabels:
              kubernetes.io/metadata.name: %s
          workloadSelectorTemplates:
            - "k8s:sa:%s"
        """.formatted(entry.spiffeIdPath.substring(1).replaceAll("[/_]", "-").toLowerCase(java.util.Locale.ROOT),
        entry.spiffeIdPath,
        Renderer.yaml(namespace).stripTrailing(), entry.serviceAccount);
  }
}
