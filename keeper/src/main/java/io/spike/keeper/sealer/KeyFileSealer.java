package io.spike.keeper.sealer;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;

/** AES-256-GCM under a key in a file. The key is read for each call, so a check proves what a restart would find. */
final class KeyFileSealer extends BuiltInSealer {

  static final String KIND = "key-file";

  private final Path keyFile;

  KeyFileSealer(Path keyFile, String keeperName) {
    super(KIND, keeperName);
    this.keyFile = keyFile;
  }

  @Override
  byte[] encrypt(byte[] plaintext) throws IOException {
    try (SecretBytes key = readKey(keyFile)) {
      return Crypto.encrypt(key, header(), plaintext);
    }
  }

  @Override
  byte[] decrypt(byte[] ciphertext) throws IOException {
    try (SecretBytes key = readKey(keyFile)) {
      return Crypto.decrypt(key, header(), ciphertext, 0);
    } catch (DecryptionException e) {
      throw new IOException("the key in " + keyFile + " is not the one that encrypted the file, or the file is damaged",
          e);
    }
  }

  static SecretBytes readKey(Path keyFile) throws IOException {
    byte[] text = SmallFiles.readTrimmed(keyFile, "the key file");
    byte[] key;
    try {
      key = Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException _) {
      // Its message quotes a character of the key.
      key = new byte[0];
    } finally {
      Crypto.wipe(text);
    }
    if (key.length != Crypto.KEY_BYTES) {
      Crypto.wipe(key);
      throw new IOException("the key file " + keyFile
          + " must hold 32 bytes in base64; create one with 'openssl rand -base64 32'");
    }
    return SecretBytes.copyAndWipe(key);
  }
}
