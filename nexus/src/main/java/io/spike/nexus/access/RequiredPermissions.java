package io.spike.nexus.access;

import io.spike.identity.Role;
import io.spike.store.policy.Permission;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one must have for an operation: one of some roles, or a policy that permits it. Nothing of both: anybody may.
 *
 * @param permission that a policy must give on the resource; null where no policy can. Superusers have all of them
 * @param roles that need no policy
 */
record RequiredPermissions(@Nullable Permission permission, List<Role> roles) {

  /** Any identity will do. */
  static final RequiredPermissions NOTHING = new RequiredPermissions(null, List.of());

  static RequiredPermissions policy(Permission permission, Role... orRole) {
    return new RequiredPermissions(permission, List.of(orRole));
  }

  static RequiredPermissions role(Role... any) {
    return new RequiredPermissions(null, List.of(any));
  }
}
