package io.spike.api;

import java.util.OptionalLong;

/**
 * Names a policy to get or delete.
 *
 * @param id the policy's name; SPIKE's field name is historical
 * @param cas for delete, the expected active version (extension); empty for no check
 * @param version for get, any version (extension); 0 for the active one
 */
@Json(first = {"id", "version"})
public record PolicyIdRequest(String id, @OmitEmpty OptionalLong cas, @OmitEmpty long version) {

  /** Refers to the active version. */
  public PolicyIdRequest(String id, OptionalLong cas) {
    this(id, cas, 0);
  }
}
