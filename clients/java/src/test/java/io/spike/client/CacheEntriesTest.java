package io.spike.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.CacheWatchLine;
import io.spike.api.CacheWatchRequest;
import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.SecretValues;
import io.spike.api.endpoint.SecretEndpoints;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The test advances the clock and finishes each read itself. */
class CacheEntriesTest {

  private static final CacheSettings WITH_OUTAGE = CacheSettings.DEFAULT.withServeDuringOutage(Duration.ofSeconds(60));
  private static final SpikeException OUTAGE = SpikeException.unavailable("no node responded", new IOException());
  private static final SpikeException DENIAL = RetryingCaller.streamFailure(ErrorCode.ACCESS_UNAUTHORIZED, "denied",
      "");

  private final Deque<Runnable> reads = new ArrayDeque<>();
  /** Overflows during each test, as {@link System#nanoTime} may. */
  private long now = Long.MAX_VALUE - Duration.ofSeconds(5).toNanos();
  private Supplier<CacheEntries.Version> response = () -> new CacheEntries.Version(null, null);
  private CacheEntries cache = open(CacheSettings.DEFAULT);

  private CacheEntries open(CacheSettings settings) {
    return new CacheEntries(settings, path -> response.get(), reads::add, () -> now);
  }

  private void advanceSeconds(long seconds) {
    now += Duration.ofSeconds(seconds).toNanos();
  }

  /** Finishes the oldest read, and returns the array that the cache now owns. */
  private byte[] respond(String value) {
    SecretValues values = SecretValues.of(Map.of("v", value));
    response = () -> new CacheEntries.Version(values, new Position(1, 42));
    reads.remove().run();
    return Objects.requireNonNull(values.utf8("v"));
  }

  private void fail(RuntimeException failure) {
    response = () -> {
      throw failure;
    };
    reads.remove().run();
  }

  private byte[] load(String path, String value) {
    CompletableFuture<@Nullable SecretValues> result = cache.get(path);
    byte[] owned = respond(value);
    assertThat(text(result)).isEqualTo(value);
    return owned;
  }

  /** Fails unless the result is available. Closes it, as a caller would. */
  private static @Nullable String text(CompletableFuture<@Nullable SecretValues> result) {
    try (SecretValues values = Objects.requireNonNull(result.resultNow())) {
      return values.text("v");
    }
  }

  private CacheEntries.Watched watch() throws InterruptedException {
    return Objects.requireNonNull(cache.awaitEntries());
  }

  private static CacheWatchLine confirmation(long seconds, String... outdated) {
    return new CacheWatchLine(seconds * 1000, List.of(outdated), Map.of());
  }

  @Test
  void concurrentMissesShareOneReadAndGetOwnCopies() {
    var first = cache.get("a");
    var second = cache.get("a");
    assertThat(reads).hasSize(1);
    respond("1");
    assertThat(List.of(first, second, cache.get("a"))).extracting(CacheEntriesTest::text).containsOnly("1");
    assertThat(reads).isEmpty();
  }

  @Test
  void versionWithoutValuesIsCached() {
    var first = cache.get("a");
    response = () -> new CacheEntries.Version(null, new Position(1, 42));
    reads.remove().run();
    assertThat(first.resultNow()).isNull();
    assertThat(cache.get("a").resultNow()).isNull();
  }

  @Test
  void readOvertakenByInvalidationIsNeitherSharedNorCached() {
    var before = cache.get("a");
    cache.invalidate("a");
    var after = cache.get("a");
    reads.addFirst(reads.removeLast());
    respond("new");
    assertThat(respond("old")).containsOnly(0);
    assertThat(text(before)).isEqualTo("old");
    assertThat(text(after)).isEqualTo("new");
    assertThat(text(cache.get("a"))).isEqualTo("new");
  }

  @Test
  void readOvertakenByWatchIsNotCached() throws InterruptedException {
    load("a", "old");
    long sentAt = now;
    CacheEntries.Watched watch = watch();
    advanceSeconds(30);
    var racing = cache.get("a");
    watch.apply(confirmation(30, "a"), sentAt);
    respond("old");
    assertThat(racing).isDone();
    assertThat(cache.get("a")).isNotDone();
  }

  @Test
  void slowReadIsNotSharedOrServedBeyondStalenessBound() {
    var early = cache.get("a");
    advanceSeconds(30);
    var late = cache.get("a");
    respond("old");
    assertThat(early).isDone();
    assertThat(late).isNotDone();
    advanceSeconds(30);
    respond("newer");
    assertThat(cache.get("a")).isNotDone();
  }

  @Test
  void confirmationCountsFromRequestNotFromArrival() throws InterruptedException {
    load("a", "1");
    long sentAt = now;
    CacheEntries.Watched watch = watch();
    advanceSeconds(29);
    watch.apply(confirmation(10), sentAt);
    advanceSeconds(10);
    assertThat(text(cache.get("a"))).isEqualTo("1");
    advanceSeconds(1);
    assertThat(cache.get("a")).isNotDone();
  }

  @Test
  void confirmationFromFutureCountsAsNow() throws InterruptedException {
    load("a", "1");
    watch().apply(confirmation(3600), now);
    advanceSeconds(30);
    assertThat(cache.get("a")).isNotDone();
  }

  @Test
  void watchConfirmsOnlyEntriesThatItNamed() throws InterruptedException {
    load("replaced", "1");
    long sentAt = now;
    CacheEntries.Watched watch = watch();
    assertThat(cache.needsNewWatch()).isFalse();
    cache.invalidate("replaced");
    load("replaced", "2");
    load("added", "1");
    assertThat(cache.needsNewWatch()).isTrue();
    advanceSeconds(30);
    watch.apply(confirmation(30), sentAt);
    assertThat(cache.get("replaced")).isNotDone();
    assertThat(cache.get("added")).isNotDone();
  }

  @Test
  void confirmedEntryIsReadAgainAtMaxAge() throws InterruptedException {
    load("a", "1");
    long sentAt = now;
    CacheEntries.Watched watch = watch();
    advanceSeconds(299);
    watch.apply(confirmation(299), sentAt);
    assertThat(cache.get("a")).isDone();
    advanceSeconds(1);
    load("a", "1");
    assertThat(cache.get("a")).isDone();
    assertThat(cache.needsNewWatch()).isFalse();
  }

  @Test
  void outageFailsStaleReadByDefault() {
    byte[] cached = load("a", "1");
    advanceSeconds(30);
    var result = cache.get("a");
    fail(OUTAGE);
    assertThat(result.exceptionNow()).isSameAs(OUTAGE);
    assertThat(cached).containsOnly(0);
  }

  @Test
  void outageIsServedWithoutWaitingUntilItsBound() {
    cache = open(WITH_OUTAGE);
    byte[] cached = load("a", "1");
    advanceSeconds(30);
    var first = cache.get("a");
    assertThat(first).as("no outage is known yet").isNotDone();
    fail(OUTAGE);
    assertThat(text(first)).isEqualTo("1");
    assertThat(cache.outage()).contains(OUTAGE);
    advanceSeconds(59);
    assertThat(text(cache.get("a"))).isEqualTo("1");
    advanceSeconds(1);
    cache.removeUnusable();
    assertThat(cached).containsOnly(0);
    var last = cache.get("a");
    fail(OUTAGE);
    assertThat(last.exceptionNow()).isSameAs(OUTAGE);
    load("a", "2");
    assertThat(cache.outage()).isEmpty();
  }

  @Test
  void outageAfterDenialIsNotServed() {
    cache = open(WITH_OUTAGE);
    byte[] cached = load("a", "1");
    advanceSeconds(30);
    var denied = cache.get("a");
    fail(DENIAL);
    assertThat(denied.exceptionNow()).isSameAs(DENIAL);
    assertThat(cached).containsOnly(0);
    var later = cache.get("a");
    fail(OUTAGE);
    assertThat(later.exceptionNow()).isSameAs(OUTAGE);
  }

  @Test
  void expiredSecretIsNotServedDuringOutage() throws InterruptedException {
    cache = open(WITH_OUTAGE);
    load("expiring", "1");
    load("lasting", "1");
    watch().apply(new CacheWatchLine(0, List.of(), Map.of("expiring", 5000L, "lasting", Long.MAX_VALUE)), now);
    cache.onOutage(OUTAGE);
    advanceSeconds(4);
    assertThat(cache.get("expiring")).isDone();
    advanceSeconds(1);
    assertThat(cache.get("expiring")).isNotDone();
    assertThat(cache.get("lasting")).isDone();
  }

  @Test
  void leastRecentlyUsedEntryIsEvictedAndWiped() throws InterruptedException {
    cache = open(CacheSettings.DEFAULT.withMaxEntries(2));
    load("a", "1");
    byte[] evicted = load("b", "1");
    assertThat(cache.get("a")).isDone();
    load("c", "1");
    assertThat(evicted).containsOnly(0);
    assertThat(watch().positions()).isEqualTo(Map.of("a", "1.42", "c", "1.42"));
  }

  @Test
  void longPathsAreEvictedToFitWatchRequest() throws InterruptedException {
    for (int i = 0; i < 300; i++) {
      load("<&\"\u2028é".repeat(60) + i, "1");
    }
    CacheWatchRequest request = new CacheWatchRequest(UUID.randomUUID().toString(), 10_000, watch().positions());
    assertThat(SecretEndpoints.WATCH_CACHE.requestCodec().encode(request).length)
        .isBetween(CacheWatchRequest.MAX_BYTES / 2, CacheWatchRequest.MAX_BYTES);
  }

  @Test
  void closeWipesValuesAndFailsWaiters() throws InterruptedException {
    byte[] cached = load("a", "1");
    var waiting = cache.get("b");
    cache.close();
    assertThat(cached).containsOnly(0);
    assertThat(waiting.exceptionNow()).isInstanceOf(IllegalStateException.class);
    assertThat(respond("late")).containsOnly(0);
    assertThat(cache.awaitEntries()).isNull();
    assertThatThrownBy(() -> cache.get("a")).hasMessage("the cache or its client is closed");
  }

  @Test
  void settingsOutsideTheirRangesAreRejected() {
    assertThatThrownBy(() -> CacheSettings.DEFAULT.withMaxEntries(1001)).hasMessageContaining("1 to 1000");
    assertThatThrownBy(() -> CacheSettings.DEFAULT.withMaxStaleness(Duration.ofSeconds(2)))
        .hasMessageContaining("3 seconds to 5 minutes");
    assertThatThrownBy(() -> CacheSettings.DEFAULT.withServeDuringOutage(Duration.ofHours(25)))
        .hasMessageContaining("24 hours");
  }
}
