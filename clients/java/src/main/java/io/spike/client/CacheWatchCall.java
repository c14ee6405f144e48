package io.spike.client;

import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.BadMessageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/** One request to the watch that keeps copies of secrets current. It splits the response into lines. */
final class CacheWatchCall extends OutputStream {

  private final Consumer<CacheWatchLine> listener;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  private CacheWatchCall(Consumer<CacheWatchLine> listener) {
    this.listener = listener;
  }

  /** Returns when the response ends. An interrupt aborts it. */
  static void run(RetryingCaller caller, CacheWatchRequest request, Runnable beforeAttempt,
      Consumer<CacheWatchLine> listener) {
    StreamedCall stream = StreamedCall.receiving(new CacheWatchCall(listener),
        caller.settings().attemptTimeout().plusMillis(request.intervalMillis()));
    stream.beforeAttempt(beforeAttempt);
    caller.callUnobserved(new Operation(SecretEndpoints.WATCH_CACHE, SecretEndpoints.WATCH_CACHE.target(),
        SecretEndpoints.WATCH_CACHE.requestCodec().encode(request), stream));
  }

  @Override
  public void write(int b) throws IOException {
    if (b != '\n') {
      line.write(b);
      return;
    }
    try {
      listener.accept(SecretEndpoints.WATCH_CACHE.responseCodec().decode(line.toByteArray()));
    } catch (BadMessageException e) {
      throw new IOException("cannot parse a line of the cache's watch", e);
    }
    line.reset();
  }
}
