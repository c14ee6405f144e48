package io.spike.api;

/**
 * Asks whether somebody may do something, and why.
 *
 * @param spiffeId whose ID
 * @param path SPIKE path, or one of those that stand for operations
 * @param action {@code read}, {@code write}, {@code list}, {@code execute} or {@code super}
 */
@Json
public record ExplainRequest(@JsonField(name = "spiffeid") String spiffeId, String path,
    @JsonField(oneOf = {
        "read", "write", "list", "execute", "super"}) String action) {

  /** Without the path. */
  @Override
  public String toString() {
    return "ExplainRequest[" + spiffeId + ", " + action + "]";
  }
}
