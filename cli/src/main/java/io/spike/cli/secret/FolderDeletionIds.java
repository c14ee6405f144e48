package io.spike.cli.secret;

import io.spike.api.AsOf;
import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoStep;
import io.spike.api.secret.DeletionId;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeClient;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Lets a repeated {@code delete -r} continue the deletion that was interrupted, so that one undo restores all of it. */
final class FolderDeletionIds {

  private FolderDeletionIds() {}

  /**
   * The ID of the folder's latest deletion if that left some of {@code paths} behind, and otherwise a new one.
   *
   * @param paths the secrets that are about to be deleted
   */
  static DeletionId choose(SpikeClient client, Console console, String prefix, List<String> paths)
      throws CommandException {
    List<UndoStep> deleted = UndoPlan
        .fetch(client, console, List.of(prefix), new UndoPlanRequest(prefix, true, "", "", "", false, "")).steps()
        .stream()
        .filter(step -> new DeletionId(step.deletion()).isOfFolder(prefix)).toList();
    UndoStep last = deleted.stream().max(Comparator.comparing(UndoStep::before)).orElse(null);
    if (last == null || last.status() == UndoStep.Status.DONE)
      return DeletionId.randomForFolder(prefix);
    Set<String> leftBehind = new HashSet<>(
        FolderOperations.listLiveSecrets(client.with(client.options().withAsOf(new AsOf.At(last.before()))), prefix));
    leftBehind.remove(last.path());
    return paths.stream().anyMatch(leftBehind::contains)
        ? new DeletionId(last.deletion())
        : DeletionId.randomForFolder(prefix);
  }
}
