package io.spike.store.policy;

import java.util.List;
import java.util.function.Function;

/** Rewrites a policy without its {@link PatternMistake}s. The result can exceed the limits of a pattern, so validate it. */
public final class PolicyRepair {

  private PolicyRepair() {}

  /** The policy with the same effect. */
  public static PolicyText explicit(String tenant, PolicyText text) {
    return replace(tenant, text, PatternMistake::explicit);
  }

  /** The policy that its author probably meant. */
  public static PolicyText narrow(String tenant, PolicyText text) {
    PolicyText narrow = replace(tenant, text,
        mistake -> mistake.narrow().isEmpty() ? mistake.explicit() : mistake.narrow());
    // If it is unclear what was meant, escaped dots must not make the same access look like a repair.
    return text.isForGroup() || narrow.equals(explicit(tenant, text))
        ? narrow
        : new PolicyText(PatternSpelling.escapeTrustDomain(narrow.spiffeIdPattern()), narrow.pathPattern(),
            narrow.permissions(), narrow.form(), narrow.excludePatterns(), narrow.period());
  }

  /** The policy with an alternative that spells out the path for writing policies. */
  public static PolicyText withPolicyWrites(PolicyText text) {
    return new PolicyText(text.spiffeIdPattern(), text.pathPattern() + "|" + Literals.exactly(ReservedPaths.ACL),
        text.permissions(), text.form(), text.excludePatterns(), text.period());
  }

  private static PolicyText replace(String tenant, PolicyText text, Function<PatternMistake, String> spelling) {
    List<PatternMistake> mistakes = PatternMistake.findAll(tenant, text);
    PolicyText repaired = new PolicyText(replace(mistakes, PatternMistake.ID_FIELD, text.spiffeIdPattern(), spelling),
        replace(mistakes, PatternMistake.PATH_FIELD, text.pathPattern(), spelling), text.permissions(), text.form(),
        List.of(), text.period());
    // A narrower path pattern can leave an exclusion without effect.
    List<String> exclusions = text.excludePatterns().stream()
        .map(each -> replace(mistakes, PatternMistake.EXCLUSIONS_FIELD, each, spelling))
        .filter(each -> !each.isEmpty() && PatternMistake.hasEffect(repaired, each)).distinct().toList();
    if (text.hasExclusions() && exclusions.isEmpty()) {
      // Any exclusion, even one without effect, withholds these paths.
      String withheld = ReservedPaths.withheldByExclusions(tenant, text.form());
      return repaired.withExcludePatterns(PatternMistake.hasEffect(repaired, withheld) ? List.of(withheld) : List.of());
    }
    return repaired.withExcludePatterns(exclusions);
  }

  private static String replace(List<PatternMistake> mistakes, String field, String pattern,
      Function<PatternMistake, String> spelling) {
    return mistakes.stream().filter(each -> each.field().equals(field) && each.pattern().equals(pattern)).findFirst()
        .map(spelling).orElse(pattern);
  }
}
