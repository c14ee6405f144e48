package io.spike.store.log;

import io.spike.store.rocks.Cancellation;
import java.io.IOException;

/** Runs each rewrite of store files that frees space, and may delay or cancel it. */
@FunctionalInterface
public interface RewriteRunner {

  RewriteRunner IMMEDIATE = rewrite -> rewrite.run(new Cancellation());

  /** Throws if it is canceled. */
  @FunctionalInterface
  interface Rewrite {
    void run(Cancellation cancellation) throws IOException;
  }

  void run(Rewrite rewrite) throws IOException, InterruptedException;
}
