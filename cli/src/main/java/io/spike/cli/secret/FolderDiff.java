package io.spike.cli.secret;

import io.spike.api.CompareRequest;
import io.spike.api.CompareResponse;
import io.spike.api.CompareResponse.Key;
import io.spike.api.CompareResponse.Pair;
import io.spike.api.CompareResponse.State;
import io.spike.api.ListKeysResponse.SecretKeys;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.text.Printable;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** {@code spike secret diff -r}: prints the server's comparison of two folders side by side. */
record FolderDiff(String from, String to, boolean comparesValues, Format format,
    Console console) implements ClusterVerb.Call {

  static final String KEYS_ONLY = "--keys-only";
  private static final int MAX_LINE_NUMBERS = 5;

  static FolderDiff of(ParsedArguments parsed, Console console) throws CommandException {
    List<String> folders = parsed.arguments(1, 2);
    String from = FolderOperations.prefix(folders.getFirst());
    String to = FolderOperations.prefix(folders.getLast());
    if (from.startsWith(to) || to.startsWith(from))
      throw CommandException
          .usage("name two folders of which neither contains the other, as in 'spike secret diff -r staging prod'.");
    return new FolderDiff(from, to, !parsed.has(KEYS_ONLY), Format.of(parsed), console);
  }

  private record Difference(Pair pair, Key key) {}

  @Override
  public int run(SpikeClient client) throws CommandException {
    List<Pair> pairs = new ArrayList<>();
    Set<String> gaps = new LinkedHashSet<>();
    long pending = 0;
    List<String> after = List.of();
    try (Progress progress = Progress.start(console, "comparing", "secrets", 0)) {
      do {
        CompareResponse page = client.call(SecretEndpoints.COMPARE,
            new CompareRequest(from, to, comparesValues, List.of(), after));
        pairs.addAll(page.secrets());
        gaps.addAll(page.gaps());
        pending += page.pendingSecrets();
        after = page.next();
        progress.advance(page.secrets().size());
      } while (!after.isEmpty());
    }
    FolderOperations.reportRotatorSecrets((int) pending, "comparing", console);
    if (pairs.isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "No secrets that you may list were found under " + from + " or "
          + to + ". To compare two secrets, omit -r.");
    List<Difference> differences = pairs.stream().flatMap(pair -> pair.keys().stream()
        .filter(key -> key.state() != State.SAME && key.state() != State.NOT_COMPARED)
        .map(key -> new Difference(pair, key))).toList();
    new Renderer(console.out(), format).print(document(pairs, differences, gaps),
        () -> print(pairs.size(), differences, gaps.isEmpty()));
    console.flush();
    gaps.forEach(gap -> console.notice("not compared: " + gap));
    if (!gaps.isEmpty())
      return ExitCode.INCOMPLETE;
    return differences.isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
  }

  private Fields document(List<Pair> pairs, List<Difference> differences, Set<String> gaps) {
    List<Fields> rows = differences.stream()
        .map(each -> new Fields().add("secret", each.pair.name()).add("key", each.key.name())
            .add("from", state(each.key, State.ONLY_IN_SOURCE)).add("to", state(each.key, State.ONLY_IN_DESTINATION))
            .add("fromLines", each.key.fromLines()).add("toLines", each.key.toLines()))
        .toList();
    List<Fields> versions = pairs.stream().map(pair -> new Fields().add("secret", pair.name())
        .add("from", version(pair.from())).add("to", version(pair.to()))).toList();
    return new Fields().add("from", from).add("to", to).add("keysOnly", !comparesValues).add("complete", gaps.isEmpty())
        .add("differences", rows).add("notCompared", List.copyOf(gaps)).add("versions", versions);
  }

  private void print(int secretCount, List<Difference> differences, boolean isComplete) {
    if (!differences.isEmpty()) {
      Table table = new Table("SECRET", "KEY", Printable.line(from), Printable.line(to), "VERSIONS");
      differences.forEach(each -> table.row(each.pair.name(),
          Objects.requireNonNullElse(each.key.name(), "(whole secret)"),
          state(each.key, State.ONLY_IN_SOURCE) + describe(each.key.fromLines()),
          state(each.key, State.ONLY_IN_DESTINATION) + describe(each.key.toLines()),
          describeVersion(each.pair.from()) + ", " + describeVersion(each.pair.to())));
      table.print(console.out());
    }
    if (!isComplete)
      console.out().println("The comparison is incomplete.");
    else if (differences.isEmpty())
      console.out().println("Both folders have the same " + (comparesValues ? "keys and values" : "keys") + " in "
          + FolderOperations.formatSecretCount(secretCount) + ".");
    if (!comparesValues)
      console.out().println("Values were not compared.");
  }

  /** @param onlyHere the state of a key that only this side has */
  private static String state(Key key, State onlyHere) {
    return key.state() == State.DIFFERS ? "differs" : key.state() == onlyHere ? "present" : "missing";
  }

  private static long version(@Nullable SecretKeys secret) {
    return secret == null ? 0 : secret.version();
  }

  private static String describeVersion(@Nullable SecretKeys secret) {
    return version(secret) == 0 ? "-" : String.valueOf(version(secret));
  }

  private static String describe(List<Long> lines) {
    if (lines.isEmpty())
      return "";
    if (lines.size() > MAX_LINE_NUMBERS)
      return " in " + lines.size() + " lines";
    return (lines.size() == 1 ? " in line " : " in lines ")
        + lines.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
