package io.spike.nexus.secret;

import io.spike.api.kubernetes.KubernetesNames;
import io.spike.nexus.call.Failure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A Kubernetes label selector, such as {@code app=shop,tier in (web,db),!legacy}. Immutable. */
public final class LabelSelector {

  private static final int MAX_LENGTH = 4096;
  private static final Pattern REQUIREMENT = Pattern.compile(" *+(?:! *+(?<absent>[^ ,=!()]++)|(?<key>[^ ,=!()]++)"
      + "(?: *+(?<operator>==?|!=) *+(?<value>[^ ,=!()]*+)| ++(?<set>in|notin) *+\\((?<values>[^()]++)\\))?) *+(?<end>,|\\z)");

  private final List<Requirement> requirements;

  /** @param values null to require only that the label exists */
  private record Requirement(String key, @Nullable Set<String> values, boolean negated) {

    boolean matches(Map<String, String> labels) {
      String value = labels.get(key);
      return negated != (value != null && (values == null || values.contains(value)));
    }
  }

  private LabelSelector(List<Requirement> requirements) {
    this.requirements = requirements;
  }

  /** The empty selector matches everything. */
  public static LabelSelector parse(String text) throws Failure {
    if (text.length() > MAX_LENGTH) {
      throw Failure.badRequest("selector must be at most " + MAX_LENGTH + " characters long, not " + text.length());
    }
    List<Requirement> requirements = new ArrayList<>();
    Matcher next = REQUIREMENT.matcher(text);
    for (int start = 0; !text.isEmpty(); start = next.end()) {
      Requirement requirement = next.region(start, text.length()).lookingAt() ? requirement(next) : null;
      if (requirement == null || !KubernetesNames.isLabelKey(requirement.key)
          || (requirement.values != null && !requirement.values.stream().allMatch(KubernetesNames::isLabelValue))) {
        throw Failure.badRequest("selector is invalid from character " + (start + 1) + ": use comma-separated "
            + "requirements such as app=shop, app!=shop, tier in (web,db), tier notin (web), app or !app");
      }
      requirements.add(requirement);
      if (next.group("end").isEmpty()) {
        break;
      }
    }
    return new LabelSelector(requirements);
  }

  private static Requirement requirement(Matcher found) {
    if (found.group("absent") != null) {
      return new Requirement(found.group("absent"), null, true);
    }
    String key = found.group("key");
    if (found.group("set") != null) {
      return new Requirement(key,
          Set.copyOf(Arrays.stream(found.group("values").split(",", -1)).map(String::strip).toList()),
          found.group("set").equals("notin"));
    }
    return found.group("operator") == null
        ? new Requirement(key, null, false)
        : new Requirement(key, Set.of(found.group("value")), found.group("operator").equals("!="));
  }

  public boolean matches(Map<String, String> labels) {
    return requirements.stream().allMatch(requirement -> requirement.matches(labels));
  }
}
