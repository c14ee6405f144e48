package io.spike.nexus;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.spike.store.EventStore;
import io.spike.store.audit.AccessRecord;
import io.spike.store.entry.Entry;
import java.util.stream.Stream;

/** Decodes the access records of a log entry. */
final class LoggedRecords {

  private LoggedRecords() {}

  static Stream<AccessRecord> of(EventStore store, Entry entry) {
    return store.auditLog().load(entry).frame(entry.header().tenant()).stream()
        .flatMap(frame -> frame.records().stream())
        .map(record -> assertDoesNotThrow(() -> AccessRecord.decode(record)));
  }
}
