package io.spike.nexus;

import io.spike.raft.model.ReplicaFiles;
import io.spike.store.EventStore;
import io.spike.store.log.LogStore;
import io.spike.store.log.Replica;
import java.io.IOException;
import java.nio.file.Path;

/** Lets the Raft layer open and verify a node's store directory, so that it can repair a damaged store. */
record StoreFiles(Path directory, int maxFeatureLevel) implements ReplicaFiles<EventStore> {

  @Override
  public EventStore open() throws IOException {
    return EventStore.open(directory, maxFeatureLevel);
  }

  @Override
  public Replica replica(EventStore opened) {
    return opened.replica();
  }

  @Override
  public void verify(Path checkpoint, Path scratch) throws IOException {
    LogStore.verify(checkpoint, scratch);
  }
}
