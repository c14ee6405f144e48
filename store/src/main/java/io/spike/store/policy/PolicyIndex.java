package io.spike.store.policy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Finds the few policies that can match a caller and a path, by their literal prefixes. Immutable. */
final class PolicyIndex {

  private final List<ActivePolicy> all;
  private final Prefixes byCaller;
  private final Prefixes byPath;

  /** Keeps the order of the policies; {@code tenantPrefix} is the prefix of every full path in their tenant. */
  PolicyIndex(List<ActivePolicy> policies, String tenantPrefix) {
    all = policies;
    byCaller = new Prefixes(policies, ActivePolicy::callerPrefix);
    byPath = new Prefixes(policies, policy -> policy.text().form() == PatternForm.FULL
        ? policy.pathPrefix()
        : tenantPrefix + policy.pathPrefix());
  }

  List<ActivePolicy> all() {
    return all;
  }

  /** A superset of the policies that match this caller and path. */
  Iterable<ActivePolicy> candidates(String caller, String path) {
    List<List<ActivePolicy>> ofCaller = byCaller.of(caller);
    List<List<ActivePolicy>> ofPath = byPath.of(path);
    List<List<ActivePolicy>> fewer = count(ofCaller) < count(ofPath) ? ofCaller : ofPath;
    return () -> fewer.stream().flatMap(List::stream).iterator();
  }

  /** A superset of the policies that match this caller. */
  Iterable<ActivePolicy> candidates(String caller) {
    return () -> byCaller.of(caller).stream().flatMap(List::stream).iterator();
  }

  private static int count(List<List<ActivePolicy>> lists) {
    int count = 0;
    for (List<ActivePolicy> list : lists) {
      count += list.size();
    }
    return count;
  }

  /** Policies by prefix; a lookup computes one hash per distinct prefix length. */
  private static final class Prefixes {
    private final Map<String, List<ActivePolicy>> byPrefix = new HashMap<>();
    /** Longest first, so that the most specific prefix is tried first. */
    private final int[] lengths;

    private Prefixes(List<ActivePolicy> policies, Function<ActivePolicy, String> prefix) {
      for (ActivePolicy policy : policies) {
        byPrefix.computeIfAbsent(prefix.apply(policy), _ -> new ArrayList<>(1)).add(policy);
      }
      lengths = byPrefix.keySet().stream().mapToInt(text -> -text.length()).distinct().sorted().map(n -> -n).toArray();
    }

    private List<List<ActivePolicy>> of(String text) {
      List<List<ActivePolicy>> found = new ArrayList<>();
      for (int length : lengths) {
        List<ActivePolicy> here = length > text.length() ? null : byPrefix.get(text.substring(0, length));
        if (here != null) {
          found.add(here);
        }
      }
      return found;
    }
  }
}
