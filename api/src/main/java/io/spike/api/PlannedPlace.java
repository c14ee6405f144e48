package io.spike.api;

import java.util.List;

/**
 * One place in a {@link ReplacementPlan}.
 *
 * @param place where the credential is
 * @param ranges its range in the stored string; if that range is encoded, each further one is in the decoded text of the one
 *     before. Empty if only the key is known
 * @param writer the login or SPIFFE ID that wrote the version
 * @param readers the people, IDs, groups and login roles that may read the secret, without blocked ones
 * @param doubts why a person must select the place explicitly
 * @param refusal how the subject could read a new value there; empty if it could not
 * @param managed whether a rotation rule writes the key, so that nothing else may
 */
@Json
public record PlannedPlace(CredentialPlace place, @OmitEmpty List<ByteRange> ranges, String writer,
    List<String> readers, @OmitEmpty List<String> doubts, @OmitEmpty String refusal, @OmitEmpty boolean managed) {

  public PlannedPlace {
    ranges = List.copyOf(ranges);
    readers = List.copyOf(readers);
    doubts = List.copyOf(doubts);
  }
}
