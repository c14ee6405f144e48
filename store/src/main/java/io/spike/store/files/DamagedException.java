package io.spike.store.files;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Files are corrupt. Retrying does not help; another copy is needed. */
public final class DamagedException extends IOException {

  private static final long serialVersionUID = 1L;

  /** @param message one sentence that names the file or directory */
  public DamagedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
