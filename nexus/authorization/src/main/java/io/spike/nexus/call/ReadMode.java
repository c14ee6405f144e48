package io.spike.nexus.call;

import io.spike.api.AsOf;
import io.spike.api.Consistency;
import org.jspecify.annotations.Nullable;

/**
 * The consistency and point in time of a read.
 *
 * @param asOf the point in time to read; null for the current state
 */
public record ReadMode(Consistency consistency, @Nullable AsOf asOf) {

  /** The newest state, linearizable. */
  public static final ReadMode DEFAULT = new ReadMode(Consistency.LINEARIZABLE, null);
}
