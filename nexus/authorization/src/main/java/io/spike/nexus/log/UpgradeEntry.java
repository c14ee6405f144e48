package io.spike.nexus.log;

import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;

/** Finds the entry that raised the log to a feature level, which separates the data of earlier releases from later data. */
public final class UpgradeEntry {

  private static final long FIRST_ENTRY = 1;

  private UpgradeEntry() {}

  /** 0 below that level, and the first entry if the log started at or above it. */
  public static long sequenceOf(EventStore store, int level) {
    Cluster cluster = store.state().requireCluster();
    if (cluster.featureLevel() < level) {
      return 0;
    }
    if (startsAtOrAbove(store, level)) {
      return FIRST_ENTRY;
    }
    long at = cluster.lastSequence();
    while (!store.log().requireEntry(at).event().equals(new ClusterEvent.FeatureLevelRaised(level))) {
      at = store.log().requireEntry(at).header().previousSequence();
    }
    return at;
  }

  /** Whether the log has no entries from before that level. */
  public static boolean startsAtOrAbove(EventStore store, int level) {
    return store.log().requireEntry(FIRST_ENTRY).event() instanceof ClusterEvent.Initialized initialized
        && initialized.featureLevel() >= level;
  }
}
