package io.spike.identity;

import java.io.IOException;
import java.util.function.Consumer;

/** Supplies this process's identity and rotates it automatically. Thread-safe. */
public interface SvidSource extends AutoCloseable {

  /**
   * Returns the latest identity; never blocks. It may be expired if it has not been renewed in time, or withdrawn by
   * the Workload API. No connection can then be made, and no peer is trusted.
   */
  Identity current();

  /** Calls {@code listener} after every change, on a thread of the source; it must not block for long. */
  void onChange(Consumer<Identity> listener);

  /** Unregisters {@code listener}. A source that keeps no listeners need not override this. */
  default void removeListener(Consumer<Identity> listener) {}

  /**
   * Validates a JWT-SVID with our identity provider and returns its SPIFFE ID. May block for seconds.
   *
   * @param audience the required audience
   * @throws PeerRefusedException if the JWT-SVID is invalid
   * @throws IOException if it could not be checked
   */
  default SpiffeId jwtPeer(String svid, String audience) throws PeerRefusedException, IOException {
    throw new IOException("this identity source has no Workload API to validate JWT-SVIDs");
  }

  /** Stops watching; {@link #current()} keeps returning the last identity. */
  @Override
  void close();
}
