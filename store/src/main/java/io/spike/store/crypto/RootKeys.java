package io.spike.store.crypto;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The store's root keys: the current one and, during a rotation, the previous one. Owns both. Thread-safe, and
 * immutable except for closing.
 */
public final class RootKeys implements AutoCloseable {

  private final RootKey current;
  private final @Nullable RootKey previous;

  private RootKeys(RootKey current, @Nullable RootKey previous) {
    this.current = current;
    this.previous = previous;
  }

  /** Takes ownership of the only root key of a cluster with no rotation in progress. */
  public static RootKeys of(RootKey current) {
    return new RootKeys(current, null);
  }

  /**
   * Takes ownership of one root key of a rotation and unwraps the other through the link between them.
   *
   * @param known the key of the current or the previous epoch
   * @param currentEpoch the current epoch
   * @param rotationKeys the keys of the rotation's first entry
   * @throws DecryptionException if the link cannot be unwrapped; {@code known} is then closed
   */
  public static RootKeys duringRotation(RootKey known, int currentEpoch, List<WrappedKey> rotationKeys)
      throws DecryptionException {
    try {
      int other = known.epoch() == currentEpoch ? currentEpoch - 1 : currentEpoch;
      RootKey otherKey = unwrapRootKey(known, other, rotationKeys);
      return known.epoch() == currentEpoch ? new RootKeys(known, otherKey) : new RootKeys(otherKey, known);
    } catch (DecryptionException e) {
      known.close();
      throw e;
    }
  }

  private static RootKey unwrapRootKey(RootKey wrappingKey, int epoch, List<WrappedKey> rotationKeys)
      throws DecryptionException {
    WrappedKey link = rotationKeys.stream()
        .filter(key -> key.type() == WrappedKey.Type.ROOT && key.keyEpoch() == epoch
            && key.rootEpoch() == wrappingKey.epoch())
        .findFirst().orElseThrow(() -> new DecryptionException(
            "no root key of epoch " + epoch + " is wrapped by the root key of epoch " + wrappingKey.epoch()));
    return new RootKey(wrappingKey.unwrap(link), wrappingKey.clusterId(), epoch);
  }

  /** The root key that wraps all new keys; still owned by this object. */
  public RootKey current() {
    return current;
  }

  /** The root key of an epoch, still owned by this object; throws if the epoch is unknown. */
  public RootKey of(int epoch) throws DecryptionException {
    if (epoch == current.epoch()) {
      return current;
    }
    RootKey old = previous;
    if (old == null || epoch != old.epoch()) {
      throw new DecryptionException("the root key of epoch " + Integer.toUnsignedString(epoch) + " is not loaded");
    }
    return old;
  }

  /** Unwraps a key with the root key of its epoch; the caller closes it. */
  public SecretBytes unwrap(WrappedKey wrapped) throws DecryptionException {
    return of(wrapped.rootEpoch()).unwrap(wrapped);
  }

  /**
   * The root keys after a rotation has started; the result takes ownership of this object's keys. {@code rotationKeys}
   * is as for {@link #duringRotation}.
   */
  public RootKeys afterRotationStart(List<WrappedKey> rotationKeys) throws DecryptionException {
    return new RootKeys(unwrapRootKey(current, current.epoch() + 1, rotationKeys), current);
  }

  /** The root keys after the rotation is closed; wipes the previous key. */
  public RootKeys afterRotationClose() {
    RootKey old = previous;
    if (old != null) {
      old.close();
    }
    return new RootKeys(current, null);
  }

  @Override
  public void close() {
    current.close();
    RootKey old = previous;
    if (old != null) {
      old.close();
    }
  }
}
