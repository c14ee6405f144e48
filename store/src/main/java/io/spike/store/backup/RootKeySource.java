package io.spike.store.backup;

import io.spike.store.cluster.RootEpoch;
import io.spike.store.crypto.SecretBytes;
import java.util.Optional;

/** Supplies the root keys that a replay needs to pass a root key rotation. */
@FunctionalInterface
public interface RootKeySource {

  /** The caller closes the key. */
  Optional<SecretBytes> find(byte[] clusterId, RootEpoch epoch);
}
