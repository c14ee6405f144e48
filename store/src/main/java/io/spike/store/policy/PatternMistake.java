package io.spike.store.policy;

import com.google.re2j.Pattern;
import io.spike.store.policy.PatternSpelling.Use;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A pattern that does not match what it appears to. No new policy may have one.
 *
 * @param field the JSON name of the pattern's field
 * @param cause starts with the field's name
 * @param example what the policy does that was probably not meant, as a clause
 * @param narrow the pattern that its author probably meant; empty if that is unclear
 * @param explicit a pattern with the same effect that shows it; empty for an exclusion without any effect
 */
public record PatternMistake(PolicyLint.Rule rule, String field, String pattern, String cause, String example,
    String narrow, String explicit) {

  static final String PATH_FIELD = "pathPattern";
  static final String ID_FIELD = "spiffeidPattern";
  static final String EXCLUSIONS_FIELD = "excludePatterns";

  /** @param tenant the policy's own; empty for the system tenant */
  public static List<PatternMistake> findAll(String tenant, PolicyText text) {
    List<PatternMistake> found = new ArrayList<>();
    findLooseId(text).ifPresent(loose -> {
      PatternSpelling spelling = new PatternSpelling(text.spiffeIdPattern(), Use.ID, false, "");
      found.add(of(loose, ID_FIELD, example("", loose, "/web", spelling.narrow()), spelling));
    });
    findLoosePath(tenant, text).ifPresent(loose -> {
      PatternSpelling spelling = new PatternSpelling(text.pathPattern(),
          isFullInTenant(tenant, text) ? Use.FULL_PATH_IN_TENANT : Use.PATH,
          CallerSegments.isUsedBy(text.spiffeIdPattern(), text.pathPattern()), tenant);
      found.add(of(loose, PATH_FIELD, example(rootOfExample(tenant, text, loose), loose, "/db",
          CallerSegments.widen(text.spiffeIdPattern(), spelling.narrow())), spelling));
    });
    text.excludePatterns().forEach(exclusion -> findGlob(tenant, text, exclusion)
        .or(() -> findIneffective(tenant, text, exclusion)).ifPresent(found::add));
    return found;
  }

  public boolean isInExclusion() {
    return field.equals(EXCLUSIONS_FIELD);
  }

  /** What to write instead, as a clause. */
  public String advice() {
    if (isInExclusion()) {
      return (narrow.isEmpty() ? "correct it" : "write " + narrow) + ", or "
          + (explicit.isEmpty() ? "remove it" : explicit + " if you mean that");
    }
    return "write " + narrow + ", or " + explicit + " if you mean that";
  }

  /** The cause, an example and what to write instead. */
  public String describe() {
    return cause + ": " + example + "; " + advice();
  }

  /** Omits the patterns, which reveal who may do what. */
  @Override
  public String toString() {
    return rule.ruleId() + " in " + field;
  }

  static Optional<LoosePattern> findLooseId(PolicyText text) {
    return text.isForGroup() ? Optional.empty() : LoosePattern.find(text.spiffeIdPattern(), "-preview", _ -> true);
  }

  static Optional<LoosePattern> findLoosePath(String tenant, PolicyText text) {
    return LoosePattern.find(text.widestPathPattern(), "-admin",
        alternative -> isFullInTenant(tenant, text) && LoosePattern.beginsWithTenants(alternative));
  }

  /** What precedes the paths that the policy's patterns see. */
  static String root(String tenant, PolicyText text) {
    return text.form() == PatternForm.FULL ? "" : "tenants/" + tenant + "/";
  }

  /** A tenant's policy grants nothing outside the tenant, whichever alternative matches. */
  private static String rootOfExample(String tenant, PolicyText text, LoosePattern loose) {
    return isFullInTenant(tenant, text) && !loose.stem().startsWith("tenants/")
        ? "tenants/" + tenant + "/"
        : root(tenant, text);
  }

  private static boolean isFullInTenant(String tenant, PolicyText text) {
    return !tenant.isEmpty() && text.form() == PatternForm.FULL;
  }

  private static PatternMistake of(LoosePattern loose, String field, String example, PatternSpelling spelling) {
    return new PatternMistake(loose.rule(), field, spelling.pattern(), field + switch (loose.rule()) {
      case GLOB -> " looks like a glob, but in a regular expression * repeats the character before it";
      case NO_BOUNDARY -> " has no slash before its wildcard, so it matches every name with that beginning";
      default -> " can match a part of a longer name";
    }, example, spelling.narrow(), spelling.explicit());
  }

  /** Names nothing that the {@code narrow} spelling matches too, because that would not repair the example. */
  private static String example(String root, LoosePattern loose, String child, String narrow) {
    if (loose.unintended().isEmpty()) {
      return loose.isLiteral() ? "it does not match " + root + loose.stem() + child : "the * matches no other text";
    }
    boolean isStillMatched = PolicyPattern.validationError(PATH_FIELD, narrow, Integer.MAX_VALUE) == null
        && Stream.of(loose.unintended(), root + loose.unintended())
            .anyMatch(name -> Pattern.compile(narrow).matcher(name).find());
    return isStillMatched ? "it does not show which names it matches" : "it also matches " + root + loose.unintended();
  }

  /** An exclusion that matches too much grants nothing, so of the loose patterns only a glob is a mistake there. */
  private static Optional<PatternMistake> findGlob(String tenant, PolicyText text, String exclusion) {
    return LoosePattern.findGlob(exclusion).map(glob -> {
      PatternMistake mistake = of(glob, EXCLUSIONS_FIELD, glob.isLiteral() && glob.unintended().isEmpty()
          ? "it does not exclude " + root(tenant, text) + glob.stem() + "/db"
          : "the * matches no other text", new PatternSpelling(exclusion, Use.EXCLUSION, false, ""));
      return new PatternMistake(mistake.rule, mistake.field, exclusion, mistake.cause, mistake.example,
          findIneffective(tenant, text, mistake.narrow).map(PatternMistake::narrow).orElse(mistake.narrow),
          findIneffective(tenant, text, mistake.explicit).map(PatternMistake::explicit).orElse(mistake.explicit));
    });
  }

  private static Optional<PatternMistake> findIneffective(String tenant, PolicyText text, String exclusion) {
    String own = "tenants/" + tenant + "/";
    String start = exclusion.startsWith("^") ? "^" : "";
    String rest = exclusion.substring(start.length());
    boolean hasOtherForm = text.form() == PatternForm.INNER && rest.startsWith(own);
    boolean hasEffect = hasEffect(text, exclusion);
    if (hasEffect && !hasOtherForm) {
      return Optional.empty();
    }
    String folder = PatternShape.of(text.widestPathPattern()).prefix().replaceFirst("[^/]*$", "");
    String narrow = Stream
        .of(hasOtherForm ? "^" + rest.substring(own.length()) : "^" + Literals.quote(folder) + rest)
        .filter(each -> PolicyPattern.validationError(EXCLUSIONS_FIELD, each, Integer.MAX_VALUE) == null
            && (hasOtherForm || !rest.startsWith("tenants/")) && hasEffect(text, each))
        .findFirst().orElse("");
    return Optional.of(new PatternMistake(PolicyLint.Rule.INEFFECTIVE_EXCLUSION, EXCLUSIONS_FIELD, exclusion,
        "the exclusion " + exclusion
            + (hasEffect ? " is a full path in a policy with relative ones" : " matches no path that pathPattern does"),
        "both are matched against the "
            + (text.form() == PatternForm.FULL ? "full path" : "path relative to the tenant"),
        narrow, hasEffect ? start + "(tenants)" + rest.substring("tenants".length()) : ""));
  }

  /** Also true if that is undecidable. */
  static boolean hasEffect(PolicyText text, String exclusion) {
    return PathSearch.exists(List.of(text.widestPathPattern(), exclusion), List.of());
  }
}
