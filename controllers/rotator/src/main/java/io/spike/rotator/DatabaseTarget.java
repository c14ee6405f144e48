package io.spike.rotator;

import io.spike.api.PublishedCredential;
import io.spike.api.PublishedCredential.State;
import io.spike.api.Rotation;
import io.spike.api.RotationRule;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Changes the password of a secret's one user, or of the one of its two users that is not in use.
 *
 * <p>Every change goes through the session that holds the secret's lock. A stalled controller therefore either still
 * excludes all others, or has lost its session and can change nothing.
 */
final class DatabaseTarget implements Target {
  private final DatabaseAccounts accounts;
  private final DatabaseAdmin admin;
  private final Rotation rotation;
  private final Set<String> warnings = new LinkedHashSet<>();
  /** The users that this attempt has left with no other password and no earlier connection. */
  private final Set<String> completelyReset = new HashSet<>();
  private final Map<String, Replicas.Coverage> replicasByUser = new HashMap<>();
  private String resetServer = "";

  /** @param admins the administrator's credentials; the first that works is used */
  DatabaseTarget(DatabaseAccounts accounts, Rotation rotation, List<Values> admins) throws RotationException {
    TargetConfig.OfDatabase config = accounts.logins().config();
    this.accounts = accounts;
    this.rotation = rotation;
    if (!rotation.path().equals(config.admin())
        && accounts.users().stream().map(accounts::loginName).anyMatch(admins.getFirst().get("username")::equals)) {
      throw new RotationException(
          "the target lists its own administrator as this secret's user; correct its configuration");
    }
    this.admin = DatabaseAdmin.open(config, rotation.path(), admins);
  }

  @Override
  public Accounts accounts() {
    return accounts;
  }

  @Override
  public List<String> affectedUsers(Values current, Values pending, CredentialList credentials)
      throws RotationException {
    accounts.requireUser(current);
    String next = accepts(pending) ? accounts.userOf(pending) : nextUser(current, credentials);
    return rotation.revoke() ? accounts.users() : List.of(next);
  }

  private String otherThan(String user) {
    List<String> users = accounts.users();
    return users.get((users.indexOf(user) + 1) % users.size());
  }

  private String nextUser(Values current, CredentialList credentials) throws RotationException {
    String named = accounts.requireUser(current);
    // After a rollback to a dead password, running applications still use the other user.
    List<String> working = credentials.replaced().stream().filter(CredentialList::hasWorked)
        .sorted(Comparator.comparingLong(PublishedCredential::lastVersion)).map(PublishedCredential::user)
        .filter(accounts.users()::contains).toList();
    String inUse = credentials.isRejected(current) && !working.isEmpty() ? working.getLast() : named;
    String next = otherThan(inUse);
    try {
      if (!next.equals(inUse)) {
        admin.requireSameAccess(inUse, next);
      }
      return next;
    } catch (RotationException e) {
      if (!rotation.revoke()) {
        throw e;
      }
      warnings.add("kept the user " + inUse + ": " + e.getMessage());
      return inUse;
    }
  }

  @Override
  public Values create(Values current, Values generated, CredentialList credentials) throws RotationException {
    RotationRule rule = rotation.rule();
    return new Values(Map.of(rule.userKey(), accounts.loginName(nextUser(current, credentials)), rule.keys().getFirst(),
        admin.newPassword(rule.length())));
  }

  @Override
  public boolean accepts(Values pending) throws RotationException {
    return !accounts.userOf(pending).isEmpty() && admin.isValidPassword(accounts.passwordOf(pending));
  }

  @Override
  public void apply(Values current, Values pending) throws RotationException {
    String user = accounts.requireUser(pending);
    reset(user, accounts.passwordOf(pending));
    if (rotation.revoke() && completelyReset.contains(user) && warnings.isEmpty()) {
      resetServer = accounts.server();
    }
  }

  @Override
  public String resetServer() {
    return resetServer;
  }

  @Override
  public boolean adoptReset(Values pending, String server) throws RotationException {
    String user = accounts.requireUser(pending);
    if (!server.equals(accounts.server())
        || accounts.logins().tryPublished(user, accounts.passwordOf(pending)).outcome() != Login.Outcome.ACCEPTED) {
      return false;
    }
    completelyReset.add(user);
    // Any other coverage comes with a warning.
    replicasByUser.put(user, Replicas.Coverage.COMPLETE);
    return true;
  }

  private void reset(String user, String password) throws RotationException {
    DatabaseAdmin.Reset reset = admin.reset(user, password, rotation.revoke());
    warnings.addAll(reset.warnings());
    replicasByUser.put(user, reset.replicas());
    if (reset.isComplete()) {
      completelyReset.add(user);
    }
  }

  @Override
  public void test(Values current, Values pending) throws RotationException {
    Login login = accounts.logins().tryPublished(accounts.requireUser(pending), accounts.passwordOf(pending));
    if (login.outcome() != Login.Outcome.ACCEPTED) {
      throw new RotationException("cannot log in with the new password: " + login.error());
    }
  }

  @Override
  public void rollBack(Values current, Values pending) throws RotationException {
    if (accounts.userOf(current).equals(accounts.userOf(pending)) && !accounts.passwordOf(current).isEmpty()) {
      admin.setPassword(accounts.requireUser(current), accounts.passwordOf(current));
    }
  }

  @Override
  public Previous previous() {
    return accounts.users().size() > 1 ? Previous.KEPT : Previous.GONE;
  }

  @Override
  public void revoke(Values replaced, Values pending, CredentialList credentials) throws RotationException {
    String user = otherThan(accounts.requireUser(pending));
    String password = admin.newPassword(rotation.rule().length());
    reset(user, password);
    confirmReset(user, password, credentials);
  }

  @Override
  public void confirmReplaced(Values pending, CredentialList credentials) throws RotationException {
    // An open connection may have changed the password since it was published.
    test(pending, pending);
    confirmReset(accounts.userOf(pending), accounts.passwordOf(pending), credentials);
    credentials.replaced().stream().filter(each -> !accounts.users().contains(each.user()))
        .forEach(each -> warnings
            .add("the target does not list the user of " + each.label() + "; " + RotationException.REVOKE_BY_HAND));
  }

  private void confirmReset(String user, String password, CredentialList credentials) {
    // Stands in for passwords that are gone or were rejected before. It finds a server that accepts any password.
    String wrong = Values.randomText(rotation.rule().length());
    // An earlier rejection may have come from this target alone, which is not enough for a revocation.
    boolean retriesRejected = !accounts.others().isEmpty() && completelyReset.contains(user);
    Map<String, Login> results = new HashMap<>();
    for (PublishedCredential each : credentials.replaced().stream().filter(each -> each.user().equals(user)).toList()) {
      Optional<String> old = credentials.valuesOf(each).filter(_ -> each.mayLogIn() || retriesRejected)
          .map(accounts::passwordOf);
      Login login = results.computeIfAbsent(old.orElse(wrong), tried -> tryBetweenLogins(user, password, tried));
      switch (login.outcome()) {
        case ACCEPTED -> {
          credentials.mark(each, State.WORKING);
          warnings.add("an old password of " + user
              + " still logs in; check the server's authentication method, and any connection pooler"
              + (accounts.others().isEmpty()
                  ? ""
                  : ", and change it by hand at the other targets that use this secret"));
        }
        case UNREACHABLE ->
          warnings.add("cannot confirm that the old password of " + user + " is refused: " + login.error());
        case REJECTED -> credentials.mark(each, stateAfterRefusal(each, old.isPresent()));
      }
    }
  }

  private State stateAfterRefusal(PublishedCredential credential, boolean wasTried) {
    Replicas.Coverage replicas = replicasByUser.get(credential.user());
    if (replicas == Replicas.Coverage.FAILED) {
      return State.UNTESTED;
    }
    if (!completelyReset.contains(credential.user())) {
      return wasTried || !credential.mayLogIn() ? State.REJECTED : State.UNTESTED;
    }
    State revoked = revokedState(credential, wasTried);
    return replicas == Replicas.Coverage.COMPLETE ? revoked : State.REVOKED_UNVERIFIED;
  }

  private State revokedState(PublishedCredential credential, boolean wasTried) {
    if (!wasTried && !accounts.others().isEmpty()) {
      warnings
          .add(credential.label() + " cannot be read, so it was not tried at the other targets that use this secret;"
              + " revoke it there by hand");
      return State.REVOKED_UNVERIFIED;
    }
    if (credential.acceptedBy().isEmpty() || accounts.includesServer(credential.acceptedBy())) {
      return State.REVOKED;
    }
    warnings
        .add(credential.label() + " logged in before the target's address changed; if the earlier server still runs,"
            + " revoke it there by hand");
    return State.REVOKED_UNVERIFIED;
  }

  /** The first login proves the reset, and both clear the server's count of failures, so that no account is locked. */
  private Login tryBetweenLogins(String user, String password, String old) {
    DatabaseLogins logins = accounts.logins();
    Login proof = logins.tryDirect(user, password);
    if (proof.outcome() != Login.Outcome.ACCEPTED) {
      return new Login(Login.Outcome.UNREACHABLE, "its new one does not log in (" + proof.error() + ")");
    }
    Login result = accounts.tryReplaced(user, old);
    logins.tryDirect(user, password);
    if (result.outcome() == Login.Outcome.REJECTED) {
      // A replica has the new password too, but its own count.
      accounts.others().forEach(other -> other.tryDirect(accounts.loginName(user), password));
    }
    return result;
  }

  @Override
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  @Override
  public void close() {
    admin.close();
  }
}
