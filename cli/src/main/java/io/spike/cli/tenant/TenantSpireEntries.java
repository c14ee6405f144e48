package io.spike.cli.tenant;

import io.spike.api.KubernetesNames;
import io.spike.api.Validation;
import io.spike.cli.command.Console;
import io.spike.cli.command.Verb;
import io.spike.cli.connection.ClusterTrustDomain;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.ShellWord;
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
  private static final String PART = "--part";
  private static final String NAMESPACE = "--namespace";
  private static final String PARENT = "--parent";
  private static final String FORMAT = "--as";
  private static final String COMMANDS = "commands";
  private static final String YAML = "yaml";
  private static final Pattern SEGMENTS = Pattern.compile("[A-Za-z0-9._-]+(/[A-Za-z0-9._-]+)*");

  /** One identity: the path of its SPIFFE ID, and the Kubernetes service account that has it. */
  private record Entry(String path, String account) {}

  @Override
  public Command command() {
    return Command.named("spire-entries", "<name>", "Print the SPIRE registration entries for a tenant's identities.",
        "By default, prints entries for a cluster dedicated to the tenant, with SPIFFE IDs under /tenant/<name>. With",
        "--shared, prints entries for its administrator, auditor and workloads in a shared cluster. Works offline.")
        .with(Flag.toggle("print entries for a shared deployment", SHARED))
        .with(Flag.value("PATH",
            "with --shared: print entries for the administrator and auditor of this folder, such as team-a",
            PART))
        .with(Flag.value("NAME", "the Kubernetes namespace (default: <tenant name>-secrets)", NAMESPACE))
        .with(Flag.value("SPIFFE-ID",
            "SPIFFE ID of the SPIRE agent (default: /spire/agent/k8s/NAMESPACE in the trust domain)", PARENT))
        .with(Flag.value("FORM", "output: commands for spire-server, or yaml for the SPIRE Controller Manager", FORMAT)
            .withChoices(COMMANDS, YAML).withDefault(COMMANDS));
  }

  @Override
  public int run(Parsed parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    String folder = parsed.value(PART, "");
    String form = parsed.value(FORMAT, COMMANDS);
    if (!Validation.isTenantName(name))
      throw CommandException.usage("a tenant name must be 1 to 63 lowercase letters, digits and hyphens.");
    if (!folder.isEmpty() && (!SEGMENTS.matcher(folder).matches() || !parsed.has(SHARED)))
      throw CommandException
          .usage(PART + " requires " + SHARED
              + " and must be segments of letters, digits, '.', '_' and '-', separated by '/'.");
    if (!form.equals(COMMANDS) && !form.equals(YAML))
      throw CommandException.usage(FORMAT + " must be " + COMMANDS + " or " + YAML + ".");
    String domain = ClusterTrustDomain.of(parsed, console);
    String namespace = parsed.value(NAMESPACE, name + "-secrets");
    String parent = parsed.value(PARENT, "spiffe://" + domain + "/spire/agent/k8s/" + namespace);
    if (parsed.has(NAMESPACE) && !KubernetesNames.isDnsLabel(namespace))
      throw CommandException
          .usage(NAMESPACE + " '" + namespace + "' is not a Kubernetes namespace: use 1 to 63 lowercase"
              + " letters, digits and hyphens, and start and end with a letter or digit.");
    if (parsed.has(PARENT) && form.equals(YAML))
      throw CommandException
          .usage(PARENT + " has no effect with " + FORMAT + " yaml: the controller manager sets the parent.");
    try {
      SpiffeId.parse(parent);
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(PARENT + ": " + e.getMessage() + ".");
    }
    PrintStream out = console.out();
    for (Entry entry : parsed.has(SHARED) ? shared(name, folder) : dedicated(name)) {
      out.print(form.equals(YAML) ? resource(entry, namespace) : commands(entry, domain, parent, namespace));
    }
    return ExitCode.OK;
  }

  private static List<Entry> dedicated(String name) {
    String root = "/tenant/" + name;
    return List.of(new Entry(root + "/spike/nexus", "spike-nexus"), new Entry(root + "/spike/keeper", "spike-keeper"),
        new Entry(root + "/spike/bootstrap", "spike-bootstrap"),
        new Entry(root + "/spike/pilot/role/superuser", "spike-pilot"),
        // Separate accounts, because a command uses the first of several identities.
        new Entry(root + "/spike/pilot/role/recover", "spike-recover"),
        new Entry(root + "/spike/pilot/role/restore", "spike-restore"));
  }

  private static List<Entry> shared(String name, String folder) {
    String scope = "/spike/pilot/scope/tenants/" + name + (folder.isEmpty() ? "" : "/" + folder);
    List<Entry> pilots = List.of(new Entry(scope, "spike-pilot"), new Entry(scope + "/role/auditor", "spike-auditor"));
    return folder.isEmpty()
        ? List.of(pilots.getFirst(), pilots.getLast(), new Entry("/tenant/" + name + "/admin", "admin"),
            new Entry("/tenant/" + name + "/workload/default", "default"))
        : pilots;
  }

  private static String commands(Entry entry, String domain, String parent, String namespace) {
    return "spire-server entry create \\\n  -spiffeID " + ShellWord.of("spiffe://" + domain + entry.path)
        + " \\\n  -parentID " + ShellWord.of(parent) + " \\\n  -selector " + ShellWord.of("k8s:ns:" + namespace)
        + " \\\n  -selector k8s:sa:" + entry.account + "\n\n";
  }

  private static String resource(Entry entry, String namespace) {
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
        """.formatted(entry.path.substring(1).replaceAll("[/_]", "-").toLowerCase(java.util.Locale.ROOT), entry.path,
        Renderer.yaml(namespace).stripTrailing(), entry.account);
  }
}
