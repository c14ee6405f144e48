package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.SecretBytes;

/** Lets tests in other packages sign what only a leader would. */
public final class LogKeys {

  private LogKeys() {}

  public static SecretBytes of(EventStore store) {
    try {
      return store.sealManager().requireUnsealed().keys().logKey();
    } catch (DecryptionException e) {
      throw new AssertionError(e);
    }
  }
}
