package io.spike.chaos.check;

import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Event.StoredVersion;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that every stored version comes from its own write, and that no refused write took effect. */
public final class ExactlyOnceChecker implements Checker {

  @Override
  public List<String> check(History history) {
    Map<String, List<StoredVersion>> stored = new HashMap<>(DurabilityChecker.storedVersionsByRequestId(history));
    List<String> violations = new ArrayList<>();
    for (Operation write : DurabilityChecker.registerWrites(history)) {
      List<StoredVersion> versions = stored.remove(write.request().id());
      int allowed = write.is(Outcome.OK) || write.is(Outcome.UNKNOWN) ? 1 : 0;
      if (versions != null && versions.size() > allowed) {
        violations.add("%s ended as %s and created versions %s".formatted(write, write.result().outcome(),
            versions.stream().map(StoredVersion::version).toList()));
      }
    }
    stored.values().stream().flatMap(List::stream).forEach(version -> violations.add("no request wrote " + version));
    return violations;
  }
}
