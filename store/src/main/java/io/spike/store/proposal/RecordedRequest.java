package io.spike.store.proposal;

import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import java.security.MessageDigest;

/** A recently committed request, found by its ID, with the means to check whether a new request is a retry of it. */
public final class RecordedRequest {

  private final Outcome.Accepted outcome;
  private final TenantKeys keys;
  private final BlindedName requestId;
  private final byte[] fingerprint;

  public RecordedRequest(Outcome.Accepted outcome, TenantKeys keys, BlindedName requestId, byte[] fingerprint) {
    this.outcome = outcome;
    this.keys = keys;
    this.requestId = requestId;
    this.fingerprint = fingerprint.clone();
  }

  public Outcome.Accepted outcome() {
    return outcome;
  }

  /** Whether it was submitted as {@link Mutation.Planned} with this hash. */
  public boolean matchesRequestHash(byte[] requestHash) {
    return MessageDigest.isEqual(fingerprint, Fingerprint.ofRequestHash(keys, requestId, requestHash));
  }
}
