package io.spike.store.policy;

import io.spike.api.secret.TransitPaths;
import io.spike.store.transit.TransitAction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds likely mistakes in policies. Reports nothing when it is unsure, unless a rule states otherwise. */
public final class PolicyLint {

  private static final String TENANTS = "tenants/";

  private PolicyLint() {}

  /** The lint rules. */
  public enum Rule {
    /** A pattern is not anchored at its start or at its end. */
    UNANCHORED("unanchored"),
    /** A dot in an ID pattern matches any character. */
    UNESCAPED_DOT("unescaped-dot"),
    /** A system tenant policy can reach the secrets of more than one tenant. Also reported if that is undecidable. */
    CROSSES_TENANTS("crosses-tenants"),
    /** Another policy allows all that this one does. */
    SHADOWED("shadowed"),
    /** No secret's path matches. */
    UNUSED("unused"),
    /** An exclusion matches none of the policy's paths. */
    INEFFECTIVE_EXCLUSION("ineffective-exclusion"),
    /** No issuer provides the policy's group. Found from the issuers, not by this class. */
    UNKNOWN_ISSUER("unknown-issuer"),
    /** An operator wrote a policy of a tenant that is closed to operators. Found from the log, not by this class. */
    OPERATOR_WRITTEN("operator-written"),
    /** A star follows a literal character. Like the following rules, found by {@link PolicyRisks}. */
    GLOB("glob"),
    /** A wildcard continues a name. */
    NO_BOUNDARY("no-boundary"),
    /** No caller can have an ID that matches. */
    UNTRUSTED_DOMAIN("untrusted-domain");

    private final String ruleId;

    Rule(String ruleId) {
      this.ruleId = ruleId;
    }

    /** Its name, which never changes. */
    public String ruleId() {
      return ruleId;
    }
  }

  /**
   * One finding.
   *
   * @param text one sentence without a full stop
   * @param advice an example of the mistake, and what to use instead; empty unless it is one of the {@link PolicyRisks}
   * @param field the pattern that lacks anchors or is a risk; empty for other findings
   */
  public record Finding(String policy, Rule rule, String text, String advice, String field) {

    public Finding(String policy, Rule rule, String text) {
      this(policy, rule, text, "", "");
    }
  }

  /**
   * Checks some policies of one tenant.
   *
   * @param policies the policies to check
   * @param all all active policies of that tenant, including these
   * @param isUsed whether a policy matches any existing secret; may return true if unknown
   */
  public static List<Finding> of(Collection<ActivePolicy> policies, PolicySet all, Predicate<ActivePolicy> isUsed) {
    List<Finding> findings = new ArrayList<>();
    for (ActivePolicy policy : policies) {
      String id = policy.text().spiffeIdPattern();
      String path = policy.text().widestPathPattern();
      if (!policy.text().isForGroup()) {
        checkAnchors(PatternMistake.ID_FIELD, id)
            .ifPresent(
                text -> findings.add(new Finding(policy.name(), Rule.UNANCHORED, text, "", PatternMistake.ID_FIELD)));
      }
      checkAnchors(PatternMistake.PATH_FIELD, path)
          .ifPresent(
              text -> findings.add(new Finding(policy.name(), Rule.UNANCHORED, text, "", PatternMistake.PATH_FIELD)));
      if (!policy.text().isForGroup() && hasBareDot(PatternTree.of(id))) {
        findings.add(new Finding(policy.name(), Rule.UNESCAPED_DOT,
            "an unescaped dot in spiffeidPattern matches any character; write \\."));
      }
      policy.mistakes(all.tenant()).stream().filter(mistake -> mistake.rule() == Rule.INEFFECTIVE_EXCLUSION)
          .forEach(mistake -> findings.add(new Finding(policy.name(), mistake.rule(), mistake.describe())));
      if (all.isSystem() && crossesTenants(policy.pathPrefix())
          && PathSearch.exists(List.of(path, "^" + TENANTS), List.of())
          && !policy.excludesAll(TENANTS, "[a-z0-9][a-z0-9-]*/.+")) {
        findings.add(new Finding(policy.name(), Rule.CROSSES_TENANTS,
            "pathPattern can match more than one tenant; start it with ^" + TENANTS
                + "<name>/ or another fixed prefix"));
      }
      all.findCoveringPolicy(policy).ifPresent(other -> findings.add(new Finding(policy.name(), Rule.SHADOWED,
          "policy " + other.name() + " already grants everything that this policy grants")));
      if (isForOldCipherPaths(policy)) {
        findings.add(new Finding(policy.name(), Rule.UNUSED, "pathPattern names a cipher path of SPIKE 0.8.0, "
            + "which has no effect; grant execute on ^" + ReservedPaths.CIPHER + "$ instead"));
      } else if (!ReservedPaths.isSecretIds(policy.pathPrefix()) && !isUsed.test(policy)) {
        findings.add(new Finding(policy.name(), Rule.UNUSED,
            describeUnused(policy.text()) + (CallerSegments.hasReference(path)
                ? "; {{name}} is literal text unless spiffeidPattern has (?P<name>...)"
                : "")));
      }
    }
    return findings;
  }

  private static String describeUnused(PolicyText text) {
    if (text.grantsTransit()) {
      return "pathPattern does not match an action on any existing transit key, such as " + TransitAction.PREFIX
          + "encrypt/KEY"
          + (text.pathPattern().contains("@")
              ? "; for another mount, it must spell out " + TransitPaths.MOUNTED_PREFIX
              : "");
    }
    return ReservedPaths.namesTransit(text.pathPattern())
        ? "pathPattern names transit paths, on which only execute has an effect; grant execute"
        : "pathPattern does not match any existing secret" + (text.hasExclusions() ? " that is not excluded" : "");
  }

  private static Optional<String> checkAnchors(String field, String pattern) {
    PatternTree tree = PatternTree.of(pattern);
    boolean start = isDelimited(tree, false);
    boolean end = isDelimited(tree, true);
    if (!(start && end) && tree instanceof PatternTree.Alternation) {
      return Optional.of(field + " has alternatives outside parentheses, so ^ and $ each anchor only one alternative");
    }
    return start && end
        ? Optional.empty()
        : Optional.of(field + (start ? "" : " can match in the middle of a string: start it with ^")
            + (start || end ? "" : ", and")
            + (end ? "" : (start ? "" : " it") + " allows any suffix: end it with $, or a folder with /.*$"));
  }

  private static boolean isForOldCipherPaths(ActivePolicy policy) {
    return policy.text().pathPattern().contains("cipher") && !policy.matchesPath(ReservedPaths.CIPHER)
        && (policy.matchesPath("spike/system/cipher/encrypt") || policy.matchesPath("spike/system/cipher/decrypt"));
  }

  /** Whether each alternative has an anchor there, or says with {@code .*} that any text is intended. */
  private static boolean isDelimited(PatternTree tree, boolean atEnd) {
    return tree.isBoundedBy(atEnd, element -> element.equals(new PatternTree.Anchor(atEnd))
        || (element instanceof PatternTree.Repeated(PatternTree part, int min, int max) && isDot(part) && min == 0
            && max == PatternTree.UNBOUNDED));
  }

  /** Whether a dot is neither escaped nor repeated. */
  private static boolean hasBareDot(PatternTree tree) {
    return switch (tree) {
      case PatternTree.Concatenation(List<PatternTree> parts) -> parts.stream().anyMatch(PolicyLint::hasBareDot);
      case PatternTree.Alternation(List<PatternTree> alternatives) ->
        alternatives.stream().anyMatch(PolicyLint::hasBareDot);
      case PatternTree.Repeated repeated -> !isDot(repeated.element()) && hasBareDot(repeated.element());
      default -> isDot(tree);
    };
  }

  static boolean isDot(PatternTree tree) {
    return tree instanceof PatternTree.Atom(String atom) && (atom.equals(".") || atom.equals("(?i)."));
  }

  private static boolean crossesTenants(String prefix) {
    return TENANTS.startsWith(prefix) || prefix.startsWith(TENANTS) && prefix.indexOf('/', TENANTS.length()) < 0;
  }
}
