package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.PublishedCredential.State;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * Tries the passwords of a secret's database users.
 *
 * @param others the targets at other addresses that use the same secret
 */
record DatabaseAccounts(DatabaseLogins logins, List<DatabaseLogins> others, List<String> users,
    RotationRule rule) implements Accounts {
  static DatabaseAccounts of(TargetConfig.OfDatabase config, Rotation rotation, Collection<TargetConfig> all)
      throws RotationException {
    if (rotation.rule().keys().size() != 1) {
      throw new RotationException("a database takes exactly one key, its password; change the rule's --key");
    }
    Set<String> servers = new HashSet<>(Set.of(config.directRoute().servers()));
    List<DatabaseLogins> others = new ArrayList<>();
    for (TargetConfig each : all) {
      if (each instanceof TargetConfig.OfDatabase other
          && (other.admin().equals(rotation.path()) || other.paths().contains(rotation.path()))
          && servers.add(other.directRoute().servers())) {
        others.add(new DatabaseLogins(other));
      }
    }
    return new DatabaseAccounts(new DatabaseLogins(config), others,
        Objects.requireNonNull(config.usersByPath().get(rotation.path())), rotation.rule());
  }

  @Override
  public String server() {
    return hash(logins.config().directRoute().servers());
  }

  /** Whether an earlier {@link #server} is the present one, or differs only by hosts that were appended since. */
  boolean includesServer(String earlier) {
    List<String> hosts = logins.config().directRoute().hosts();
    return IntStream.rangeClosed(1, hosts.size())
        .anyMatch(count -> hash(String.join(",", hosts.subList(0, count))).equals(earlier));
  }

  private static String hash(String servers) {
    return UUID.nameUUIDFromBytes(servers.getBytes(UTF_8)).toString();
  }

  /** Rejected only if every target that uses the secret rejects it. */
  Login tryReplaced(String user, String password) {
    Login login = logins.tryReplaced(user, password);
    for (DatabaseLogins other : others) {
      login = login.outcome() == Login.Outcome.REJECTED ? other.tryReplaced(loginName(user), password) : login;
    }
    return login;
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
  public State tryPrevious(Values previous) {
    String user = userOf(previous);
    return user.isEmpty() ? State.UNTESTED : tryReplaced(user, passwordOf(previous)).credentialState();
  }
}
