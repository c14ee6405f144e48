package io.spike.nexus.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.AuditStorageRequest;
import io.spike.api.AuditStorageResponse;
import io.spike.api.Reason;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.audit.StorageSettings;
import io.spike.store.history.SegmentArchive;
import io.spike.store.log.LogStore;
import io.spike.store.proposal.Mutation;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.segment.StorageState;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Reads and changes the audit log's size limit and archive setting. Thread-safe. */
public final class AuditStorage {

  private static final int SYSTEM = 0;

  private final LogStore log;
  private final LogReader reader;
  private final LogWriter writer;
  private final Optional<SegmentArchive> archive;
  private final StorageMonitor monitor;

  /** @param archive empty if this node has none configured */
  public AuditStorage(LogStore log, LogReader reader, LogWriter writer, Optional<SegmentArchive> archive,
      StorageMonitor monitor) {
    this.log = log;
    this.reader = reader;
    this.writer = writer;
    this.archive = archive;
    this.monitor = monitor;
  }

  public Result<AuditStorageResponse> get(Call call) throws Exception {
    return reader.read(call, _ -> describe());
  }

  public Result<AuditStorageResponse> set(Call call, AuditStorageRequest request) throws Exception {
    if (Boolean.TRUE.equals(request.archive())) {
      requireRoundTrip();
    }
    StorageState current = reader.read(call, _ -> log.storage()).value();
    long limit = Objects.requireNonNullElse(request.sizeLimit(), current.sizeLimit());
    Result<Long> written = writer.write(call, SYSTEM,
        Mutation.of("", new StorageConfigured(limit == StorageSettings.LIMIT_NOT_CHOSEN ? 0 : limit,
            Objects.requireNonNullElse(request.archive(), current.archives()))));
    Await.on(log.await(written.position().sequence()), call.deadline());
    return new Result<>(describe(), written.position());
  }

  private void requireRoundTrip() throws Failure {
    if (log.origin().isRehearsal()) {
      throw Failure
          .badRequest("this cluster is a rehearsal, which never writes to the audit archive; omit the archive");
    }
    SegmentArchive target = archive.orElseThrow(() -> Failure.badRequest(StorageMonitor.NO_ARCHIVE));
    String name = "probe-" + UUID.randomUUID();
    byte[] content = name.getBytes(UTF_8);
    try {
      target.put(name, content);
      try {
        if (!Arrays.equals(target.get(name), content)) {
          throw new IOException("it returned different content");
        }
      } finally {
        target.delete(name);
      }
    } catch (IOException e) {
      // The message travels in a header.
      throw Failure.notReady(Reason.ARCHIVE_UNAVAILABLE, "nothing was changed, because the archive failed a test: "
          + String.valueOf(e.getMessage()).replaceAll("[^ -~]", "?") + "; check SPIKE_NEXUS_AUDIT_ARCHIVE");
    }
  }

  private AuditStorageResponse describe() {
    StorageState state = log.storage();
    return new AuditStorageResponse(state.enabled(), state.sizeLimit(), state.archives(), state.localBytes(),
        state.archivedBytes(), state.tileBytes(), state.summaryBytes(), state.packedUpTo(), log.state().sequence(),
        state.trimmedTime() == 0 ? null : Instant.ofEpochSecond(0, state.trimmedTime()),
        monitor.clusterWarnings(), null);
  }
}
