package io.spike.keeper.sealer;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;

/** Notices that a Keeper's next start may get another key than the one that it first used. Not thread-safe. */
public final class KeyFileWatch {

  private final Path keyFile;
  /** A host that creates the key file at boot, such as from a TPM, writes this if the next boot would get another key. */
  private final Path marker;
  private byte[] firstKeyHash = new byte[0];

  public KeyFileWatch(Path keyFile) {
    this.keyFile = keyFile;
    this.marker = Path.of(keyFile + ".outdated");
  }

  /** The change as a clause. The first successful call determines the original key. */
  public Optional<String> findChange() throws IOException {
    byte[] hash = hashKey();
    if (firstKeyHash.length == 0) {
      firstKeyHash = hash;
    }
    if (!MessageDigest.isEqual(hash, firstKeyHash)) {
      return Optional.of("the key in " + keyFile + " was replaced while the Keeper was running");
    }
    return Files.exists(marker)
        ? Optional.of("the next boot will not get the key in " + keyFile + ", according to " + marker)
        : Optional.empty();
  }

  private byte[] hashKey() throws IOException {
    try (SecretBytes key = KeyFileSealer.readKey(keyFile)) {
      byte[] bytes = key.copy();
      byte[] hash = Crypto.sha256(bytes);
      Crypto.wipe(bytes);
      return hash;
    }
  }
}
