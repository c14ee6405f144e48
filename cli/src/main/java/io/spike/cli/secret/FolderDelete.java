package io.spike.cli.secret;

import io.spike.api.ListNamesAnswer;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.secret.DeletionId;
import io.spike.api.text.ShellWord;
import io.spike.cli.command.BatchedTasks;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Runs {@code spike secret delete --recursive}: soft-deletes all versions of every secret in a folder. */
record FolderDelete(String prefix, ParsedArguments parsed, Console console) implements ClusterVerb.Call {

  @Override
  public int run(SpikeClient client) throws CommandException {
    Set<String> deleted = new HashSet<>();
    List<ListNamesAnswer.Name> names = FolderOperations.listSecrets(client, prefix, path -> {
      deleted.add(path);
      return FolderOperations.mayHaveReadableVersion(client, path);
    });
    List<String> paths = FolderOperations.withoutRotatorSecrets(prefix,
        names.stream().map(ListNamesAnswer.Name::path).toList(), "deleting", console);
    Set<String> warned = new HashSet<>();
    for (ListNamesAnswer.Name name : names) {
      if (name.summary() != null && name.summary().managed()) {
        ManagedKeys.warning(name.path(), CurrentSecret.metadata(client, name.path()).managedKeys())
            .ifPresent(console::notice);
        warned.add(name.path());
      }
    }
    if (ExposureWarnings.mayCheck(client))
      ExposureWarnings.ofDeletedSecrets(client, console, Set.copyOf(paths)).forEach(console::notice);
    if (parsed.has(FolderOperations.DRY_RUN)) {
      paths.forEach(path -> console.out().println("would delete " + path));
      return ExitCode.OK;
    }
    if (!Confirmation.confirm(parsed, console,
        "Delete all versions of " + FolderOperations.formatSecretCount(paths.size()) + " under " + prefix + "?"))
      return ExitCode.OK;
    DeletionId deletion = deleted.isEmpty()
        ? DeletionId.randomForFolder(prefix)
        : FolderDeletionIds.choose(client, console, prefix, paths);
    // Printed first, because someone who notices the mistake interrupts the command.
    if (!paths.isEmpty())
      UndoAdvice.print(parsed, console,
          "undelete -r " + ShellWord.of(prefix) + " " + FolderUndelete.DELETION + " " + deletion.value());
    List<String> done = new ArrayList<>();
    try {
      new BatchedTasks(client, console, "deleting").map(paths,
          (batching, path) -> Map.entry(path, delete(FolderOperations.forDelete(batching, deletion), path)), result -> {
            String path = result.getKey();
            done.add(path);
            if (!result.getValue().isEmpty() && !warned.contains(path))
              console.notice(path + ": " + result.getValue());
            console.out().println("deleted " + path);
          });
    } catch (CommandException e) {
      throw FolderOperations.stoppedError(e, done.size(), paths.size());
    }
    return ExitCode.OK;
  }

  /** Returns the server's warning, or an empty string. */
  private static String delete(SpikeClient client, String path) throws CommandException {
    try {
      return client.delete(new RemoveVersionsRequest(path, List.of(), true, OptionalLong.empty())).warning();
    } catch (SpikeException e) {
      throw FolderOperations.writeError(e, path,
          path + (e.outcomeUnknown() ? " may have been deleted." : " was not deleted."));
    }
  }
}
