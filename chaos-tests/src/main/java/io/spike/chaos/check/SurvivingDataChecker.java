package io.spike.chaos.check;

import io.spike.chaos.history.Event.Copy;
import io.spike.chaos.history.Event.WrongStatus;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Seconds;
import java.util.List;
import java.util.stream.Stream;

/**
 * After some nodes lose their disks, checks that restarts in any order leave the other nodes' data intact, and that no
 * node's status misleads an operator into destroying it.
 */
public final class SurvivingDataChecker implements Checker {

  @Override
  public List<String> check(History history) {
    return Stream.concat(
        history.eventsOfType(Copy.class).filter(copy -> copy.found() < copy.held())
            .map(copy -> "%s held %d entries, but only %d can be exported".formatted(copy.node(), copy.held(),
                copy.found())),
        history.eventsOfType(WrongStatus.class)
            .map(status -> "the status of %s %s at %s".formatted(status.node(), status.problem(),
                Seconds.format(status.time()))))
        .toList();
  }
}
