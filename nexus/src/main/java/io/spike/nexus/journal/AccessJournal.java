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
 * Keeps answers in the journal, each among those of the tenant that it is about: whose keys the cipher used, to which the
 * caller is confined, by whose policy he was told names, or whose path it was. Thread-safe, and nothing is held while a record is
 * encrypted.
 */
public final class AccessJournal implements Audit.Responses {

  private static final int MAX_PATH = 500;
  /** For an answer that was found at the last moment: clients wait a little longer than that. */
  private static final Duration GRACE = Duration.ofMillis(500);

  private final EventStore store;
  private final Journal journal;
  private final JournalTask task;
  private final RecordingMode.OfTenant modes;

  /** In {@code journal}, under the keys of {@code store}; {@code duty} brings them into the log. */
  public AccessJournal(EventStore store, Journal journal, JournalTask task, RecordingMode.OfTenant modes) {
    this.store = store;
    this.journal = journal;
    this.task = task;
    this.modes = modes;
  }

  @Override
  public void keep(Answer answer) throws Exception {
    if (store.state().cluster() == null) {
      // There is no log yet to bring it into, nor any data that it could be about.
      return;
    }
    String subject = answer.subject();
    long time = Clocks.nanos(answer.time());
    Accesses.EncryptedRecord record = store.accesses().encrypt(tenant(answer),
        new AccessRecord(answer.caller().spiffeId(), answer.rights().access().operation().word(),
            subject.length() > MAX_PATH ? subject.substring(0, MAX_PATH) : subject, answer.caller().policy(),
            answer.caller().address(), answer.request(), time, answer.outcome(), answer.version(), 1, time,
            answer.caller().presenter()));
    Waiting waiting = journal.append(record.tenant(), record.encrypted());
    if (modes.of(record.tenant()) == RecordingMode.STRICT && store.isUnsealed()) {
      task.bringNow(waiting, answer.deadline().plus(GRACE));
    }
  }

  private static String tenant(Answer answer) {
    String resource = answer.rights().access().resource();
    Principal principal = answer.rights().access().principal();
    return resource.equals(ReservedPaths.CIPHER)
        ? principal.tenant()
        : principal.scope().map(Scope::tenant)
            .orElseGet(() -> answer.giver().isEmpty()
                ? TenantPath.find(resource).map(TenantPath::tenant).orElse("")
                : answer.giver());
  }
}
