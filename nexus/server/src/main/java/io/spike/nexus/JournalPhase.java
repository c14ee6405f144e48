package io.spike.nexus;

import io.spike.nexus.audit.Audit;
import io.spike.nexus.audit.DenialRecorder;
import io.spike.nexus.cluster.NodeProgress;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.journal.AccessJournal;
import io.spike.nexus.journal.Journal;
import io.spike.nexus.journal.JournalDrain;
import io.spike.nexus.journal.JournalLossCheck;
import io.spike.nexus.journal.JournalMarkers;
import io.spike.nexus.journal.JournalTask;
import io.spike.nexus.journal.RecordingMode;
import io.spike.nexus.log.LogWriter;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.io.IOException;
import java.time.InstantSource;

/** Starts recording requests. The journal keeps records of reads on this node's disk until they are in the log. */
final class JournalPhase {

  final Journal journal;
  final NodeProgress progress;
  final JournalDrain drain;
  final Audit audit;

  JournalPhase(Startup startup, StoragePhase storage, ReplicationPhase replication) throws IOException {
    NexusConfig config = startup.config();
    String id = startup.id();
    InstantSource clock = startup.clock();
    StartedComponents components = startup.components();
    EventStore store = storage.store;
    RaftNode raft = replication.raft;
    LogWriter writer = replication.writer;

    JournalMarkers markers = components.add(JournalMarkers.open(startup.directory("journal")));
    DenialRecorder denials = components
        .add(new DenialRecorder(store, writer, clock, config.self().name(), id, startup.directory("journal")));
    journal = components.add(Journal.open(startup.directory("journal"), clock,
        tenant -> store.log().accessRecordProgress(tenant, config.self().name()).processStart()));
    progress = NodeProgress.watch(raft, journal);
    RecordingMode.TenantModeLookup modes = tenant -> RecordingMode.of(store.state(), tenant);
    JournalLossCheck lossCheck = new JournalLossCheck(markers, store, replication.reader::catchUp,
        config.self().name());
    JournalTask journalTask = components
        .add(new JournalTask(journal, store, writer, clock, config.self().name(), id, modes, (task, deadline) -> {
          if (journal.hasOpenCounts()) {
            // Their numbers must follow all that the log has of this node.
            replication.reader.catchUp(deadline);
          }
          lossCheck.run(task, deadline);
        }));
    drain = new JournalDrain(store, raft, journalTask);
    audit = new Audit(denials, new AccessJournal(store, journal, journalTask, modes));
  }
}
