package io.spike.cli.secret;

import io.spike.api.text.Printable;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.cli.secret.FolderComparison.Findings;
import io.spike.cli.secret.FolderComparison.Side;
import io.spike.client.SpikeClient;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;

/** {@code spike secret diff -r}: prints a {@link FolderComparison} side by side. */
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

  @Override
  public int run(SpikeClient client) throws CommandException {
    Findings findings = new FolderComparison(client, FolderKeys.list(client, from, "comparing", console),
        FolderKeys.list(client, to, "comparing", console), comparesValues).run();
    if (findings.secrets().isEmpty())
      throw new CommandException(ExitCode.NOT_FOUND, "No secrets that you may list were found under " + from + " or "
          + to + ". To compare two secrets, omit -r.");
    new Renderer(console.out(), format).print(document(findings), () -> print(findings));
    console.flush();
    findings.gaps().forEach(gap -> console.notice("not compared: " + gap));
    if (!findings.gaps().isEmpty())
      return ExitCode.INCOMPLETE;
    return findings.differences().isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
  }

  private Fields document(Findings findings) {
    List<Fields> differences = findings.differences().stream()
        .map(each -> new Fields().add("secret", each.secret()).add("key", each.key()).add("from", state(each.from()))
            .add("to", state(each.to())).add("fromLines", each.from().lines()).add("toLines", each.to().lines()))
        .toList();
    List<Fields> versions = findings.secrets().entrySet().stream().map(each -> new Fields()
        .add("secret", each.getKey()).add("from", each.getValue().from()).add("to", each.getValue().to())).toList();
    return new Fields().add("from", from).add("to", to).add("keysOnly", !comparesValues)
        .add("complete", findings.gaps().isEmpty()).add("differences", differences).add("notCompared", findings.gaps())
        .add("versions", versions);
  }

  private void print(Findings findings) {
    if (!findings.differences().isEmpty()) {
      Table table = new Table("SECRET", "KEY", Printable.line(from), Printable.line(to), "VERSIONS");
      findings.differences().forEach(each -> table.row(each.secret(),
          Objects.requireNonNullElse(each.key(), "(whole secret)"), describe(each.from()), describe(each.to()),
          describe(Objects.requireNonNull(findings.secrets().get(each.secret())))));
      table.print(console.out());
    }
    if (!findings.gaps().isEmpty())
      console.out().println("The comparison is incomplete.");
    else if (findings.differences().isEmpty())
      console.out().println("Both folders have the same " + (comparesValues ? "keys and values" : "keys") + " in "
          + FolderOperations.formatSecretCount(findings.secrets().size()) + ".");
    if (!comparesValues)
      console.out().println("Values were not compared.");
  }

  private static String state(Side side) {
    return side.state().name().toLowerCase(Locale.ROOT);
  }

  private static String describe(FolderComparison.Versions versions) {
    return (versions.from() == 0 ? "-" : versions.from()) + ", " + (versions.to() == 0 ? "-" : versions.to());
  }

  private static String describe(Side side) {
    List<Integer> lines = side.lines();
    if (lines.isEmpty())
      return state(side);
    if (lines.size() > MAX_LINE_NUMBERS)
      return state(side) + " in " + lines.size() + " lines";
    return state(side) + (lines.size() == 1 ? " in line " : " in lines ")
        + lines.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }
}
