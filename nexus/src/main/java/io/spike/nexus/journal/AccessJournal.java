package io.spike.nexus.journal;

import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.audit.Answer;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.log.Clocks;
import io.spike.store.Accesses;
import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;

/**
 * Writes access records to the journal under the tenant concerned: the one whose keys the cipher used, to which the
 * caller is confined, whose policy allowed a listing, or that owns the path. Thread-safe; no lock is held while a
 * record is encrypted.
 */
public final class AccessJournal implements Audit.Responses {

  private static final int MAX_PATH = 500;
  /** Extra time for a response completed just before the deadline; clients wait slightly longer. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final EventStore store;
  private final Journal journal;
  private final JournalTask task;
  private final RecordingMode.OfTenant modes;

  /** Encrypts with the keys of {@code store}; {@code task} moves the records from {@code journal} into the log. */
  public AccessJournal(EventStore store, Journal journal, JournalTask task, RecordingMode.OfTenant modes) {
    this.store = store;
    this.journal = journal;
    this.task = task;
    this.modes = modes;
  }

  @Override
  public void keep(Answer answer) throws Exception {
    if (store.state().cluster() == null) {
      // There is no log yet, and no data that the record could be about.
      return;
    }
    String subject = answer.subject();
    long time = Clocks.nanos(answer.time());
    Accesses.EncryptedRecord record = store.accesses().encrypt(tenant(answer),
        new AccessRecord(answer.caller().spiffeId(), answer.permissions().access().operation().word(),
            subject.length() > MAX_PATH ? subject.substring(0, MAX_PATH) : subject, answer.caller().policy(),
            answer.caller().address(), answer.request(), time, answer.outcome(), answer.version(), 1, time,
            answer.caller().presenter(), answer.caller().login()));
    Waiting waiting = journal.append(record.tenant(), record.encrypted());
    if ((modes.of(record.tenant()) == RecordingMode.STRICT || task.isDraining()) && store.unsealing().isUnsealed()) {
      task.bringNow(waiting, answer.deadline().plus(GRACE));
    }
  }

  private static String tenant(Answer answer) {
    String resource = answer.permissions().access().resource();
    Principal principal = answer.permissions().access().principal();
    if (!principal.restriction().isEmpty()) {
      return principal.restriction();
    }
    return resource.equals(ReservedPaths.CIPHER)
        ? principal.tenant()
        : principal.scope().map(Scope::tenant)
            .orElseGet(() -> answer.giver().isEmpty()
                ? TenantPath.find(resource).map(TenantPath::tenant).orElse("")
                : answer.giver());
  }
}
