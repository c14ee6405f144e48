package io.spike.nexus.watch;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ConcurrencyLimiterTest {

  @Test
  void neitherOneCallerNorAllTogetherTakeMoreThanThereAre() throws Exception {
    ConcurrencyLimiter places = new ConcurrencyLimiter("watches", 3, 2);
    places.take("a");
    places.take("a");
    assertThatThrownBy(() -> places.take("a"))
        .hasMessage("this identity has 2 watches on this node already, and gets no more");
    places.take("b");
    assertThatThrownBy(() -> places.take("c")).hasMessage("this node has 3 watches already, and takes no more");
    places.leave("a");
    places.take("c");
  }
}
