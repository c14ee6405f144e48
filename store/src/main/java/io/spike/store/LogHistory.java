package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.projection.EntryDecryptor;
import io.spike.store.projection.UnsealedState;
import java.util.Optional;

/**
 * Reads the store as it was at an earlier log entry, and decrypts who did what in an entry. Thread-safe; anything that
 * needs a key throws {@link SealedException} while sealed.
 */
public final class LogHistory {

  private final LogStore log;
  private final SealManager sealManager;
  private final StoredTenants tenants;
  private final StoredSecrets secrets;
  private final StoredPolicies policies;

  LogHistory(LogStore log, SealManager sealManager, StoredTenants tenants, StoredSecrets secrets,
      StoredPolicies policies) {
    this.log = log;
    this.sealManager = sealManager;
    this.tenants = tenants;
    this.secrets = secrets;
    this.policies = policies;
  }

  /**
   * The store as of an entry. For a sequence in the middle of a proposal's entries, as of the entry before that
   * proposal.
   *
   * @param sequence an entry that this node has applied
   * @throws IllegalArgumentException for any other sequence
   */
  public PointInTimeView asOf(long sequence) {
    if (sequence < 1 || sequence > log.state().sequence()) {
      throw new IllegalArgumentException("sequence " + sequence + " is outside the applied range, 1 to "
          + log.state().sequence());
    }
    Header header = log.entryAtOrAfter(sequence).header();
    boolean endsProposal = header.sequence() > sequence || header.ordinal() == header.commandCount() - 1;
    return new PointInTimeView(log, tenants, secrets, policies,
        endsProposal ? sequence : sequence - header.ordinal() - 1);
  }

  /**
   * The newest sequence whose log time is not after {@code instant}; 0 before the first entry.
   *
   * @param instant nanoseconds since 1970
   * @param view later instants resolve to its newest entry
   */
  public long sequenceAt(long instant, LogState view) {
    return log.sequenceAt(instant, view.sequence());
  }

  /**
   * The descriptor (who, what, why) of the entry at {@code sequence}, with the data to verify its commitment.
   *
   * @return empty if there is no such entry or its descriptor was removed
   */
  public Optional<DecryptedDescriptor> descriptor(long sequence) {
    return decryptPayload(sequence, PayloadType.DESCRIPTOR,
        (decryptor, header, stored) -> decryptor.descriptorWithSalt(header, stored));
  }

  /**
   * The policy text that the entry at {@code sequence} wrote, in committed form and with the data to verify the
   * commitment; empty for other entries.
   */
  public Optional<Payload.SaltedContent> policyText(long sequence) {
    return decryptPayload(sequence, PayloadType.VALUE,
        (decryptor, header, stored) -> decryptor.policyText(header, stored));
  }

  /** Decrypts one payload of an entry. */
  @FunctionalInterface
  private interface PayloadDecryption<T> {
    T decrypt(EntryDecryptor decryptor, Header header, byte[] stored) throws DecryptionException;
  }

  private <T> Optional<T> decryptPayload(long sequence, PayloadType type, PayloadDecryption<T> decryption) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    // Compaction may remove the entry at any moment.
    Header header = log.entry(sequence).map(Entry::header).orElse(null);
    if (header == null) {
      return Optional.empty();
    }
    return log.payload(sequence, type).map(stored -> {
      try {
        return decryption.decrypt(unsealedState.decryptor(), header, stored);
      } catch (DecryptionException e) {
        // Missing tenant keys do not mean that the entry is corrupt.
        SealManager.requireKeys(unsealedState, header.tenant());
        throw new IllegalStateException(type + " of entry " + sequence + " cannot be decrypted: " + e.getMessage(), e);
      }
    });
  }
}
