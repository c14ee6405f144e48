package io.spike.store.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the mistakes by which a policy grants something other than its author meant. Needs no other policy and no secret. */
public final class PolicyRisks {

  static final String PATH_FIELD = "pathPattern";
  static final String ID_FIELD = "spiffeidPattern";

  private PolicyRisks() {}

  /**
   * One mistake.
   *
   * @param text starts with the field's name
   * @param example what the policy does that was probably not meant, as a clause
   * @param subject whom the author probably meant; empty if that is unclear
   * @param path the secret or folder that the author probably meant; empty if that is unclear
   */
  public record Risk(PolicyLint.Rule rule, String field, String text, String example, String subject, String path) {}

  /** @param tenant the policy's own; empty for the system tenant */
  public static List<Risk> of(String tenant, ActivePolicy policy, Set<String> trustDomains) {
    PolicyText text = policy.text();
    String pattern = text.widestPathPattern();
    String root = text.form() == PatternForm.FULL ? "" : "tenants/" + tenant + "/";
    Optional<LoosePattern> loosePath = LoosePattern.find(pattern, "-admin")
        // A tenant's policy grants nothing outside the tenant, and an exclusion can supply the boundary.
        .filter(loose -> loose.unintended().isEmpty() || (policy.matchesPath(loose.unintended())
            && (tenant.isEmpty() || (root + loose.unintended()).startsWith("tenants/" + tenant + "/"))));
    Optional<LoosePattern> looseId = text.isForGroup()
        ? Optional.empty()
        : LoosePattern.find(text.spiffeIdPattern(), "-preview");
    String subject = text.isForGroup()
        ? text.spiffeIdPattern()
        : Literals.findExact(text.spiffeIdPattern())
            .or(() -> looseId.filter(loose -> loose.isLiteral() && loose.rule() != PolicyLint.Rule.GLOB)
                .map(LoosePattern::stem))
            .orElse("");
    String path = loosePath.filter(LoosePattern::isLiteral).map(loose -> loose.stem() + "/")
        .or(() -> Literals.findPrefix(pattern).filter(prefix -> prefix.endsWith("/")))
        .or(() -> Literals.findExact(pattern)).map(root::concat).orElse("");

    List<Risk> risks = new ArrayList<>();
    looseId.ifPresent(loose -> risks
        .add(new Risk(loose.rule(), ID_FIELD, describe(ID_FIELD, loose), example("", loose, "/web"), subject, path)));
    loosePath.ifPresent(loose -> risks
        .add(new Risk(loose.rule(), PATH_FIELD, describe(PATH_FIELD, loose), example(root, loose, "/db"), subject,
            path)));
    // An exclusion that matches too much grants nothing, so only a glob is a risk there.
    text.excludePatterns().stream().flatMap(exclusion -> LoosePattern.find(exclusion, "-admin").stream())
        .filter(loose -> loose.rule() == PolicyLint.Rule.GLOB)
        .forEach(glob -> risks.add(new Risk(glob.rule(), "excludePatterns", describe("excludePatterns", glob),
            (glob.isLiteral() && policy.matchesPath(glob.stem() + "/db")
                ? "the policy grants " + root + glob.stem() + "/db; "
                : "") + "write .* for any text",
            subject, "")));
    if (tenant.isEmpty() && text.permits(Permission.WRITE) && policy.appliesTo(ReservedPaths.ACL, Permission.WRITE)
        && !pattern.contains("acl")) {
      risks.add(new Risk(PolicyLint.Rule.WRITES_POLICIES, PATH_FIELD,
          PATH_FIELD + " lets its holders write policies, and so give themselves any access",
          "it also matches " + ReservedPaths.ACL + ", which the exclusion ^spike/system/.*$ would prevent", subject,
          ""));
    }
    if (!text.isForGroup() && !trustDomains.isEmpty()
        && trustDomains.stream().noneMatch(domain -> policy.matchesAnyCallerWithPrefix("spiffe://" + domain + "/"))) {
      risks.add(new Risk(PolicyLint.Rule.UNTRUSTED_DOMAIN, ID_FIELD,
          ID_FIELD + " matches no ID in a trust domain that this cluster accepts",
          "it grants nothing, and 'spike whoami' shows your trust domain", "", path));
    }
    return risks;
  }

  private static String describe(String field, LoosePattern loose) {
    return field + switch (loose.rule()) {
      case GLOB -> " looks like a glob, but in a regular expression * repeats the character before it";
      case NO_BOUNDARY -> " has no slash before its wildcard, so it matches every name with that beginning";
      default -> " can match a part of a longer name";
    };
  }

  private static String example(String root, LoosePattern loose, String child) {
    return loose.unintended().isEmpty()
        ? loose.isLiteral()
            ? "it does not match " + root + loose.stem() + child
            : "write [^/]* for any text within a segment"
        : "it also matches " + root + loose.unintended();
  }
}
