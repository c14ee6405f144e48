package io.spike.cli.secret;

import io.spike.api.RotationCopiesResponse;
import io.spike.cli.command.Console;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.stream.Collectors;

/** Points out where a rule's credential is held without the controller updating it. */
final class RotationCopies {
  private RotationCopies() {}

  /** A failure makes the result incomplete, because the command has done its main work. */
  static RotationCopiesResponse find(SpikeClient client, String path) {
    try {
      return client.rotations().copies(path);
    } catch (SpikeException e) {
      return new RotationCopiesResponse(List.of(), List.of(), String.valueOf(e.getMessage()), null);
    }
  }

  static void print(RotationCopiesResponse found, Console console) {
    if (!found.copies().isEmpty())
      console.notice("warning: rotations do not update these copies: " + found.copies().stream()
          .map(copy -> copy.path() + "#" + copy.key()).collect(Collectors.joining(", "))
          + "; add them with 'spike secret rotation set --derive'");
    if (!found.incomplete().isEmpty())
      console.notice("the search for copies that rotations do not update is incomplete: " + found.incomplete());
    found.syncedPaths().forEach(path -> console
        .notice(path + " is synced to Kubernetes: the pods that hold it are unknown, and no rotation waits for them"));
  }
}
