package io.spike.cli.config.kind;

import io.spike.api.RotationRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** What the rotation commands and configuration files share. */
public final class RotationRules {

  public static final RotationRule DEFAULTS = new RotationRule("", List.of("password"), "username", 32, 0,
      Duration.ofDays(1).toSeconds());

  private RotationRules() {}

  /** What removing this rule leaves behind. */
  public static List<String> removalNotices(RotationRule rule) {
    List<String> notices = new ArrayList<>();
    if (!rule.target().isEmpty())
      notices.add("warning: nothing was revoked at target " + rule.target()
          + ", and rotation-debt no longer tracks this secret's credentials once they are replaced or deleted");
    if (!rule.derivedKeys().isEmpty())
      notices.add("its derived keys keep their values, and are no longer updated");
    return notices;
  }
}
