package io.spike.store.policy;

import com.google.re2j.Pattern;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Proves from the patterns alone that a policy applies to every possible secret in a folder, apart from {@link ReservedPaths}. */
public final class FolderCoverage {

  /** Bounds the work, because each proof can need automata. */
  private static final int MAX_CANDIDATES = 8;

  private FolderCoverage() {}

  /**
   * A policy that grants the permission on the whole folder; empty also if that is undecidable.
   *
   * @param sets the policies that apply to the folder's tenant
   * @param folder its path is empty or ends with a slash
   */
  public static Optional<ActivePolicy> findPolicy(List<PolicySet> sets, String caller, TenantPath folder,
      Permission permission) {
    return sets.stream().flatMap(set -> set.all().stream().filter(policy -> set.grants(policy, permission)))
        // Two different names rule out a policy that requires the caller's own name at this depth.
        .filter(policy -> Stream.of("a", "b")
            .allMatch(name -> policy.matches(caller, folder.fullPath() + name, folder.path() + name, permission)))
        .limit(MAX_CANDIDATES).filter(policy -> covers(policy.text(), folder)).findFirst();
  }

  private static boolean covers(PolicyText policy, TenantPath folder) {
    String start = "^" + Pattern.quote(policy.form() == PatternForm.FULL ? folder.fullPath() : folder.path());
    String anyPath = start + ".+$";
    // A grant on a whole tenant excludes the paths that stand for operations.
    List<String> reserved = folder.path().isEmpty() ? List.of(start + "spike/system/") : List.of();
    return !PathSearch.exists(List.of(anyPath), List.of(policy.widestPathPattern()))
        && policy.excludePatterns().stream()
            .noneMatch(excluded -> PathSearch.exists(List.of(anyPath, excluded), reserved));
  }
}
