package io.spike.sync;

import io.fabric8.kubernetes.api.model.Secret;
import io.spike.sync.SyncException.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over the copies of an installation that is gone, as after a restore into another namespace. The controller may
 * not read another installation's Lease, so it puts a claim on the copy. A running owner removes the claim, and one that
 * remains shows that there is none. Thread-safe, for different Secrets.
 */
final class Takeovers {

  private static final Logger LOG = LoggerFactory.getLogger(Takeovers.class);
  /** After a refusal, the next claim waits for this many times the delay. */
  private static final int PAUSE_AFTER_REFUSAL = 4;

  /** The time is kept here and not in the Secret, where anyone who may edit it could shorten the wait. */
  private record Claim(String id, String uid, String owner, Instant made) {}

  private final SecretCopies copies;
  private final CopyFormat format;
  private final ProblemReporter problems;
  private final Duration delay;
  private final Map<SecretRef, Claim> claims = new ConcurrentHashMap<>();

  /** @param delay how long an owner has to remove a claim */
  Takeovers(SecretCopies copies, CopyFormat format, ProblemReporter problems, Duration delay) {
    this.copies = copies;
    this.format = format;
    this.problems = problems;
    this.delay = delay;
  }

  /**
   * Returns the copy once it is this installation's, and throws {@link SyncException} until then.
   *
   * @param recheckAt receives the time of the next step
   */
  Secret takeOver(SecretRef target, Secret foreign, Consumer<Instant> recheckAt) {
    String owner = CopyFormat.owner(foreign);
    String uid = foreign.getMetadata().getUid();
    Claim claim = claims.get(target);
    if (claim == null || !claim.owner.equals(owner) || !claim.uid.equals(uid)
        || (isRefused(claim, foreign) && !Instant.now().isBefore(endOfPause(claim)))) {
      String id = UUID.randomUUID().toString();
      copies.update(CopyFormat.withClaim(foreign, id));
      claim = new Claim(id, uid, owner, Instant.now());
      claims.put(target, claim);
      recheckAt.accept(claim.made.plus(delay));
    } else if (isRefused(claim, foreign)) {
      recheckAt.accept(endOfPause(claim));
    } else if (Instant.now().isBefore(claim.made.plus(delay))) {
      recheckAt.accept(claim.made.plus(delay));
    } else {
      Secret adopted = copies.update(format.adopted(foreign));
      claims.remove(target);
      problems.reportAdoption(target, owner);
      return adopted;
    }
    throw new SyncException(Reason.NAME_CONFLICT, "the Secret belongs to the controller " + owner
        + "; this one takes it over when that one has stopped, so uninstall the release that should not sync it");
  }

  private static boolean isRefused(Claim claim, Secret foreign) {
    return !claim.id.equals(CopyFormat.claim(foreign));
  }

  private Instant endOfPause(Claim claim) {
    return claim.made.plus(delay.multipliedBy(PAUSE_AFTER_REFUSAL));
  }

  /** Removes another installation's claim from a copy of this one, and returns the stored copy. */
  Secret refuseClaim(SecretRef target, Secret copy) {
    claims.remove(target);
    if (CopyFormat.claim(copy) == null) {
      return copy;
    }
    LOG.warn("Secret {}: another sync controller has tried to take it over; uninstall one of the two", target);
    return copies.update(CopyFormat.withoutClaim(copy));
  }

  void forget(SecretRef target) {
    claims.remove(target);
  }
}
