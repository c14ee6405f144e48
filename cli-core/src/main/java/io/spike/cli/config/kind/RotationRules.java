package io.spike.cli.config.kind;

import io.spike.api.RotationRule;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** What the rotation commands and configuration files share. */
public final class RotationRules {

  public static final RotationRule DEFAULTS = new RotationRule("", List.of("password"), "username", 32, 0,
      Duration.ofDays(1).toSeconds());

  private RotationRules() {}

  /** An older node ignores the fields that it does not know. */
  public static void requireStored(RotationRule sent, RotationRule stored) throws CommandException {
    if (!stored.derivedKeys().containsAll(sent.derivedKeys())
        || (stored.window() == null && !Objects.toString(sent.window(), "").isEmpty()))
      throw new CommandException(ExitCode.UNAVAILABLE,
          "The node stored the rule without its window and derived keys. Upgrade the cluster, and repeat the command.");
  }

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
