package io.spike.cli;

import io.spike.api.BuildVersion;
import io.spike.cli.access.AccessCommands;
import io.spike.cli.audit.AuditCommands;
import io.spike.cli.audit.ExplainDenial;
import io.spike.cli.audit.IncidentCommands;
import io.spike.cli.auth.AuthCommands;
import io.spike.cli.bootstrap.Bootstrap;
import io.spike.cli.cipher.CipherCommands;
import io.spike.cli.command.CommandTable;
import io.spike.cli.command.Verb;
import io.spike.cli.completion.Completion;
import io.spike.cli.config.ConfigCommands;
import io.spike.cli.context.ContextCommands;
import io.spike.cli.init.InitCommands;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.login.Login;
import io.spike.cli.login.Logout;
import io.spike.cli.login.WhoAmI;
import io.spike.cli.mount.MountCommands;
import io.spike.cli.operator.OperatorCommands;
import io.spike.cli.policy.PolicyCommands;
import io.spike.cli.run.RunCommand;
import io.spike.cli.secret.SecretCommands;
import io.spike.cli.tenancy.TenancyCommands;
import io.spike.cli.tenant.TenantCommands;
import io.spike.cli.tree.TreeApply;
import io.spike.cli.tree.TreeExport;
import io.spike.cli.ui.Ui;
import io.spike.cli.watch.WatchChanges;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The tree of all {@code spike} commands, in which a command line is looked up. Building the whole tree costs more than
 * most commands do, so it is built only for help, completion and usage errors.
 */
public final class CommandTree {

  static final String HELP = "--help";
  static final String VERSION = "--version";

  static final CommandTable TOP_LEVEL = new CommandTable()
      .group("secret", () -> SecretCommands.table())
      .group("access", () -> AccessCommands.table())
      .group("policy", () -> PolicyCommands.table())
      .group("auth", () -> AuthCommands.table())
      .group("cipher", () -> CipherCommands.table())
      .group("audit", () -> AuditCommands.table())
      .group("incident", () -> IncidentCommands.table())
      .group("tenant", () -> TenantCommands.table())
      .group("tenancy", () -> TenancyCommands.table())
      .group("mount", () -> MountCommands.table())
      .group("config", () -> ConfigCommands.table())
      .group("operator", () -> OperatorCommands.table())
      .group("context", () -> ContextCommands.table())
      .group("init", () -> InitCommands.table(() -> new Status()))
      .add("login", () -> new Login())
      .add("logout", () -> new Logout())
      .add("whoami", () -> new WhoAmI())
      .add("apply", () -> new TreeApply())
      .add("export", () -> new TreeExport())
      .add("run", () -> new RunCommand())
      .add("watch", () -> new WatchChanges())
      .add("why", () -> new ExplainDenial())
      .add("status", () -> new Status())
      .add("ui", () -> new Ui())
      .add("bootstrap", () -> new Bootstrap())
      .add("completion", () -> new Completion(CommandTree::whole))
      .add("version", () -> new Version());

  private CommandTree() {}

  /** Returns the command at {@code path}, such as {@code secret get}, or null if there is none. */
  static @Nullable Verb findVerb(String path) {
    return TOP_LEVEL.find(List.of(path.split(" ")));
  }

  /** Returns only the path to the command that {@code arguments} name, or the whole tree if they name none. */
  static Command forArguments(String[] arguments) {
    List<String> words = CommandAliases.resolve(List.of(arguments));
    Verb verb = TOP_LEVEL.find(words);
    if (verb == null)
      return whole();
    Command root = root();
    Command parent = root;
    CommandTable table = TOP_LEVEL;
    for (int i = 0; i < words.size() - 1 && table.entries().get(words.get(i)) instanceof CommandTable.Group next; i++) {
      table = next.table().get();
      Command group = group(words.get(i), table);
      parent.with(group);
      parent = group;
    }
    parent.with(withHelp(verb.command()));
    return CommandAliases.addTo(root);
  }

  /** Returns all commands, including those that run as separate programs. */
  public static Command whole() {
    Command root = addAll(root(), TOP_LEVEL);
    StandalonePrograms.commands().forEach(root::with);
    return CommandAliases.addTo(root)
        .withSection("Use secrets", "secret", "run", "watch", "apply", "export", "ui")
        .withSection("Connect to a cluster", "login", "logout", "whoami", "context")
        .withSection("Manage access", "access", "why", "auth", "tenant", "config")
        .withSection("Investigate", "audit", "incident")
        .withSection("Run a cluster", "dev", "init", "status", "version");
  }

  private static Command addAll(Command parent, CommandTable table) {
    table.entries().forEach((name, entry) -> parent.with(switch (entry) {
      case CommandTable.Leaf leaf -> withHelp(leaf.verb().get().command());
      case CommandTable.Group group -> addAll(group(name, group.table().get()), group.table().get());
    }));
    return table.everyday().isEmpty()
        ? parent
        : parent.withSection("Commands", table.everyday().toArray(String[]::new));
  }

  private static Command root() {
    return withHelp(
        Command
            .named("spike", "",
                "SPIKE v" + BuildVersion.CURRENT
                    + ", a replicated secret store that authenticates clients by SPIFFE ID.",
                "Nexus nodes store the secrets, and unseal automatically with root key shards that Keepers hold.",
                "Every change is an entry in a log, identified by a position such as 1.42 (epoch 1, entry 42).",
                "Administrators are called pilots. Their built-in role is part of their SPIFFE ID: /spike/pilot/role/superuser.")
            .with(Flag.toggle("print the version", VERSION)));
  }

  private static Command group(String name, CommandTable table) {
    Verb own = table.find(List.of());
    if (own != null)
      return withHelp(own.command());
    return withHelp(Command.named(name, "", switch (name) {
      case "secret" -> "Read, write and delete secrets." + "\n\nExamples:"
          + "\n  spike secret put app/db user=app password=@password.txt" + "\n  spike secret get app/db password";
      case "access" -> "Give people, teams and workloads access by name, and take it away." + "\n\nExamples:"
          + "\n  spike access grant ann@example.org tenants/shop/ --as reader" + "\n  spike access list tenants/shop/";
      case "policy" -> "Manage access policies with patterns, for what 'spike access' cannot express." + "\n\nExamples:"
          + "\n  spike policy apply -f policies/ --dry-run"
          + "\n  spike policy get shop-db";
      case "incident" -> "Track what a leaver or a leak has exposed, until all of it is revoked." + "\n\nExamples:"
          + "\n  spike incident open ann@example.org --block" + "\n  spike incident get 1";
      case "cipher" -> "Encrypt and decrypt data without storing it." + "\n\nExamples:"
          + "\n  spike cipher encrypt -f plain.bin -o encrypted.bin"
          + "\n  spike cipher decrypt -f encrypted.bin -o plain.bin";
      case "audit" -> "Query, export and verify the audit log." + "\n\nExamples:" + "\n  spike audit who-read app/db"
          + "\n  spike audit query --outcome denied --since 1d";
      case "tenancy" -> "Check isolation between tenants.";
      case "tenant" -> "Manage tenants and their quotas." + "\n\nExamples:"
          + "\n  spike tenant create acme --limit secrets=500" + "\n  spike tenant usage acme";
      case "operator" -> "Administer the cluster: members, keys, backups and recovery." + "\n\nExamples:"
          + "\n  spike operator members list" + "\n  spike operator backup save spike.backup";
      case "auth" -> "Manage how pods, pipelines and people log in." + "\n\nExamples:"
          + "\n  spike auth issuer create kubernetes --preset kubernetes --audience spike --keys jwks.json"
          + "\n  spike auth issuer list";
      case "issuer" -> "Manage trusted issuers, whose JWTs can be exchanged for tokens.";
      case "role" -> "Manage the login roles that map an issuer's JWTs to SPIFFE IDs.";
      case "secret-id" -> "Manage the secret IDs with which machines log in by AppRole.";
      case "context" -> "Manage contexts: named clusters with their credentials." + "\n\nExamples:"
          + "\n  spike context list" + "\n  spike context use prod";
      case "config" -> "Keep tenants, issuers, policies and other settings in files." + "\n\nExamples:"
          + "\n  spike config export -o spike.yaml" + "\n  spike config plan -f spike.yaml";
      case "mount" -> "Manage mount aliases, which show a folder to Vault clients as a KV mount." + "\n\nExamples:"
          + "\n  spike mount put kv"
          + "\n  spike mount list --tenant acme";
      case "upgrade" -> "Check and finalize an upgrade." + "\n\nExamples:" + "\n  spike operator upgrade check"
          + "\n  spike operator upgrade finalize";
      case "members" -> "Manage cluster membership.";
      case "rotate" -> "Rotate encryption keys.";
      case "shards" -> "Export the recovery shards, or unseal the cluster with them.";
      case "holders" -> "Have recovery shards encrypted to named people, and kept beside the backups.";
      case "raft" -> "Recover from a loss of quorum.";
      case "move" -> "Move to a new cluster without losing a write.";
      case "backup" -> "Save, inspect and restore backups." + "\n\nExamples:"
          + "\n  spike operator backup save spike.backup" + "\n  spike operator backup inspect spike.backup";
      case "rotation" -> "Manage the rules by which secrets are rotated.";
      case "metadata" -> "Read and update secret metadata.";
      default -> throw new IllegalArgumentException("command group '" + name + "' has no summary");
    }));
  }

  private static Command withHelp(Command command) {
    return command.with(Flag.toggle("show this help", "-h", HELP));
  }
}
