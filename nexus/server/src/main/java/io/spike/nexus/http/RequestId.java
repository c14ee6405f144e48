package io.spike.nexus.http;

import io.spike.api.secret.Validation;
import io.spike.store.crypto.Crypto;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request's idempotency key.
 *
 * @param value the client's ID, or a random one
 * @param validationError why the client's ID was rejected and replaced by a random one; otherwise null
 */
record RequestId(String value, @Nullable String validationError) {

  private static final int RANDOM_BYTES = 16;

  /** Uses the client's ID if it is valid. */
  static RequestId of(Optional<String> sent) {
    return of(sent, RequestId::random);
  }

  static RequestId of(Optional<String> sent, Supplier<String> random) {
    if (sent.isEmpty()) {
      return new RequestId(random.get(), null);
    }
    String validationError = Validation.requestId(sent.get());
    return validationError == null ? new RequestId(sent.get(), null) : new RequestId(random.get(), validationError);
  }

  static String random() {
    return HexFormat.of().formatHex(Crypto.random(RANDOM_BYTES));
  }
}
