package io.spike.api;

import io.spike.api.cluster.ProblemCode;
import java.util.List;

/**
 * Something that is broken, missing or unknown in a cluster.
 *
 * @param code a stable name, such as {@code no-backup}; later versions add codes
 * @param severity {@code outage} if the cluster serves no reads; otherwise {@code critical}, {@code warning} or {@code unknown}
 * @param consequence what the problem means for users, as a sentence
 * @param details what was found and where, as clauses
 * @param remedy what to do, in sentences
 * @param command the next command, which repairs the problem, shows its cause or confirms the repair
 * @param accepted whether the responding node lists the code in {@code SPIKE_ACCEPTED_PROBLEMS}
 */
@Json
public record ClusterProblem(String code, String severity, String consequence, List<String> details, String remedy,
    String command, boolean accepted) {

  public ClusterProblem {
    details = List.copyOf(details);
  }

  public boolean isOutage() {
    return severity.equals(ProblemCode.Severity.OUTAGE.wire());
  }
}
