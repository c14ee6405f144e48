package io.spike.chaos.workload;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A fault test's client threads. Each repeats an {@link Activity} until the load stops. */
final class ClientThreads {

  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final List<Future<?>> running = new ArrayList<>();
  private volatile boolean stopping;

  void start(Activity activity, Random seeds) {
    Random random = new Random(seeds.nextLong());
    running.add(threads.submit(() -> {
      while (!stopping) {
        activity.runOnce(random);
      }
      return null;
    }));
  }

  /** Lets each activity finish, and throws if one failed. */
  void stop() throws IOException, InterruptedException {
    stopping = true;
    try {
      for (Future<?> client : running) {
        client.get();
      }
    } catch (ExecutionException e) {
      throw new IOException("a client failed: " + e.getCause(), e);
    }
  }

  void abort() {
    stopping = true;
    threads.shutdownNow();
    threads.close();
  }
}
