package io.spike.store.rocks;

import java.io.IOException;

/**
 * A fault-injection hook, called around each change to the store's files on the thread that makes it. Servers have
 * none; tests use it to crash or fail the store.
 */
@FunctionalInterface
public interface DiskFaultHook {

  DiskFaultHook NONE = _ -> {};

  /** Called at {@code step}; throw {@link IOException} to simulate a disk error. */
  void onStep(DiskStep step) throws IOException;
}
