package io.spike.raft.recovery;

import io.spike.raft.marker.MarkerFile;
import io.spike.raft.model.RaftSettings;
import io.spike.store.files.DamagedException;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a node whose store (the state machine's database) is corrupt, and marks the store so that the next start
 * rebuilds it.
 */
public final class StoreDamage {

  private static final Logger LOG = LoggerFactory.getLogger(StoreDamage.class);

  private StoreDamage() {}

  public static void halt(RaftSettings settings, DamagedException damage) {
    try {
      MarkerFile.rebuildStore(settings).set(String.valueOf(damage.getMessage()));
    } catch (IOException e) {
      LOG.error("cannot mark the store for rebuilding in {}", settings.directory(), e);
    }
    settings.halt().exit(damage.getMessage() + "; the next start rebuilds it", damage);
  }
}
