package io.spike.store;

import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.RootEpoch;
import io.spike.store.entry.Entry;
import io.spike.store.log.LogStore;
import java.util.HashSet;
import java.util.Set;

/** The root epochs whose recovery shards were exported, and those whose shards were stored for holders. */
public record IssuedShards(Set<Integer> exported, Set<Integer> stored) {

  /** Covers this root key and the later ones. */
  public static IssuedShards since(LogStore log, RootEpoch oldest) {
    IssuedShards issued = new IssuedShards(new HashSet<>(), new HashSet<>());
    for (long sequence = log.state().requireCluster().lastSequence(); sequence > oldest.startSequence();) {
      Entry entry = log.requireEntry(sequence);
      if (entry.event() instanceof ClusterEvent.RecoveryShardsGiven given) {
        issued.exported.add(given.rootEpoch());
      } else if (entry.event() instanceof ClusterEvent.HolderShardsStored uploaded) {
        issued.stored.add(uploaded.rootEpoch());
      }
      sequence = entry.header().previousSequence();
    }
    return issued;
  }
}
