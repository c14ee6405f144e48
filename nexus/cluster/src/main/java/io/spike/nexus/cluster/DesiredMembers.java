package io.spike.nexus.cluster;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The nodes that a StatefulSet should have: the pods {@code NAME-0} to {@code NAME-(replicas - 1)}. */
record DesiredMembers(String statefulSet, int replicas) {

  /** Not {@code spec.replicas}, so that {@code kubectl scale} can stop the pods without removing them from the cluster. */
  static final String ANNOTATION = "spike.ist/nexus-replicas";

  /** @param replicas the annotation's value; empty if it is missing */
  static DesiredMembers of(String statefulSet, String replicas) throws IOException {
    if (!replicas.matches("[1-9][0-9]?")) {
      throw new IOException("the annotation " + ANNOTATION + " must be a number of nodes from 1 to 99");
    }
    return new DesiredMembers(statefulSet, Integer.parseInt(replicas));
  }

  List<String> names() {
    return IntStream.range(0, replicas).mapToObj(ordinal -> statefulSet + "-" + ordinal).toList();
  }

  /** False for a node that is not a pod of the StatefulSet: an operator added it, and decides about it. */
  boolean isSurplus(String node) {
    return node.matches(Pattern.quote(statefulSet) + "-(0|[1-9][0-9]*)") && !names().contains(node);
  }
}
