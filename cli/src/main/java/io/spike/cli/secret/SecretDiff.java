package io.spike.cli.secret;

import io.spike.api.AsOf;
import io.spike.api.SecretVersion;
import io.spike.api.text.LineDiff;
import io.spike.api.text.Printable;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code spike secret diff}. Compares top-level keys, because the names inside a nested value are part of that value. */
public final class SecretDiff extends ClusterVerb {

  private static final String FROM = "--from";
  private static final String TO = "--to";
  private static final String AS_OF = "--as-of";
  private static final String SHOW_VALUES = "--show-values";

  /** A key that differs; a value is null on the side that lacks the key. */
  private record KeyChange(String key, @Nullable RawJson from, @Nullable RawJson to) {}

  public SecretDiff() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(Command
        .named("diff", "<path> [other-path]", "Show the keys that differ between two versions, secrets or folders.",
            "With one path and no flags, compares the previous version with the current one. Marks keys as added (+),",
            "removed (-) or changed (~). Exits with 0 if nothing differs, and with 10 otherwise.",
            "\nWith -r, shows the missing and differing keys of two folders side by side, without values, and exits with 9",
            "if something could not be compared.",
            "\nPrints the versions that it compared. To promote exactly those, use 'spike secret copy --version N --cas N'.",
            "\nComparing values is audited as reading them, so incidents count you as knowing them; --keys-only is not.",
            "\nExamples:\n  spike secret diff app/db --from 2 --to 5\n  spike secret diff app/db --as-of 2h"
                + "\n  spike secret diff staging/db prod/db --show-values\n  spike secret diff -r staging prod")
        .with(Flag.toggle("compare all secrets of two folders", "-r", FolderOperations.RECURSIVE))
        .with(Flag.toggle("with -r, show only missing keys, and read no values", FolderDiff.KEYS_ONLY))
        .with(Flag.value("N", "version of <path> to compare from", FROM))
        .with(Flag.value("N", "version to compare to, of [other-path] if given (default: the current version)", TO))
        .with(Flag.value("MOMENT",
            "compare from <path> as of a log position (1.42), a timestamp, a date or a time ago (2h)", AS_OF))
        .with(Flag.toggle("also print the values that differ; of a text, only the changed lines", SHOW_VALUES)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return parsed.has(FolderOperations.RECURSIVE);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectTogether(FolderOperations.RECURSIVE, FROM, TO, AS_OF, SHOW_VALUES);
    parsed.rejectDependentsWithout(FolderOperations.RECURSIVE, FolderDiff.KEYS_ONLY);
    if (parsed.has(FolderOperations.RECURSIVE))
      return FolderDiff.of(parsed, console);
    List<String> paths = parsed.arguments(1, 2);
    String first = SecretArguments.path(paths.getFirst());
    String second = SecretArguments.path(paths.getLast());
    long fromVersion = SecretArguments.version(parsed, FROM);
    long toVersion = SecretArguments.version(parsed, TO);
    AsOf asOf = parsed.has(AS_OF) ? ReadArguments.parseAsOf(parsed, AS_OF) : null;
    boolean comparesWithPrevious = paths.size() == 1 && !parsed.has(FROM) && asOf == null;
    Format format = Format.of(parsed);
    return client -> {
      SpikeClient baselineClient = asOf == null ? client : client.with(client.options().withAsOf(asOf));
      try (TypedSecret to = TypedSecret.read(client, second, toVersion);
          TypedSecret from = readBaseline(baselineClient, first,
              comparesWithPrevious ? previousVersion(client, to) : fromVersion,
              parsed.value(AS_OF, ""))) {
        List<KeyChange> changes = changes(from.members(), to.members());
        boolean showValues = parsed.has(SHOW_VALUES);
        Fields document = new Fields().add("from", pathAndVersion(from)).add("to", pathAndVersion(to)).add("changes",
            changes.stream().map(change -> fields(change, showValues)).toList());
        new Renderer(console.out(), format, showValues ? Renderer.Style.SECRET : Renderer.Style.DEFAULT).print(document,
            () -> print(console.out(), from, to, changes, showValues));
        if (changes.isEmpty() && format == Format.HUMAN)
          console.notice("no differences between " + describe(from) + " and " + describe(to));
        return changes.isEmpty() ? ExitCode.OK : ExitCode.CHANGES;
      }
    };
  }

  private static TypedSecret readBaseline(SpikeClient client, String path, long version, String asOf)
      throws CommandException {
    try {
      return TypedSecret.read(client, path, version);
    } catch (CommandException e) {
      if (asOf.isEmpty() || e.exitCode() != ExitCode.NOT_FOUND)
        throw e;
      throw new CommandException(ExitCode.NOT_FOUND, "Resource not found: " + path + " had no readable version "
          + (version == 0 ? "" : version + " ") + "as of " + asOf + ".");
    }
  }

  private static long previousVersion(SpikeClient client, TypedSecret secret) throws CommandException {
    return client.metadata(secret.path(), secret.version()).versions().headMap(secret.version()).values().stream()
        .filter(version -> version.deletedTime() == null).mapToLong(SecretVersion::version).max()
        .orElseThrow(() -> new CommandException(ExitCode.NOT_FOUND, secret.path()
            + " has no readable version before version " + secret.version() + "; specify another path or " + AS_OF
            + "."));
  }

  private static List<KeyChange> changes(Map<String, RawJson> from, Map<String, RawJson> to) {
    return Stream.concat(from.keySet().stream(), to.keySet().stream()).distinct().sorted()
        .map(key -> new KeyChange(key, from.get(key), to.get(key)))
        .filter(change -> change.from == null || change.to == null || !change.from.isEquivalent(change.to)).toList();
  }

  private static String describe(TypedSecret secret) {
    return secret.path() + " (version " + secret.version() + ")";
  }

  private static Fields pathAndVersion(TypedSecret secret) {
    return new Fields().add("path", secret.path()).add("version", secret.version());
  }

  private static Fields fields(KeyChange change, boolean showValues) {
    Fields fields = new Fields().add("key", change.key).add("change",
        change.from == null ? "added" : change.to == null ? "removed" : "changed");
    if (showValues && change.from != null)
      fields.add("from", change.from);
    if (showValues && change.to != null)
      fields.add("to", change.to);
    return fields;
  }

  private static void print(PrintStream out, TypedSecret from, TypedSecret to, List<KeyChange> changes,
      boolean showValues) {
    if (changes.isEmpty())
      return;
    out.println("--- " + describe(from));
    out.println("+++ " + describe(to));
    for (KeyChange change : changes) {
      List<LineDiff.ChangedLine> lines = showValues && change.from != null && change.from.isString()
          && change.to != null && change.to.isString()
              ? LineDiff.between(change.from.text(), change.to.text(), () -> false)
              : List.of();
      if (!lines.isEmpty()) {
        lines.forEach(line -> out
            .println((line.isAdded() ? "+ " : "- ") + change.key + ", line " + line.number() + ": " + line.text()));
      } else if (showValues) {
        printValue(out, "- " + change.key, change.from);
        printValue(out, "+ " + change.key, change.to);
      } else {
        out.println((change.from == null ? "+ " : change.to == null ? "- " : "~ ") + change.key);
      }
    }
  }

  private static void printValue(PrintStream out, String label, @Nullable RawJson value) {
    if (value == null)
      return;
    byte[] json = value.bytes();
    out.print(Printable.line(label) + ": ");
    out.write(json, 0, json.length);
    out.write('\n');
    Arrays.fill(json, (byte) 0);
  }
}
