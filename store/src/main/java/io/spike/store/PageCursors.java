package io.spike.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RowCipher;
import java.util.Base64;
import java.util.Optional;

/** Encrypts the cursors of paged results, which may name something that their caller must not see. Thread-safe. */
public final class PageCursors {

  private static final int SYSTEM = 0;

  /** A cursor is valid only for the kind of result that it came from. */
  public enum Purpose {
    SECRET_NAMES, AUDIT_RECORDS
  }

  private final SealManager sealManager;

  PageCursors(SealManager sealManager) {
    this.sealManager = sealManager;
  }

  public String encrypt(Purpose purpose, byte[] content) {
    return Base64.getUrlEncoder().withoutPadding()
        .encodeToString(cipher().encrypt(purpose.name().getBytes(US_ASCII), content));
  }

  /** Empty if the text is not a cursor of this cluster for that purpose. */
  public Optional<byte[]> decrypt(Purpose purpose, String cursor) {
    try {
      byte[] encrypted = Base64.getUrlDecoder().decode(cursor);
      return Optional.of(cipher().decrypt(purpose.name().getBytes(US_ASCII), encrypted, 0));
    } catch (IllegalArgumentException | DecryptionException _) {
      return Optional.empty();
    }
  }

  private RowCipher cipher() {
    return SealManager.requireKeys(sealManager.requireUnsealed(), SYSTEM).cursorCipher();
  }
}
