package io.spike.nexus.call;

import io.spike.store.log.LogPosition;
import java.util.function.Function;

/**
 * A service's result.
 *
 * @param position the log position that the value reflects
 */
public record Result<T>(T value, LogPosition position) {

  /** Converts the value and keeps the position. */
  public <U> Result<U> map(Function<T, U> conversion) {
    return new Result<>(conversion.apply(value), position);
  }
}
