package io.spike.chaos.check;

import static java.util.stream.Collectors.groupingBy;

import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Event.StoredVersion;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Workload;
import java.util.List;
import java.util.Map;

/** Checks that every acknowledged write is stored after the run, under the version that the client was given. */
public final class DurabilityChecker implements Checker {

  @Override
  public List<String> check(History history) {
    Map<String, List<StoredVersion>> stored = storedVersionsByRequestId(history);
    return registerWrites(history).stream().filter(write -> write.is(Outcome.OK))
        .filter(write -> stored.getOrDefault(write.request().id(), List.of()).stream()
            .noneMatch(version -> version.key().equals(write.key()) && version.version() == write.result().version()
                && version.data().entrySet().containsAll(write.request().data().entrySet())))
        .map(write -> write + " was acknowledged as version " + write.result().version() + " and is lost").toList();
  }

  public static long acknowledgedWrites(History history) {
    return registerWrites(history).stream().filter(write -> write.is(Outcome.OK)).count();
  }

  static List<Operation> registerWrites(History history) {
    return history.operations()
        .filter(operation -> operation.is(Workload.REGISTER) && operation.request().action().createsVersion()).toList();
  }

  static Map<String, List<StoredVersion>> storedVersionsByRequestId(History history) {
    return history.eventsOfType(StoredVersion.class)
        .collect(groupingBy(version -> version.data().getOrDefault(Request.REQUEST_ID_FIELD, "")));
  }
}
