package io.spike.keeper.sealer;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Which sealer to use, and where its key is. Holds no secret. */
public sealed interface SealerAddress {

  record Program(Path path) implements SealerAddress {}

  record KeyFile(Path path) implements SealerAddress {}

  /**
   * A key in AWS KMS.
   *
   * @param key its ID, alias or ARN
   * @param endpoint null for the region's
   */
  record AwsKms(String key, String region, @Nullable URI endpoint) implements SealerAddress {}

  /**
   * An AES key in a PKCS#11 token.
   *
   * @param slot the slot's ID, or its position in the module's list from 0
   */
  record Pkcs11(Path module, int slot, boolean slotIsIndex, String keyLabel, Path pinFile) implements SealerAddress {}

  /**
   * Connects on first use.
   *
   * @param keeperName what a built-in sealer binds the ciphertext to
   * @param timeout for each call
   */
  default Sealer newSealer(String keeperName, Duration timeout) {
    return new TimeLimitedSealer(switch (this) {
      case Program program -> new ProgramSealer(program.path());
      case KeyFile key -> new KeyFileSealer(key.path(), keeperName);
      case AwsKms kms -> new AwsKmsSealer(kms, keeperName);
      case Pkcs11 token -> new Pkcs11Sealer(token, keeperName);
    }, timeout);
  }
}
