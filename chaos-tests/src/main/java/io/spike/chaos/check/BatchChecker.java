package io.spike.chaos.check;

import io.spike.chaos.history.Event.BatchedWrite;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import java.util.List;

/** Checks that no write in a batch was lost or applied twice, and that no refused one took effect. */
public final class BatchChecker implements Checker {
  @Override
  public List<String> check(History history) {
    List<BatchedWrite> writes = history.eventsOfType(BatchedWrite.class).toList();
    if (writes.stream().noneMatch(write -> write.outcome() == Outcome.OK)) {
      return List.of("no batch was acknowledged");
    }
    return writes.stream().filter(write -> switch (write.outcome()) {
      case OK -> write.versions() != 1;
      case UNKNOWN -> write.versions() > 1;
      default -> write.versions() != 0;
    }).map(write -> "%s ended as %s and has %d versions".formatted(write.key(), write.outcome(), write.versions()))
        .toList();
  }
}
