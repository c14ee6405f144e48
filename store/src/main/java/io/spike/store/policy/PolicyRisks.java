package io.spike.store.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the mistakes by which a policy grants something other than its author meant. Needs no other policy and no secret. */
public final class PolicyRisks {

  private PolicyRisks() {}

  /**
   * One mistake.
   *
   * @param text names the field or the exclusion
   * @param example what the policy does that was probably not meant, and what to write instead
   * @param subject whom the author probably meant; empty if that is unclear
   * @param path the secret or folder that the author probably meant; empty if that is unclear
   */
  public record Risk(PolicyLint.Rule rule, String field, String text, String example, String subject, String path) {}

  /** @param tenant the policy's own; empty for the system tenant */
  public static List<Risk> of(String tenant, ActivePolicy policy, Set<String> trustDomains) {
    PolicyText text = policy.text();
    String pattern = text.widestPathPattern();
    String subject = text.isForGroup()
        ? text.spiffeIdPattern()
        : Literals.findExact(text.spiffeIdPattern())
            .or(() -> PatternMistake.findLooseId(text)
                .filter(loose -> loose.isLiteral() && loose.rule() != PolicyLint.Rule.GLOB).map(LoosePattern::stem))
            .orElse("");
    Optional<LoosePattern> loosePath = PatternMistake.findLoosePath(tenant, text);
    String path = loosePath.filter(LoosePattern::isLiteral).map(loose -> loose.stem() + "/")
        .or(() -> Literals.findPrefix(pattern).filter(prefix -> prefix.endsWith("/")))
        .or(() -> Literals.findExact(pattern)).map(PatternMistake.root(tenant, text)::concat).orElse("");

    List<Risk> risks = new ArrayList<>();
    policy.mistakes(tenant).forEach(mistake -> risks.add(new Risk(mistake.rule(), mistake.field(), mistake.cause(),
        mistake.example() + "; " + mistake.advice(), subject, path)));
    if (!text.isForGroup() && !trustDomains.isEmpty()
        && trustDomains.stream().noneMatch(domain -> policy.matchesAnyCallerWithPrefix("spiffe://" + domain + "/"))) {
      risks.add(new Risk(PolicyLint.Rule.UNTRUSTED_DOMAIN, PatternMistake.ID_FIELD,
          PatternMistake.ID_FIELD + " matches no ID in a trust domain that this cluster accepts",
          "it grants nothing, and 'spike whoami' shows your trust domain", "", path));
    }
    return risks;
  }
}
