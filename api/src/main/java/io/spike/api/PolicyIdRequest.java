package io.spike.api;

import java.util.OptionalLong;

/**
 * Names a policy, to get or delete it.
 *
 * @param id its name; SPIKE's field is a leftover
 * @param cas ours, for delete: the version in force that the caller saw; empty: no check
 * @param version ours, for get: the version to show, in force or not; 0 for the one in force
 */
@Json(first = {"id", "version"})
public record PolicyIdRequest(String id, @OmitEmpty OptionalLong cas, @OmitEmpty long version) {

  /** About the version in force. */
  public PolicyIdRequest(String id, OptionalLong cas) {
    this(id, cas, 0);
  }
}
