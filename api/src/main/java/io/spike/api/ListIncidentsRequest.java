package io.spike.api;

/**
 * Lists the incidents that the caller may see.
 *
 * @param after {@code next} of the previous response
 * @param path a secret, to list the stored items about it in place of the incidents
 */
@Json
@OmitEmpty
public record ListIncidentsRequest(String after, String path) {

  public ListIncidentsRequest(String after) {
    this(after, "");
  }
}
