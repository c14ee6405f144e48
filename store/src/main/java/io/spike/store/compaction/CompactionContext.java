package io.spike.store.compaction;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.entry.Entry;
import io.spike.store.entry.EntryKind;
import io.spike.store.history.AuditLog;
import io.spike.store.index.AuditIndex;
import io.spike.store.index.AuditRecordExtractor;
import io.spike.store.log.LogStore;
import io.spike.store.metadata.RecordKind;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Refusal;
import io.spike.store.segment.SegmentCatalog;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.util.function.Supplier;

/**
 * What the parts of a {@link Compactor} share.
 *
 * @param caller this node, for the audit record of an expiry
 */
public record CompactionContext(AuditLog auditLog, Supplier<UnsealedState> unsealed, AuditIndex.PolicyOwners owners,
    Caller caller, Compactor.Submitter submitter) {

  /** The log has changed since a step was built, so the work must be planned again. */
  static final class OutdatedException extends Exception {
    private static final long serialVersionUID = 1;
  }

  LogStore log() {
    return auditLog.log();
  }

  SegmentCatalog catalog() {
    return log().segments();
  }

  AuditRecordExtractor newExtractor() {
    return new AuditRecordExtractor(auditLog, unsealed.get(), owners);
  }

  boolean hasKeys(int tenant) {
    return !unsealed.get().isUnavailable(tenant) && unsealed.get().keys().of(tenant).isPresent();
  }

  boolean isErased(int number) {
    Tenant tenant = log().state().tenants().get(number);
    return tenant != null && tenant.state() == Tenant.State.ERASED;
  }

  /** Whether an entry renews or revokes a token. One that cannot be decrypted does not count, and so stays. */
  boolean isTokenRecord(Entry entry) {
    return isSystemRecord(entry, RecordKind.TOKEN);
  }

  boolean isSystemRecord(Entry entry, RecordKind<?> kind) {
    try {
      return entry.header().kind() == EntryKind.NOTE_WRITTEN && entry.header().tenant() == 0 && auditLog.load(entry)
          .decryptDescriptor().filter(descriptor -> kind.keyOf(descriptor.path()).isPresent()).isPresent();
    } catch (DecryptionException _) {
      return false;
    }
  }

  void submit(byte[] proposal) throws Exception {
    if (submitter.submit(proposal) instanceof Outcome.Refused refused) {
      throw refused.refusal() instanceof Refusal.NothingNew || refused.refusal() instanceof Refusal.StaleEpoch
          ? new OutdatedException()
          : new IOException("a compaction step was rejected: " + refused.refusal());
    }
  }
}
