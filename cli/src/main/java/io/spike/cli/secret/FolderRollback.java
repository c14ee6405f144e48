package io.spike.cli.secret;

import io.spike.api.UndoPlanRequest;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.ArrayList;
import java.util.List;

/** {@code spike secret rollback --recursive}: undoes the writes and deletes in folders after some point. */
final class FolderRollback {

  private static final String AS_OF = "--as-of";
  private static final String UNTIL = "--until";
  private static final String ACTOR = "--actor";
  private static final String OVERWRITE = "--overwrite";
  private static final String ALL = "--all";

  private FolderRollback() {}

  static Command addTo(Command command) {
    return UndoRun.addDryRun(command
        .with(Flag.toggle("roll back the secrets in one or more folders, after a preview", "-r",
            FolderOperations.RECURSIVE))
        .with(Flag.value("MOMENT",
            "with -r, undo changes after a log position (1.42), a time or a time ago (2h); required", AS_OF))
        .with(
            Flag.value("MOMENT", "with -r, undo changes up to this point (default: each secret's first change)", UNTIL))
        .with(Flag.value("SPIFFE-ID", "with -r, undo only the changes of this identity", ACTOR))
        .with(Flag.toggle("with -r, also roll back secrets that were changed again later", OVERWRITE))
        .with(Flag.toggle("with -r, cover all secrets that you may see, in place of a folder", ALL)));
  }

  static void rejectMisplacedFlags(ParsedArguments parsed) throws CommandException {
    parsed.rejectDependentsWithout(FolderOperations.RECURSIVE, AS_OF, UNTIL, ACTOR, OVERWRITE, ALL,
        FolderOperations.DRY_RUN);
    parsed.rejectTogether(FolderOperations.RECURSIVE, "--version", "--cas");
  }

  static ClusterVerb.Call prepare(ParsedArguments parsed, Console console) throws CommandException {
    FolderOperations.rejectRequestId(parsed);
    if (parsed.has(ALL) != parsed.arguments().isEmpty())
      throw CommandException.usage("specify either folders or " + ALL + ".");
    List<String> prefixes = new ArrayList<>(parsed.has(ALL) ? List.of("") : List.of());
    for (String folder : parsed.arguments()) {
      prefixes.add(FolderOperations.prefix(folder));
    }
    if (!parsed.has(AS_OF))
      throw CommandException.usage(AS_OF + " is required with -r; give a log position (1.42), a timestamp, a date or "
          + "a time ago (2h) before the mistake.");
    if (parsed.has(ACTOR) && !parsed.value(ACTOR, "").startsWith("spiffe://"))
      throw CommandException.usage(ACTOR + " must be a SPIFFE ID, as in the BY column of the preview.");
    UndoPlanRequest request = new UndoPlanRequest("", false, ReadArguments.parseAsOf(parsed, AS_OF).toString(),
        parsed.has(UNTIL) ? ReadArguments.parseAsOf(parsed, UNTIL).toString() : "", parsed.value(ACTOR, ""),
        parsed.has(OVERWRITE), "");
    return client -> new UndoRun(client, parsed, console, "use " + OVERWRITE + " to roll them back too")
        .run(UndoPlan.fetch(client, console, prefixes, request).keepingOnlyCopies(), prefixes, request);
  }
}
