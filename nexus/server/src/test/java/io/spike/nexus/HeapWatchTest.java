package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HeapWatchTest {

  @Test
  void nearlyFullHeapIsReportedOnce() throws Exception {
    BlockingQueue<String> warnings = new LinkedBlockingQueue<>();
    // The loaded classes alone exceed this fraction.
    HeapUsageMonitor.start(0.000_01, warnings::add);
    System.gc();
    assertThat(warnings.poll(20, TimeUnit.SECONDS))
        .startsWith("the Java heap is nearly full: usage after garbage collection is ")
        .contains(" MiB, ");
    System.gc();
    assertThat(warnings.poll(200, TimeUnit.MILLISECONDS)).as("a second warning").isNull();
  }
}
