package io.spike.nexus.cluster;

import io.spike.api.ClusterProblem;
import io.spike.api.cluster.ProblemCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Collects problems by code, and merges the details that several servers report alike. Not thread-safe. */
final class ProblemList {

  private final Map<ProblemCode, Map<String, Set<String>>> serversByDetail = new EnumMap<>(ProblemCode.class);

  void add(ProblemCode code) {
    serversByDetail.putIfAbsent(code, new LinkedHashMap<>());
  }

  void add(ProblemCode code, String detail) {
    servers(code, detail);
  }

  void add(ProblemCode code, String server, String detail) {
    servers(code, detail).add(server);
  }

  private Set<String> servers(ProblemCode code, String detail) {
    return serversByDetail.computeIfAbsent(code, _ -> new LinkedHashMap<>()).computeIfAbsent(detail,
        _ -> new TreeSet<>());
  }

  /** Most severe first. */
  List<ClusterProblem> toList(Set<ProblemCode> accepted) {
    List<ClusterProblem> problems = new ArrayList<>();
    serversByDetail.forEach((code, details) -> problems.add(
        code.toProblem(details.entrySet().stream().map(ProblemList::describe).toList(), accepted.contains(code))));
    return problems;
  }

  private static String describe(Map.Entry<String, Set<String>> detail) {
    return detail.getValue().isEmpty()
        ? detail.getKey()
        : String.join(", ", detail.getValue()) + ": " + detail.getKey();
  }
}
