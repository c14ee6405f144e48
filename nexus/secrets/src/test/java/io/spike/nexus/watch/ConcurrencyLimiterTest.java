package io.spike.nexus.watch;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {

  @Test
  void enforcesPerCallerAndTotalLimits() throws Exception {
    ConcurrencyLimiter limiter = new ConcurrencyLimiter("watches", 3, 2);
    limiter.acquire("a");
    limiter.acquire("a");
    assertThatThrownBy(() -> limiter.acquire("a"))
        .hasMessage("this identity has reached its limit of 2 watches on this node");
    limiter.acquire("b");
    assertThatThrownBy(() -> limiter.acquire("c"))
        .hasMessage("this node has reached its limit of 3 watches; retry, or use another node");
    limiter.release("a");
    limiter.acquire("c");
  }
}
