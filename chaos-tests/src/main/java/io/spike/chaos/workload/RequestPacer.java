package io.spike.chaos.workload;

import java.util.Random;

/**
 * Spaces out the clients' requests to approximate a total rate.
 *
 * @param rate the requests per second of all clients together, if responses took no time
 */
record RequestPacer(int rate) {

  /** Pauses for a random time, so that a client which sends {@code requests} between pauses gets this share of the rate. */
  void pause(Random random, int requests, double share) throws InterruptedException {
    Thread.sleep(random.nextLong(Math.round(2 * 1000.0 * requests / (share * rate))));
  }
}
