package io.spike.nexus;

import io.spike.api.wire.AuditStream;
import io.spike.identity.SvidSource;
import io.spike.nexus.cluster.DiskReserve;
import io.spike.nexus.config.ClusterMember;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.task.TaskFailures;
import io.spike.raft.model.Halt;
import io.spike.raft.model.RaftSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;

/**
 * The inputs that all phases of a node's start share.
 *
 * @param id the node's SPIFFE ID, which is the actor of the entries that it writes itself
 * @param components owns everything that a phase starts
 */
record Startup(NexusConfig config, SvidSource identity, String id, AuditStream auditStream, int maxFeatureLevel,
    RaftSettings raftSettings, InstantSource clock, StartedComponents components, TaskFailures taskFailures) {

  private static final Duration MAX_RAFT_CONNECTION = Duration.ofMinutes(15);

  /** A path in the data directory. */
  Path directory(String name) throws IOException {
    return directory(config, name);
  }

  static RaftSettings configureRaft(NexusConfig config, SvidSource identity) throws IOException {
    NexusConfig.RaftLog log = config.raftLog();
    RaftSettings settings = RaftSettings.of(config.cluster(), config.self().name(),
        config.members().stream().map(ClusterMember::raft).toList(), directory(config, "raft"));
    return settings.withConnectionMaxAge(quarterOfSvidLifetime(identity)).withHalt(Halt.PROCESS)
        .withSnapshots(settings.snapshotEveryBytes(), log.snapshotEntries(), log.keptEntries())
        .withSegmentBytes(log.segmentBytes()).withFreeSpaceMin(DiskReserve.START_BYTES)
        .withStallTimeout(log.stallTimeout());
  }

  private static Path directory(NexusConfig config, String name) throws IOException {
    Path directory = config.dataDirectory().resolve(name);
    try {
      Files.createDirectories(config.dataDirectory());
    } catch (IOException e) {
      throw new IOException("cannot use data directory " + config.dataDirectory() + ": " + e, e);
    }
    return directory;
  }

  /**
   * SVIDs are renewed at half their lifetime. A connection, plus half its age as grace, must close within the other
   * half.
   */
  private static Duration quarterOfSvidLifetime(SvidSource identity) {
    X509Certificate svid = identity.current().chain().getFirst();
    long quarter = (svid.getNotAfter().getTime() - svid.getNotBefore().getTime()) / 4;
    return Duration.ofMillis(Math.clamp(quarter, Duration.ofSeconds(1).toMillis(), MAX_RAFT_CONNECTION.toMillis()));
  }
}
