package io.spike.cli.line;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the equivalents of commands and flags that people know from Vault and from shells. */
final class VaultHabits {

  private static final Map<String, String> COMMANDS = Map.ofEntries(
      entry("kv", "secret"),
      entry("kv metadata delete", "secret destroy --all"),
      entry("kv metadata patch", "secret metadata put"),
      entry("secret metadata delete", "secret destroy --all"),
      entry("secret restore", "secret undelete"),
      entry("secret undo", "secret rollback"),
      entry("undo", "secret rollback"),
      entry("secrets enable", "mount put"),
      entry("secrets disable", "mount delete"),
      entry("namespace", "tenant"),
      entry("policy write", "policy apply"),
      entry("auth enable", "auth issuer create"),
      entry("auth disable", "auth issuer delete"),
      entry("token lookup", "whoami"),
      entry("token capabilities", "why"),
      entry("token revoke", "auth revoke-tokens"),
      entry("operator init", "bootstrap"),
      entry("operator step-down", "operator transfer"),
      entry("operator rekey", "operator rotate root"),
      entry("operator raft list-peers", "operator members list"),
      entry("operator raft join", "operator members add"),
      entry("operator raft remove-peer", "operator members remove"),
      entry("operator raft snapshot", "operator backup"),
      entry("server", "nexus"),
      entry("server -dev", "dev"));
  private static final Map<String, String> VERBS = Map.of("ls", "list", "read", "get", "cat", "get", "set", "put",
      "write", "put", "rm", "delete", "cp", "copy", "mv", "move");
  private static final Map<String, String> FLAGS = Map.of("field", "key", "address", "addr");

  private VaultHabits() {}

  /**
   * The equivalent command, without arguments, which may be secret.
   *
   * @param words the word that {@code group} does not know, and those after it
   */
  static Optional<String> findCommand(Command group, List<String> words) {
    if (!group.isSpikeCommand())
      return Optional.empty();
    for (int length = words.size(); length > 0; length--) {
      String target = COMMANDS.get((group.relativePath() + " " + String.join(" ", words.subList(0, length))).strip());
      if (target != null) {
        Command command = descend(group.root(), List.of(target.split(" ")));
        return Optional.of(command.subcommands().isEmpty()
            ? "spike " + target
            : descend(command, words.subList(length, words.size())).path());
      }
    }
    Command parent = group.relativePath().isEmpty() ? descend(group, List.of("secret")) : group;
    return Optional.ofNullable(VERBS.get(words.getFirst())).map(parent::subcommand).map(Command::path);
  }

  private static Command descend(Command from, List<String> words) {
    Command next = words.isEmpty() ? null : from.subcommand(VERBS.getOrDefault(words.getFirst(), words.getFirst()));
    return next == null ? from : descend(next, words.subList(1, words.size()));
  }

  /** Advice for a flag with one or two hyphens, such as {@code -format} or {@code --field}. */
  static Optional<String> findFlagAdvice(Command command, String flag) {
    String name = flag.replaceFirst("^--?", "");
    String equivalent = "--" + FLAGS.getOrDefault(name, name);
    if (command.flag(equivalent) != null)
      return Optional.of("did you mean '" + equivalent + "'?");
    if (!command.relativePath().startsWith("secret "))
      return Optional.empty();
    return switch (name) {
      case "mount" ->
        Optional.of("paths have no secret/ prefix, and 'spike mount list' shows the folders of other mounts.");
      case "namespace", "ns" -> Optional.of("a namespace is a tenant, so start the path with tenants/NAME/.");
      default -> Optional.empty();
    };
  }

  /**
   * Whether a word that starts with the short flag {@code flag} is a long flag with one hyphen. A file or a key can have any
   * name, so {@code -out} remains {@code -o ut}.
   */
  static boolean canBeLongFlag(Flag flag) {
    return flag.label() == null || List.of("--format", "--version", "--versions").contains(flag.name());
  }
}
