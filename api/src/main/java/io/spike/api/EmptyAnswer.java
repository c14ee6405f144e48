package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * A response without data: {@code {}} on success, otherwise {@code {"err":...}}.
 *
 * @param err null on success
 */
@Json
public record EmptyAnswer(@Nullable ErrorCode err) {

  /** Success. */
  public static final EmptyAnswer OK = new EmptyAnswer(null);
}
