package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeapWatchTest {

  @Test
  void nearlyFullHeapIsReportedOnce() throws Exception {
    BlockingQueue<String> told = new LinkedBlockingQueue<>();
    // The loaded classes alone exceed this fraction.
    HeapWatch.start(0.000_01, told::add);
    System.gc();
    assertThat(told.poll(20, TimeUnit.SECONDS))
        .startsWith("the Java heap is nearly full: usage after garbage collection is ")
        .contains(" MiB, ");
    System.gc();
    assertThat(told.poll(200, TimeUnit.MILLISECONDS)).as("a second warning").isNull();
  }
}
