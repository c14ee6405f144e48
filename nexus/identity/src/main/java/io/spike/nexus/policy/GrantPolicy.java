package io.spike.nexus.policy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.access.AccessLevel;
import io.spike.api.secret.Validation;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.PolicyPeriod;
import io.spike.store.policy.PolicyText;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A policy that is a grant: it has a grant's name, and exactly the text of one level on one target.
 *
 * @param subject from its name, which any author can choose, so it must be checked against the pattern before it is shown; empty if the name was too long for it
 */
public record GrantPolicy(ActivePolicy policy, String subject, GrantTarget target, AccessLevel level) {

  /** A subject can have one grant of each kind on a target, so that none changes another. */
  public enum Kind {
    PERMANENT("grant:"), TEMPORARY("temporary:"), ON_DEMAND("on-demand:"), STARTED("started:");

    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }

    public static Kind of(PolicyPeriod period) {
      if (period.isOnDemand()) {
        return ON_DEMAND;
      }
      return period.isStarted() ? STARTED : period.isLimited() ? TEMPORARY : PERMANENT;
    }

    /** The start of its policies' names. */
    public String prefix() {
      return prefix;
    }
  }

  public static String nameOf(String subject, GrantTarget target) {
    return nameOf(Kind.PERMANENT, subject, target);
  }

  public static String nameOf(Kind kind, String subject, GrantTarget target) {
    String hashedTarget = kind.prefix + subject + ":" + hash(target.toString());
    return Stream.of(kind.prefix + subject + ":" + target, hashedTarget)
        .filter(name -> Validation.policyName(name) == null)
        .findFirst()
        .orElseGet(() -> kind.prefix + hash(hashedTarget));
  }

  /** A collision grants nothing, because a grant never replaces a policy of another target or subject. */
  private static String hash(String text) {
    return UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).toString();
  }

  public static Optional<GrantPolicy> of(ActivePolicy policy) {
    String prefix = Kind.of(policy.text().period()).prefix;
    PolicyText text = policy.text().withPeriod(PolicyPeriod.ALWAYS);
    if (!policy.name().startsWith(prefix) || text.form() != PatternForm.FULL) {
      return Optional.empty();
    }
    return GrantTarget.ofPattern(text.pathPattern()).flatMap(target -> target.levels().stream().filter(level -> {
      PolicyText expected = target.toDraft(policy.name(), text.spiffeIdPattern(), level).toPolicyText("");
      return expected.isRestrictionOf(text) && text.isRestrictionOf(expected);
    }).findFirst().map(
        level -> new GrantPolicy(policy, subjectIn(policy.name().substring(prefix.length()), target), target, level)));
  }

  private static String subjectIn(String name, GrantTarget target) {
    return Stream.of(":" + target, ":" + hash(target.toString())).filter(name::endsWith)
        .map(suffix -> name.substring(0, name.length() - suffix.length())).findFirst().orElse("");
  }

  public PolicyPeriod period() {
    return policy.text().period();
  }

  public Kind kind() {
    return Kind.of(period());
  }

  /** The SPIFFE ID pattern, or the group. */
  public String grantee() {
    return policy.text().spiffeIdPattern();
  }
}
