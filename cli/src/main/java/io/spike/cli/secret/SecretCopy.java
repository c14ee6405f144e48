package io.spike.cli.secret;

import io.spike.api.CopyStep;
import io.spike.api.ListNamesAnswer;
import io.spike.api.secret.DeletionId;
import io.spike.api.secret.Validation;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** {@code spike secret copy} and {@code move}. Every destination is checked before the first write. */
public final class SecretCopy extends ClusterVerb {

  static final String OVERWRITE = "--overwrite";
  private static final String NO_METADATA = "--no-metadata";

  private final boolean isMove;

  private SecretCopy(boolean isMove) {
    super(/* write= */ true);
    this.isMove = isMove;
  }

  public static SecretCopy copy() {
    return new SecretCopy(false);
  }

  public static SecretCopy move() {
    return new SecretCopy(true);
  }

  @Override
  protected Command declareCommand() {
    Command command = isMove
        ? Command.named("move", "<source> <destination>", "Move a secret or a folder.",
            "Copies the current version and the metadata, then soft-deletes all versions of the source.",
            "A source that is modified during the move is not deleted.",
            "Earlier versions are not moved: undelete them at the source within 30 days if you need them.",
            "A move is not a rotation: values that were exposed stay exposed at the destination.",
            "\nExamples:\n  spike secret move app/db shop/db\n  spike secret move -r app shop --dry-run")
        : ReviewedVersions.addTo(Command.named("copy", "<source> <destination>",
            "Copy a secret or a folder, or promote chosen keys.",
            "Copies the current version, with its JSON types, and the metadata. Earlier versions are not copied.",
            "The type, SPIFFE ID, labels and validity period are written in the same atomic step as the values.",
            "A destination that ends in a slash is a folder. Secrets that are already identical are skipped, so an",
            "interrupted command can be run again.",
            "\nWith --key, copies only those keys, and the destination keeps its other keys and its metadata. Add",
            "--overwrite if a key exists with another value. With -r, the keys are copied from each secret that has them.",
            "\nTo promote a reviewed change, name the versions that 'spike secret diff' printed: the source's with --version,",
            "and the destination's with --cas, which takes the place of --overwrite. Exits with 4 if that version of the source",
            "can no longer be read.",
            "\nExamples:\n  spike secret copy staging/web prod/web --key FLAG"
                + "\n  spike secret copy proposals/db prod/db --version 4 --cas 7"
                + "\n  spike secret copy staging/db prod/db\n  spike secret copy -r staging prod --dry-run")
            .with(Flag.value("KEY", "copy only this key, and keep the destination's other keys", KeyCopy.KEY)
                .repeatable()));
    return Confirmation.addTo(command)
        .with(Flag.toggle(operationName() + " every secret in the folder <source>", "-r", FolderOperations.RECURSIVE))
        .with(Flag.toggle("write a new version and replace the metadata where the destination differs", OVERWRITE))
        .with(Flag.toggle("leave the destination's metadata as it is", NO_METADATA))
        .with(Flag.toggle("show what would be done and change nothing", FolderOperations.DRY_RUN));
  }

  private String operationName() {
    return isMove ? "move" : "copy";
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return parsed.has(FolderOperations.RECURSIVE);
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> arguments = parsed.arguments(2, 2);
    String source = SecretArguments.path(arguments.getFirst());
    String target = SecretArguments.path(arguments.getLast());
    FolderOperations.rejectRequestId(parsed);
    ReviewedVersions reviewed = ReviewedVersions.of(parsed);
    if (!parsed.has(FolderOperations.RECURSIVE)) {
      String destination = SecretArguments
          .path(target.endsWith("/") ? target + source.substring(source.lastIndexOf('/') + 1) : target);
      if (destination.equals(source))
        throw CommandException.usage("cannot " + operationName() + " " + source + " onto itself.");
      if (parsed.has(KeyCopy.KEY))
        return client -> new KeyCopy(parsed, reviewed, console).copySecret(client, source, destination);
      return client -> run(client, Map.of(source, destination), reviewed, parsed, console);
    }
    String from = FolderOperations.prefix(source);
    String to = FolderOperations.prefix(target);
    if (to.startsWith(from))
      throw CommandException.usage("cannot " + operationName() + " the folder " + from + " into itself.");
    if (parsed.has(KeyCopy.KEY))
      return client -> new KeyCopy(parsed, reviewed, console).copyFolder(client, from, to);
    return client -> {
      List<String> sources = FolderOperations.withoutRotatorSecrets(from,
          FolderOperations.listSecrets(client, from, _ -> false).stream().map(ListNamesAnswer.Name::path).toList(),
          isMove ? "moving" : "copying", console);
      return run(client, destinations(sources, from, to), reviewed, parsed, console);
    };
  }

  private Map<String, String> destinations(List<String> sources, String from, String to) throws CommandException {
    Map<String, String> destinations = new LinkedHashMap<>();
    for (String source : sources) {
      destinations.put(source, destination(operationName(), source, from, to));
    }
    return destinations;
  }

  /** The path in the folder {@code to} that corresponds to {@code source} in the folder {@code from}. */
  static String destination(String operation, String source, String from, String to) throws CommandException {
    String destination = to + source.substring(from.length());
    String invalid = Validation.secretPath(destination);
    if (invalid != null)
      throw CommandException.usage("cannot " + operation + " " + source + ": the destination " + invalid + ".");
    // Possible when the destination is a parent folder. A second run would take the copy for a source.
    if (destination.startsWith(from))
      throw CommandException.usage("cannot " + operation + " the folder " + from + " into itself: " + source
          + " would become " + destination + ".");
    return destination;
  }

  private int run(SpikeClient client, Map<String, String> destinations, ReviewedVersions reviewed,
      ParsedArguments parsed, Console console) throws CommandException {
    List<CopyStep> steps = CopyPlan.fetch(client, console,
        destinations.entrySet().stream().map(pair -> reviewed.toCopy(pair.getKey(), pair.getValue(), List.of()))
            .toList(),
        isMove, parsed.has(NO_METADATA));
    List<String> conflicts = steps.stream().filter(CopyStep::overwrites)
        .map(step -> step.destination().path() + describeConflict(step))
        .toList();
    // A version number says nothing about older versions or metadata at a path that has no current version.
    if (!conflicts.isEmpty() && !parsed.has(OVERWRITE) && reviewed.destination().orElse(0) == 0)
      throw new CommandException(ExitCode.CONFLICT,
          "Nothing was changed: these destinations exist and differ. Use " + OVERWRITE + " to replace them."
              + (isMove || steps.stream().allMatch(step -> step.keys().dropped().isEmpty())
                  ? ""
                  : " To copy some keys and keep the others, use " + KeyCopy.KEY + "."),
          conflicts);
    if (steps.stream().anyMatch(CopyStep::omitsNonSecretKeys))
      console.notice(
          "keys are not marked as non-secret at the destination: only a superuser or the tenant's pilot may do that");
    CopyPlan.review(steps, parsed, console);
    boolean dryRun = parsed.has(FolderOperations.DRY_RUN);
    UndoAdvice undo = new UndoAdvice(client, parsed, console);
    DeletionId deletion = DeletionId.random();
    List<CopyStep> done = new ArrayList<>();
    // Exposure reports and undo recognize a move by a write that its delete follows directly.
    BatchedTasks tasks = isMove
        ? new BatchedTasks(client, console, "moving", "secrets", 1)
        : new BatchedTasks(client, console, "copying");
    try (var _ = undo.printIfInterrupted(dryRun ? List.of() : changedPaths(steps))) {
      tasks.map(steps, (batching, step) -> dryRun ? step : carryOut(new CopyRun(batching, step), deletion, console),
          step -> {
            done.add(step);
            console.out().println(describe(step, reviewed, dryRun));
            console.out().flush();
            reviewed.reportNewerVersion(console, step.source());
            warnAboutDroppedKeys(step, dryRun, console);
          });
    } catch (CommandException e) {
      if (!done.isEmpty())
        undo.print(changedPaths(steps));
      throw parsed.has(FolderOperations.RECURSIVE) ? FolderOperations.stoppedError(e, done.size(), steps.size()) : e;
    }
    if (isMove && steps.stream().anyMatch(step -> step.version() > 1))
      console.notice("earlier versions are not moved; they can be undeleted at the source for 30 days");
    if (!dryRun && (isMove || parsed.has(FolderOperations.RECURSIVE) || !conflicts.isEmpty()))
      undo.print(changedPaths(steps));
    return ExitCode.OK;
  }

  private CopyStep carryOut(CopyRun run, DeletionId deletion, Console console) throws CommandException {
    run.copy(console);
    if (isMove)
      run.deleteSource(deletion);
    return run.step();
  }

  private List<String> changedPaths(List<CopyStep> steps) {
    return Stream.concat(steps.stream().filter(step -> step.write() != null).map(step -> step.destination().path()),
        steps.stream().filter(_ -> isMove).map(step -> step.source().path())).toList();
  }

  private String describe(CopyStep step, ReviewedVersions reviewed, boolean dryRun) {
    String action = step.write() == null && !isMove
        ? dryRun ? "would skip" : "skipped"
        : dryRun ? "would " + operationName() : isMove ? "moved" : "copied";
    return action + " " + reviewed.describeSource(step.source().path()) + " -> " + step.destination().path()
        + (step.write() == null ? " (already identical)" : step.overwrites() ? " (overwrite)" : "");
  }

  private static String describeConflict(CopyStep step) {
    if (step.destination().version() != 0)
      return describeLoss(step);
    return step.replacesOlderVersion() ? " (an older version is still live)" : " (metadata only)";
  }

  private static String describeLoss(CopyStep step) {
    return step.keys().dropped().isEmpty() ? "" : " would lose these keys: " + String.join(", ", step.keys().dropped());
  }

  private static void warnAboutDroppedKeys(CopyStep step, boolean dryRun, Console console) {
    if (!dryRun)
      DroppedKeys.warn(console, "the new version of " + step.destination().path(), step.keys().dropped(),
          "to undo, run 'spike secret rollback " + ShellWord.of(step.destination().path()) + " -v "
              + step.destination().version() + "'");
    else if (!step.keys().dropped().isEmpty())
      console.notice(step.destination().path() + describeLoss(step));
  }
}
