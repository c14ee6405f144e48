package io.spike.nexus.incident;

import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.subject.SubjectResolver;
import io.spike.store.index.IndexedRecord;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a pasted credential from becoming an incident's subject, which is permanent and which auditors read. Any word
 * could be a person's name at some issuer, so a word needs other evidence. Thread-safe.
 */
record SubjectGuard(ScanContext.Services services, IncidentScanner scanner) {

  private static final Pattern EMAIL = Pattern.compile("[\\p{L}\\d._%+'#-]{1,64}@(?:[\\p{L}\\d-]+\\.)+\\p{L}{2,}");
  /** Such as ann, Ann.Lee or u123456. A generated key is longer, or mixes cases and digits. */
  private static final Pattern USER_NAME = Pattern
      .compile("(?=.{1,24}$)(?:\\p{L}\\p{Ll}{0,14}(?:[ ._-]\\p{L}\\p{Ll}{0,14}){0,2}|[a-z][a-z.]{0,14}\\d{1,7})");

  /** @param tenant the incident's tenant; null if it covers all */
  void requireName(String word, @Nullable Integer tenant) throws Exception {
    // A person who has never logged in can still be blocked.
    if (EMAIL.matcher(word).matches() || (USER_NAME.matcher(word).matches() && hasIssuerForPeople(tenant))
        || isRecorded(word, tenant)) {
      return;
    }
    scanner.flushJournals();
    if (!isRecorded(word, tenant)) {
      throw Failure
          .notFound("no login or secret has this name, so nothing was stored; for a leaked value, run"
              + " 'spike incident open --value -'; for a person who has never logged in, write ISSUER:NAME or '*:NAME'");
    }
  }

  private boolean hasIssuerForPeople(@Nullable Integer tenant) {
    return new EntryNames(services.store()).tenantsIn(tenant).stream().map(services.issuers()::list)
        .flatMap(List::stream)
        .anyMatch(IssuerHistory::hasPersonalSubjects);
  }

  private boolean isRecorded(String word, @Nullable Integer tenant) throws Exception {
    String subject = word.toLowerCase(Locale.ROOT);
    Predicate<IndexedRecord> namesSubject = record -> !record.access().login().isEmpty()
        && (IndexedRecord.subjectOf(record.access().login()).equals(subject)
            || SubjectResolver.hasAddress(record.access().actor(), subject));
    return services.trail().runAsNode((indexReader, _) -> {
      AtomicBoolean isActive = new AtomicBoolean();
      indexReader.forEachActivity(tenant, Set.of(), Set.of(subject),
          use -> isActive.compareAndSet(false, namesSubject.test(use.newestRecord())));
      return isActive.get() || new EntryNames(services.store()).tenantsIn(tenant).stream()
          .flatMap(each -> indexReader.newestRecordPerCredential(each, "").stream()).anyMatch(namesSubject);
    });
  }
}
