package io.spike.nexus.call;

import io.spike.store.log.LogPosition;
import java.util.function.Function;

/** A service's result, with the log position that it reflects. */
public record Result<T>(T value, LogPosition position) {

  public <U> Result<U> map(Function<T, U> conversion) {
    return new Result<>(conversion.apply(value), position);
  }
}
