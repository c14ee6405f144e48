package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.PublishedCredential;
import io.spike.api.Rotation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs the operator's program once for each step of a rotation. */
final class ProgramTarget implements Target {

  private static final int STEPS = 4;

  private final Program program;
  private final Rotation rotation;
  private final List<String> warnings = new ArrayList<>();
  private final Duration lease;
  private final long leaseEnd;

  ProgramTarget(Program program, Rotation rotation, Duration revokeDelay) {
    this.program = program;
    this.rotation = rotation;
    this.lease = program.config().timeout().multipliedBy(STEPS).plus(revokeDelay).plusSeconds(30);
    // Counted from before Nexus grants it, so it ends here first.
    this.leaseEnd = System.nanoTime() + lease.toNanos();
  }

  @Override
  public Accounts accounts() {
    return new ProgramAccounts(program, rotation);
  }

  @Override
  public Duration lease() {
    return lease;
  }

  /** A program's credentials have no user, and its steps may end all of them. */
  @Override
  public List<String> affectedUsers(Values current, Values pending, CredentialList credentials) {
    return List.of("");
  }

  @Override
  public Values create(Values current, Values generated, CredentialList credentials) throws RotationException {
    byte[] output = run("create", current, generated);
    if (new String(output, UTF_8).isBlank()) {
      return generated;
    }
    try (RawJson json = RawJson.parse(output)) {
      if (json.isObject() && json.members().values().stream().allMatch(RawJson::isString)) {
        return generated.with(Values.of(json).byKey());
      }
    } catch (BadMessageException _) {
      // Reported below, without the parser's message, which can quote a value.
    }
    throw new RotationException("the program's 'create' step must print nothing, or a JSON object of strings");
  }

  @Override
  public void apply(Values current, Values pending) throws RotationException {
    if (!current.containsAll(pending)) {
      run("apply", current, pending);
    }
  }

  @Override
  public void test(Values current, Values pending) throws RotationException {
    run("test", current, pending);
  }

  @Override
  public Previous previous() {
    return Previous.REVOKED;
  }

  @Override
  public void revoke(Values replaced, Values pending, CredentialList credentials) throws RotationException {
    // After a rollback or an edit, the replaced credential is not the only one, so its failure must not stop the others.
    Map<Boolean, List<PublishedCredential>> byIsReplaced = credentials.replaced().stream()
        .collect(Collectors.partitioningBy(
            each -> credentials.valuesOf(each).filter(old -> isSame(old, replaced, pending)).isPresent()));
    List<PublishedCredential> others = byIsReplaced.getOrDefault(false, List.of());
    try {
      run("revoke", replaced, pending);
      byIsReplaced.getOrDefault(true, List.of())
          .forEach(each -> credentials.mark(each, PublishedCredential.State.REVOKED_UNVERIFIED));
    } finally {
      others.forEach(each -> revokeOther(each, pending, credentials));
    }
    // A program that alternates between two accounts may have disabled the new one.
    if (!others.isEmpty()) {
      runWithoutLease("test", replaced, pending);
    }
  }

  /** Includes the keys that the program adds, such as the ID by which it revokes. */
  private static boolean isSame(Values old, Values replaced, Values pending) {
    return pending.byKey().keySet().stream().allMatch(key -> old.get(key).equals(replaced.get(key)));
  }

  private void revokeOther(PublishedCredential entry, Values pending, CredentialList credentials) {
    try {
      run("revoke", credentials.valuesOf(entry).orElseThrow(() -> new RotationException(
          "its values cannot be read; undelete it and rotate again, or " + RotationException.REVOKE_BY_HAND)), pending);
      credentials.mark(entry, PublishedCredential.State.REVOKED_UNVERIFIED);
    } catch (RotationException e) {
      // A program's failed test does not prove that a credential is dead.
      credentials.mark(entry, entry.mayLogIn() ? entry.state() : PublishedCredential.State.UNTESTED);
      warnings.add("cannot revoke " + entry.label() + ": " + e.getMessage());
    }
  }

  @Override
  public List<String> warnings() {
    return warnings;
  }

  private byte[] run(String step, Values old, Values pending) throws RotationException {
    if (leaseEnd - System.nanoTime() < program.config().timeout().toNanos()) {
      throw new RotationException("too little of the lease is left for " + Program.nameOf(step));
    }
    return runWithoutLease(step, old, pending);
  }

  private byte[] runWithoutLease(String step, Values old, Values pending) throws RotationException {
    Program.Exit exit = program.run(step, old, pending);
    if (exit.status() != 0) {
      throw new RotationException(exit.describe(step));
    }
    return exit.output();
  }
}
