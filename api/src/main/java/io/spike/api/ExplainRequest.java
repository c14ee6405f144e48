package io.spike.api;

/**
 * Asks whether an identity may perform an action, and why.
 *
 * @param spiffeId a SPIFFE ID, or any other subject of a {@link GrantAccessRequest}
 * @param path a SPIKE path, or a path that stands for an operation
 * @param action {@code read}, {@code write}, {@code list}, {@code execute}, {@code super}, {@code put} or {@code metadata}
 * @param rulesOnly leaves out the subject's recorded logins and the near misses, which take most of the time. Earlier releases ignore it
 */
@Json
public record ExplainRequest(@JsonField(name = "spiffeid") String spiffeId, String path,
    @JsonField(oneOf = {
        "read", "write", "list", "execute", "super", "put", "metadata", "get", "delete", "undelete"}) String action,
    @OmitEmpty boolean rulesOnly) {

  public ExplainRequest(String spiffeId, String path, String action) {
    this(spiffeId, path, action, false);
  }

  /** Without the path. */
  @Override
  public String toString() {
    return "ExplainRequest[" + spiffeId + ", " + action + "]";
  }
}
