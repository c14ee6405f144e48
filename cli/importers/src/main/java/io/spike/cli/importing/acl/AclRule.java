package io.spike.cli.importing.acl;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rule whose templates are filled in.
 *
 * @param isUncertain whether it matches only an unknown part of {@code glob}
 */
public record AclRule(VaultRule source, PathGlob glob, boolean isUncertain) {
  /** A template that is not a whole segment with a variable. */
  private static final Pattern UNKNOWN_PART = Pattern.compile("(?<=[^/])\\{\\{|\\{\\{(?!\\w+}}(/|$))");

  /** Vault's order for two rules that match one path, up to their length. */
  private static final Comparator<PathGlob> PRIORITY = Comparator.comparing(PathGlob::isExact)
      .thenComparingInt(PathGlob::firstWildcard)
      .thenComparingInt(glob -> glob.isExact() ? 0 : glob.segments().get(glob.firstWildcard()).text().length())
      .thenComparing(glob -> !glob.isDeep()).thenComparingLong(glob -> -plusCount(glob));

  static AclRule of(VaultRule source, String path) {
    Matcher unknown = UNKNOWN_PART.matcher(path);
    if (unknown.find())
      return new AclRule(source, PathGlob.parse(path.substring(0, unknown.start()) + "*"), true);
    // Vault ranks a path with wildcards by its first plus sign, even if that one is literal.
    return new AclRule(source, PathGlob.parse(path),
        ("/" + path).contains("/+") && path.matches(".*([^/]\\+|\\+[^/]).*"));
  }

  private static long plusCount(PathGlob glob) {
    return glob.segments().stream().filter(GlobSegment::isWildcard).count() - (glob.isDeep() ? 1 : 0);
  }

  boolean mayGrant(String capability) {
    return source.isGranting() && source.capabilities().contains(capability);
  }

  boolean grants(String capability) {
    return !mayRefuse(capability) && !isUncertain;
  }

  boolean mayRefuse(String capability) {
    return !mayGrant(capability) || source.isConditional();
  }

  /** Whether it also restricts other rules for the same path. Otherwise Vault adds up their capabilities. */
  boolean restrictsSamePath() {
    return source.isConditional() || source.capabilities().contains(VaultRule.DENY);
  }

  /** Whether it may decide a request that {@code other} matches too. */
  boolean mayOverride(AclRule other) {
    return compare(other).map(order -> order > 0 || (order == 0 && restrictsSamePath())).orElse(true);
  }

  boolean overrides(AclRule other) {
    return compare(other).map(order -> order > 0 || (order == 0 && source.capabilities().contains(VaultRule.DENY)))
        .orElse(false);
  }

  /** Empty if it depends on the caller. */
  private Optional<Integer> compare(AclRule other) {
    if (isUncertain || other.isUncertain)
      return Optional.empty();
    int order = PRIORITY.compare(glob, other.glob);
    if (order != 0 || plusCount(glob) == 0 || glob.equals(other.glob))
      return Optional.of(order);
    if (glob.hasVariables() || other.glob.hasVariables())
      return Optional.empty();
    byte[] one = glob.toString().getBytes(UTF_8);
    byte[] two = other.glob.toString().getBytes(UTF_8);
    return Optional.of(one.length == two.length ? Arrays.compareUnsigned(one, two) : one.length - two.length);
  }
}
