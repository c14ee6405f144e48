package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.projection.UnsealedState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the blocks of SPIFFE IDs. Thread-safe; throws {@link SealedException} while sealed, unless noted. */
public final class StoredIdBlocks {

  private static final long LATEST = Long.MAX_VALUE;

  private final SealManager sealManager;

  /** A block that holds, with the sequence of its entry. */
  public record Block(String id, long sequence) {}

  StoredIdBlocks(SealManager sealManager) {
    this.sealManager = sealManager;
  }

  /** False while sealed, because blocks are encrypted. */
  public boolean isKnownToBeBlocked(String id) {
    UnsealedState state = sealManager.unsealedOrNull();
    return state != null && findBlock(state, id, LATEST).isPresent();
  }

  /** As of the entry at {@code upTo}. */
  public boolean isBlocked(String id, long upTo) {
    return findBlock(sealManager.requireUnsealed(), id, upTo).isPresent();
  }

  /** Empty if the ID was never blocked. */
  public Optional<IdBlockChange> latestChange(String id) {
    return sealManager.requireUnsealed().idBlocks().find(id, LATEST).map(Map.Entry::getValue);
  }

  /** As of the entry at {@code upTo}, sorted by ID. */
  public List<Block> list(long upTo) {
    UnsealedState state = sealManager.requireUnsealed();
    return state.idBlocks().ids().stream().flatMap(id -> findBlock(state, id, upTo).stream()).toList();
  }

  static Optional<Block> findBlock(UnsealedState state, String id, long upTo) {
    return state.idBlocks().find(id, upTo).filter(change -> change.getValue().isBlocked())
        .map(change -> new Block(id, change.getKey()));
  }
}
