package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.projection.UnsealedState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the blocks of SPIFFE IDs. Thread-safe; throws {@link SealedException} while sealed, unless noted. */
public final class StoredIdBlocks {

  private static final long LATEST = Long.MAX_VALUE;

  private static final String PERSON = "person:";
  private static final String SCOPES = "/spike/pilot/scope/tenants/";
  private static final Pattern SCOPED_ROLE = Pattern.compile(".*" + SCOPES + ".+/role/(?:pilot|auditor)/([^/]+)");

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

  /**
   * What is stored in place of an ID to block a person under the roles of every tenant and folder, which cannot be listed.
   *
   * @param name the last segment of the person's IDs
   */
  public static String personKey(String name) {
    return PERSON + name;
  }

  /** The {@link #personKey} whose block would cover this ID. */
  public static Optional<String> coveringKey(String id) {
    return !id.contains(SCOPES)
        ? Optional.empty()
        : Optional.of(SCOPED_ROLE.matcher(id)).filter(Matcher::matches).map(role -> personKey(role.group(1)));
  }

  /** The change that decides about the ID's tokens, which can be its holder's. Empty if it was never blocked. */
  public Optional<IdBlockChange> latestChange(String id) {
    return Stream.concat(ownChange(id).stream(), coveringKey(id).flatMap(this::ownChange).stream())
        .max(Comparator.comparing(IdBlockChange::isBlocked).thenComparingLong(IdBlockChange::time));
  }

  /** The latest change of exactly this ID or key. */
  public Optional<IdBlockChange> ownChange(String id) {
    return sealManager.requireUnsealed().idBlocks().find(id, LATEST).map(Map.Entry::getValue);
  }

  /** As of the entry at {@code upTo}, sorted by ID. */
  public List<Block> list(long upTo) {
    UnsealedState state = sealManager.requireUnsealed();
    return state.idBlocks().ids().stream().flatMap(id -> findOwnBlock(state, id, upTo).stream()).toList();
  }

  static Optional<Block> findBlock(UnsealedState state, String id, long upTo) {
    return findOwnBlock(state, id, upTo).or(() -> coveringKey(id).flatMap(key -> findOwnBlock(state, key, upTo)));
  }

  private static Optional<Block> findOwnBlock(UnsealedState state, String id, long upTo) {
    return state.idBlocks().find(id, upTo).filter(change -> change.getValue().isBlocked())
        .map(change -> new Block(id, change.getKey()));
  }
}
