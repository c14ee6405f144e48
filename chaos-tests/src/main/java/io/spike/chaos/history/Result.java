package io.spike.chaos.history;

import java.util.List;
import java.util.Map;

/**
 * What a client learned from its last attempt.
 *
 * @param status the HTTP status, or 0 without a response
 * @param version the version that was read or written, or 0 if the response does not say
 * @param names the paths in a list
 * @param position the log sequence that a successful response reflects, or 0 if it does not say
 */
public record Result(Outcome outcome, int status, String error, long version, Map<String, String> data,
    List<String> names, long position) {

  public static Result failure(Outcome outcome, int status, String error) {
    return new Result(outcome, status, error, 0, Map.of(), List.of(), 0);
  }
}
