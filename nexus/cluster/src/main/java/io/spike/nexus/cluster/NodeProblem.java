package io.spike.nexus.cluster;

import io.spike.api.cluster.ProblemCode;
import java.util.Optional;

/**
 * A problem that a node has found by itself, and reports to its peers.
 *
 * @param detail what it found, as a clause without any tenant's names or paths
 */
public record NodeProblem(ProblemCode code, String detail) {

  /** Keeps the text within the limit of {@link java.io.DataOutput#writeUTF}. */
  private static final int MAX_DETAIL_LENGTH = 4000;

  public NodeProblem {
    detail = truncate(detail);
  }

  static String truncate(String detail) {
    return detail.substring(0, Math.min(detail.length(), MAX_DETAIL_LENGTH));
  }

  /** No problem if the clause is absent or empty. */
  public static Optional<NodeProblem> of(ProblemCode code, Optional<String> detail) {
    return detail.filter(text -> !text.isEmpty()).map(text -> new NodeProblem(code, text));
  }

  /** A check that has no result. */
  public static NodeProblem unknown(String detail) {
    return new NodeProblem(ProblemCode.STATUS_INCOMPLETE, detail);
  }

  static NodeProblem fromWire(String code, String detail) {
    return ProblemCode.fromWire(code).map(known -> new NodeProblem(known, detail))
        .orElseGet(() -> unknown("its newer version reports " + code + ": " + detail));
  }
}
