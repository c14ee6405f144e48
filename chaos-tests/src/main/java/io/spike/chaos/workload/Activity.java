package io.spike.chaos.workload;

import java.io.IOException;
import java.util.Random;

/** What one client thread repeats until the load stops. */
@FunctionalInterface
interface Activity {

  void runOnce(Random random) throws IOException, InterruptedException;
}
