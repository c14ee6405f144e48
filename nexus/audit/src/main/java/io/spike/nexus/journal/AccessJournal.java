package io.spike.nexus.journal;

import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.audit.AccessEvent;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.log.Clocks;
import io.spike.store.AccessRecordCrypto;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encrypts the audit record of a request and appends it to the local {@link Journal}, a write-ahead buffer for the
 * replicated log, under the tenant concerned: the one whose keys the cipher used, to which the caller is confined,
 * whose policy allowed a listing, or that owns the path. Thread-safe; no lock is held while a record is encrypted.
 */
public final class AccessJournal implements Audit.AccessLog {

  private static final int MAX_PATH_LENGTH = 500;
  /** Extra time for a response completed just before the deadline; clients wait slightly longer. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final EventStore store;
  private final Journal journal;
  private final JournalTask task;
  private final RecordingMode.TenantModeLookup modes;
  private final RecentReads recentReads = new RecentReads();

  /** Encrypts with the keys of {@code store}; {@code task} moves the records from {@code journal} into the log. */
  public AccessJournal(EventStore store, Journal journal, JournalTask task, RecordingMode.TenantModeLookup modes) {
    this.store = store;
    this.journal = journal;
    this.task = task;
    this.modes = modes;
  }

  @Override
  public void append(List<AccessEvent> events) throws Exception {
    if (store.state().cluster() == null) {
      // There is no log yet, and no data that the record could be about.
      return;
    }
    // All are appended before the first wait, so that they share a commit.
    List<PendingRecord> records = new ArrayList<>(events.size());
    for (AccessEvent event : events) {
      appendToJournal(event).ifPresent(records::add);
    }
    for (PendingRecord record : records) {
      if ((modes.of(record.tenant()) == RecordingMode.STRICT || task.isDraining())
          && store.sealManager().isUnsealed()) {
        task.awaitCommit(record, events.getFirst().deadline().plus(GRACE));
      }
    }
  }

  /** Empty for a repeated read, which has no number yet. */
  private Optional<PendingRecord> appendToJournal(AccessEvent event) throws Exception {
    String subject = event.subject();
    long time = Clocks.nanos(event.time());
    AccessRecord access = new AccessRecord(event.caller().spiffeId(),
        event.permissions().access().operation().auditName(),
        subject.length() > MAX_PATH_LENGTH ? subject.substring(0, MAX_PATH_LENGTH) : subject,
        event.caller().policy(),
        event.caller().address(), event.requestId(), time, event.errorCode(), event.secretVersion(), 1, time,
        event.caller().presenter(), event.caller().login(), event.keptUntil());
    AccessRecordCrypto.EncryptedRecord record = store.accessRecords().encrypt(owningTenant(event), access);
    if (!access.isCountable() || !task.countsRepeats(record.tenant())) {
      return Optional.of(journal.append(record.tenant(), record.encrypted()));
    }
    // An erased tenant's name can be used again.
    long fingerprint = access.fingerprint() + record.tenant();
    Optional<PendingRecord> appended = recentReads.contains(fingerprint, time)
        && journal.tryAppendRepeat(record.tenant(), record.encrypted())
            ? Optional.empty()
            : Optional.of(journal.append(record.tenant(), record.encrypted()));
    recentReads.add(fingerprint);
    if (appended.isEmpty() && task.isDraining()) {
      // The drain began after the check above, and may have missed this repeat.
      task.closeCounts(event.deadline().plus(GRACE));
    }
    return appended;
  }

  private static String owningTenant(AccessEvent event) {
    String resource = event.permissions().access().resource();
    Principal principal = event.permissions().access().principal();
    if (!principal.restrictedTenant().isEmpty()) {
      return principal.restrictedTenant();
    }
    return resource.equals(ReservedPaths.CIPHER)
        ? principal.tenant()
        : principal.scope().map(Scope::tenant)
            .orElseGet(() -> event.policyTenant().isEmpty()
                ? TenantPath.find(resource).map(TenantPath::tenant).orElse("")
                : event.policyTenant());
  }
}
