package io.spike.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.RowCipher;
import io.spike.store.log.LogStore;
import java.util.Base64;
import java.util.Optional;

/**
 * Encrypts the cursors of paged results, which may name something that their caller must not see. Thread-safe.
 *
 * <p>Below {@link FeatureLevel#CURSOR_KEY}, a node of an earlier release may serve the next page, so cursors use the
 * system tenant's cipher key as that release does.
 */
public final class PageCursors {

  private static final int SYSTEM = 0;

  /** A cursor is valid only for the kind of result that it came from. */
  public enum Purpose {
    SECRET_NAMES, AUDIT_RECORDS
  }

  private final LogStore log;
  private final SealManager sealManager;
  private final StoredKeys keys;

  PageCursors(LogStore log, SealManager sealManager, StoredKeys keys) {
    this.log = log;
    this.sealManager = sealManager;
    this.keys = keys;
  }

  public String encrypt(Purpose purpose, byte[] content) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(hasOwnKey()
        ? cipher().encrypt(purpose.name().getBytes(US_ASCII), content)
        : keys.cipherKeys(SYSTEM).encrypt(content));
  }

  /** Empty if the text is not a cursor of this cluster for that purpose. */
  public Optional<byte[]> decrypt(Purpose purpose, String cursor) {
    try {
      byte[] encrypted = Base64.getUrlDecoder().decode(cursor);
      return hasOwnKey()
          ? Optional.of(cipher().decrypt(purpose.name().getBytes(US_ASCII), encrypted, 0))
          : keys.cipherKeys(SYSTEM).decrypt(encrypted, 0);
    } catch (IllegalArgumentException | DecryptionException _) {
      return Optional.empty();
    }
  }

  private boolean hasOwnKey() {
    return log.state().requireCluster().featureLevel() >= FeatureLevel.CURSOR_KEY;
  }

  private RowCipher cipher() {
    return SealManager.requireKeys(sealManager.requireUnsealed(), SYSTEM).cursorCipher();
  }
}
