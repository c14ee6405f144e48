package io.spike.identity;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Thrown when there is no usable identity. The message names the socket or file, and the cause. */
public final class IdentityUnavailableException extends IOException {

  private static final long serialVersionUID = 1;

  IdentityUnavailableException(String reason, @Nullable Throwable cause) {
    super(reason, cause);
  }
}
