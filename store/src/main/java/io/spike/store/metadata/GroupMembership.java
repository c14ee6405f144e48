package io.spike.store.metadata;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;

/**
 * The groups that one issuer last reported for a SPIFFE ID. A metadata record in the issuer's tenant holds all
 * memberships of that ID.
 *
 * @param role the ID of the role that accepted the login
 * @param groups sorted, as the issuer names them
 * @param confirmedAt when the JWT was issued, in whole seconds
 */
public record GroupMembership(String issuer, long role, List<String> groups, Instant confirmedAt, String subject) {

  /** Hashed, because an ID can be longer than a record's name. */
  public static String key(String spiffeId) {
    return HexFormat.of().formatHex(Crypto.sha256(spiffeId.getBytes(UTF_8)));
  }

  /** Whether it says the same as {@code earlier}, less than a day later. */
  public boolean repeats(GroupMembership earlier) {
    return confirmedAt.isBefore(earlier.confirmedAt.plus(Duration.ofDays(1)))
        && earlier.equals(new GroupMembership(issuer, role, groups, earlier.confirmedAt, subject));
  }

  public static byte[] encode(List<GroupMembership> memberships) {
    var out = io.spike.store.proto.GroupMemberships.newBuilder();
    memberships
        .forEach(each -> out.addMembershipsBuilder().setIssuer(each.issuer).setRole(each.role).setSubject(each.subject)
            .addAllGroups(each.groups).setConfirmedAt(each.confirmedAt.getEpochSecond()));
    return out.build().toByteArray();
  }

  public static List<GroupMembership> decode(byte[] content) throws DecryptionException {
    try {
      return io.spike.store.proto.GroupMemberships.parseFrom(content).getMembershipsList().stream()
          .map(each -> new GroupMembership(each.getIssuer(), each.getRole(), List.copyOf(each.getGroupsList()),
              Instant.ofEpochSecond(each.getConfirmedAt()), each.getSubject()))
          .toList();
    } catch (InvalidProtocolBufferException e) {
      throw new DecryptionException("malformed group memberships: " + e.getMessage());
    }
  }
}
