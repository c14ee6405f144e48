package io.spike.rotator;

import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import java.util.List;
import java.util.Objects;

/** Tries the passwords of a secret's database users. */
record DatabaseAccounts(DatabaseLogins logins, List<String> users, RotationRule rule) implements Accounts {
  static DatabaseAccounts of(TargetConfig.OfDatabase config, Rotation rotation) throws RotationException {
    if (rotation.rule().keys().size() != 1) {
      throw new RotationException("a database takes exactly one key, its password; change the rule's --key");
    }
    return new DatabaseAccounts(new DatabaseLogins(config),
        Objects.requireNonNull(config.usersByPath().get(rotation.path())), rotation.rule());
  }

  String loginName(String user) {
    return logins.config().database().loginName(user);
  }

  /** Whoever can write the secret chooses this name, so it only selects one of the configured users. */
  @Override
  public String userOf(Values values) {
    return users.stream().filter(user -> loginName(user).equals(values.get(rule.userKey()))).findFirst().orElse("");
  }

  String requireUser(Values values) throws RotationException {
    String user = userOf(values);
    if (user.isEmpty()) {
      throw new RotationException("the secret's key '" + rule.userKey()
          + "' must be one of the users that the target lists for it: " + String.join(", ", users));
    }
    return user;
  }

  String passwordOf(Values values) {
    return values.get(rule.keys().getFirst());
  }

  @Override
  public Login tryCurrent(SecretVersions versions) throws RotationException {
    Values current = versions.current();
    if (passwordOf(current).isEmpty()) {
      throw new RotationException(
          "its key '" + rule.keys().getFirst() + "' is missing or empty; run 'spike secret rotate'");
    }
    return logins.tryPublished(requireUser(current), passwordOf(current));
  }

  @Override
  public boolean rejects(Values previous) {
    String user = userOf(previous);
    return !user.isEmpty() && logins.tryReplaced(user, passwordOf(previous)).outcome() == Login.Outcome.REJECTED;
  }
}
