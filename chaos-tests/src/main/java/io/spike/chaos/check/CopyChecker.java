package io.spike.chaos.check;

import io.spike.chaos.history.Event.Copy;
import io.spike.chaos.history.Event.WrongStatus;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Seconds;
import java.util.List;
import java.util.stream.Stream;

/** Checks that no sequence of starts destroys a copy of the data, and that no node's status leads an operator to do so. */
public final class CopyChecker implements Checker {

  @Override
  public List<String> check(History history) {
    return Stream.concat(
        history.of(Copy.class).filter(copy -> copy.found() < copy.held())
            .map(copy -> "%s held %d entries, but only %d can be exported".formatted(copy.node(), copy.held(),
                copy.found())),
        history.of(WrongStatus.class)
            .map(status -> "the status of %s %s at %s".formatted(status.node(), status.problem(),
                Seconds.of(status.time()))))
        .toList();
  }
}
