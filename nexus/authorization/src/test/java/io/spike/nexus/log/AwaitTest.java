package io.spike.nexus.log;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class AwaitTest {

  @Test
  void missedDeadlineThrowsTimeoutExceptionWithMessage() {
    assertThatThrownBy(() -> Await.on(new CompletableFuture<String>(), Instant.now()))
        .isInstanceOf(TimeoutException.class).hasMessage("timed out");
  }
}
