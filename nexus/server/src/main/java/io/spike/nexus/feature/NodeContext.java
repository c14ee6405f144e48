package io.spike.nexus.feature;

import io.spike.nexus.checkpoint.CheckpointWaiter;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.tenant.Tenants;
import io.spike.raft.RaftNode;
import io.spike.store.EventStore;
import java.time.InstantSource;

/**
 * The infrastructure that the {@code *Feature} classes share when they create their services and routes.
 *
 * @param id the node's SPIFFE ID, which is the actor of the entries that it writes itself
 */
public record NodeContext(NexusConfig config, String id, EventStore store, RaftNode raft, LogReader reader,
    LogWriter writer,
    InstantSource clock, Tenants tenants, CheckpointWaiter checkpoints) {

  /** A reader with its own cache, so that its scans do not evict the metadata that requests have cached. */
  public MetadataReader newMetadataReader() {
    return new MetadataReader(store, clock);
  }
}
