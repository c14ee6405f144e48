package io.spike.store.log;

import io.spike.store.rocks.Cancellation;
import java.io.IOException;

/** Runs each rewrite of store files that frees space, and may delay or cancel it. */
@FunctionalInterface
public interface RewriteRunner {

  RewriteRunner IMMEDIATE = rewrite -> {
    rewrite.run(new Cancellation());
    return true;
  };

  /** Throws if it is canceled. */
  @FunctionalInterface
  interface Rewrite {
    void run(Cancellation cancellation) throws IOException;
  }

  /** Returns false if the rewrite was canceled or skipped. */
  boolean run(Rewrite rewrite) throws IOException, InterruptedException;
}
