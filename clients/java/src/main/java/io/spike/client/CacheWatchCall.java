package io.spike.client;

import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.endpoint.SecretEndpoints;
import java.util.function.Consumer;

/** One request to the watch that keeps copies of secrets current. */
final class CacheWatchCall extends JsonLinesSink<CacheWatchLine> {

  private final Consumer<CacheWatchLine> listener;

  private CacheWatchCall(Consumer<CacheWatchLine> listener) {
    super(SecretEndpoints.WATCH_CACHE.responseCodec());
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
  void accept(CacheWatchLine line) {
    listener.accept(line);
  }
}
