package io.spike.api;

import java.util.List;

/**
 * The role ID of a role of an AppRole issuer, and the limits for its secret IDs.
 *
 * @param roleId selects the role in a login; not a secret. If it is empty in a write, the role keeps its own or gets a random one
 * @param secretIdTtlSeconds the default and maximum lifetime of a new secret ID; 0 for no limit
 * @param secretIdUses the default and maximum number of logins with a new secret ID; 0 for no limit
 * @param boundCidrs the address ranges from which logins are accepted, also with existing secret IDs; empty for any
 */
@Json(strict = "the AppRole settings")
@OmitEmpty
public record AppRoleSettings(String roleId, @JsonField(min = 0) long secretIdTtlSeconds,
    @JsonField(min = 0) long secretIdUses, List<String> boundCidrs) {

  public static final AppRoleSettings DEFAULTS = new AppRoleSettings("", 0, 0, List.of());

  public AppRoleSettings withRoleId(String other) {
    return new AppRoleSettings(other, secretIdTtlSeconds, secretIdUses, boundCidrs);
  }
}
