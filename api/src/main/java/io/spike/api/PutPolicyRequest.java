package io.spike.api;

import java.util.List;
import java.util.OptionalLong;

/**
 * Creates or replaces a policy; the fields are as in {@link PolicyDetails}.
 *
 * @param cas the expected active version (extension), 0 for none; empty for no check
 */
@Json
public record PutPolicyRequest(String name, @JsonField(name = "spiffeidPattern") String spiffeIdPattern,
    String pathPattern, List<String> permissions, @OmitEmpty OptionalLong cas) {

  /** Omits the patterns, which reveal who has access. */
  @Override
  public String toString() {
    return "PutPolicyRequest[" + name + "]";
  }
}
