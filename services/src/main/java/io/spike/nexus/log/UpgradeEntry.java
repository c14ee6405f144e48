package io.spike.nexus.log;

import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;

/** Finds the entry that raised the log to a feature level, which separates the data of earlier releases from later data. */
public final class UpgradeEntry {

  private UpgradeEntry() {}

  /** 0 below that level. */
  public static long sequenceOf(EventStore store, int level) {
    Cluster cluster = store.state().requireCluster();
    long at = cluster.featureLevel() < level ? 0 : cluster.lastSequence();
    while (at != 0 && !(store.log().requireEntry(at).event() instanceof ClusterEvent.FeatureLevelRaised raised
        && raised.level() == level)) {
      at = store.log().requireEntry(at).header().previousSequence();
    }
    return at;
  }
}
