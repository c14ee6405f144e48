package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.proto.RoleStatuses;
import java.time.Instant;
import java.util.List;

/**
 * Whether a login has the groups that a role binds. Times are those at which JWTs were issued, in whole seconds.
 *
 * @param role its name, which unlike its ID survives a change of its bound claims
 * @param changedAt the JWT that last changed {@code isLost}
 * @param lostAt the JWT of the last loss; the epoch if there was none
 * @param cutoff for the login's tokens of this role
 */
public record RoleStatus(String role, boolean isLost, Instant changedAt, Instant lostAt, TokenCutoff cutoff) {

  /** The names of the roles that are lost. */
  public static List<String> lostRoles(List<RoleStatus> statuses) {
    return statuses.stream().filter(RoleStatus::isLost).map(RoleStatus::role).toList();
  }

  static byte[] encode(List<RoleStatus> statuses) {
    RoleStatuses.Builder out = RoleStatuses.newBuilder();
    statuses.forEach(each -> out.addStatusesBuilder().setRole(each.role).setLost(each.isLost)
        .setChangedAt(each.changedAt.getEpochSecond()).setLostAt(each.lostAt.getEpochSecond())
        .setCutoff(each.cutoff.time()));
    return out.build().toByteArray();
  }

  static List<RoleStatus> decode(byte[] content) throws InvalidProtocolBufferException {
    return RoleStatuses.parseFrom(content).getStatusesList().stream()
        .map(each -> new RoleStatus(each.getRole(), each.getLost(), Instant.ofEpochSecond(each.getChangedAt()),
            Instant.ofEpochSecond(each.getLostAt()), new TokenCutoff(each.getCutoff())))
        .toList();
  }
}
