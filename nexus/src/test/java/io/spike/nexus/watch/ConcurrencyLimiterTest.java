package io.spike.nexus.watch;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {

  @Test
  void enforcesPerCallerAndTotalLimits() throws Exception {
    ConcurrencyLimiter places = new ConcurrencyLimiter("watches", 3, 2);
    places.take("a");
    places.take("a");
    assertThatThrownBy(() -> places.take("a"))
        .hasMessage("this identity has reached its limit of 2 watches on this node");
    places.take("b");
    assertThatThrownBy(() -> places.take("c"))
        .hasMessage("this node has reached its limit of 3 watches; retry, or use another node");
    places.leave("a");
    places.take("c");
  }
}
