package io.spike.cli;

import io.spike.cli.audit.AuditCommands;
import io.spike.cli.cipher.CipherCommands;
import io.spike.cli.operator.OperatorCommands;
import io.spike.cli.policy.PolicyCommands;
import io.spike.cli.secret.SecretCommands;
import io.spike.cli.tenancy.TenancyCommands;
import io.spike.cli.tenant.TenantCommands;
import io.spike.api.BuildVersion;
import io.spike.cli.audit.Why;
import io.spike.cli.completion.Completion;
import io.spike.cli.secret.SecretRun;
import java.util.List;
import org.jspecify.annotations.Nullable;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.watch.WatchChanges;

/**
 * All commands. Most calls need one of them, and building the others costs more than doing the work, so a path through
 * the tree is built alone where the arguments name a command, and the whole tree only for help, completion and mistakes.
 */
public final class CommandTree {

  static final String HELP = "--help";
  static final String VERSION = "--version";

  private static final CommandTable TOP = new CommandTable()
      .group("secret", () -> SecretCommands.table())
      .group("policy", () -> PolicyCommands.table())
      .group("cipher", () -> CipherCommands.table())
      .group("audit", () -> AuditCommands.table())
      .group("tenant", () -> TenantCommands.table())
      .group("tenancy", () -> TenancyCommands.table())
      .group("operator", () -> OperatorCommands.table())
      .add("run", () -> new SecretRun())
      .add("watch", () -> new WatchChanges())
      .add("why", () -> new Why())
      .add("status", () -> new Status())
      .add("bootstrap", () -> new Bootstrap())
      .add("completion", () -> new Completion())
      .add("version", () -> new Version());

  private CommandTree() {}

  /** Returns the command at {@code path}, such as {@code secret get}, or null if there is none. */
  static @Nullable Verb verb(String path) {
    return TOP.find(List.of(path.split(" ")));
  }

  /** Returns only the path to the command that {@code arguments} name, or the whole tree if they name none. */
  static Command forArguments(String[] arguments) {
    Verb verb = TOP.find(List.of(arguments));
    if (verb == null)
      return whole();
    Command root = root();
    Command parent = root;
    CommandTable table = TOP;
    for (int i = 0; table.entries().get(arguments[i]) instanceof CommandTable.Group next; i++) {
      Command group = group(arguments[i]);
      parent.with(group);
      parent = group;
      table = next.table().get();
    }
    parent.with(withHelp(verb.command()));
    return root;
  }

  /** Returns all commands, including those that run as separate programs. */
  public static Command whole() {
    Command root = addAll(root(), TOP);
    Programs.commands().forEach(root::with);
    return root;
  }

  private static Command addAll(Command parent, CommandTable table) {
    table.entries().forEach((name, entry) -> parent.with(switch (entry) {
      case CommandTable.Leaf leaf -> withHelp(leaf.verb().get().command());
      case CommandTable.Group group -> addAll(group(name), group.table().get());
    }));
    return parent;
  }

  private static Command root() {
    return withHelp(
        Command.named("spike", "", "SPIKE v" + BuildVersion.CURRENT + ", a replicated secret store whose only"
            + " login is a SPIFFE identity.").with(Flag.toggle("print the version", VERSION)));
  }

  private static Command group(String name) {
    return withHelp(Command.named(name, "", switch (name) {
      case "secret" -> "Secrets and their versions.";
      case "policy" -> "Who may do what.";
      case "cipher" -> "Encryption as a service.";
      case "audit" -> "Who did what, and what proves the log to others.";
      case "tenancy" -> "How well tenants are kept apart.";
      case "tenant" -> "Whole tenants: their life, their limits and what they use.";
      case "operator" -> "For those who run the cluster.";
      case "members" -> "The nodes of the cluster that vote.";
      case "rotate" -> "Replaces a key by another.";
      case "raft" -> "For when a majority of the nodes is lost.";
      case "backup" -> "All that the cluster holds, in one file.";
      case "metadata" -> "What is known about a secret besides its values.";
      default -> throw new IllegalArgumentException("command group '" + name + "' has no summary");
    }));
  }

  private static Command withHelp(Command command) {
    return command.with(Flag.toggle("show this help", "-h", HELP));
  }
}
