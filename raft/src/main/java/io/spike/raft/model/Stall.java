package io.spike.raft.model;

import java.time.Duration;

/**
 * A node's storage has stopped making progress, or the node gets too little CPU time.
 *
 * @param component what hangs, such as "the disk"
 * @param duration for how long it hangs or, shortly after it has resumed, hung
 * @param steppedAside whether the other nodes can serve without this one, which must then refuse requests
 */
public record Stall(String component, Duration duration, boolean steppedAside) {

  public static final String PROCESSOR = "the processor";

  public boolean isOfStorage() {
    return !component.equals(PROCESSOR);
  }

  /** A clause for errors, logs and the status. */
  public String describe() {
    return (isOfStorage()
        ? component + " has made no progress for " + duration.toSeconds() + " s"
        : "the process gets far less CPU time than its peers")
        + (steppedAside ? ", so this node leaves requests to the others" : "");
  }
}
