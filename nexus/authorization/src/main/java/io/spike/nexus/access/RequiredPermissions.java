package io.spike.nexus.access;

import io.spike.identity.Role;
import io.spike.store.policy.Permission;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an operation requires: one of several roles, or a policy permission. If it has neither, any caller is allowed.
 *
 * @param permission what a policy must grant on the resource; null if no policy can. Superusers have every permission
 * @param roles roles that need no policy
 */
record RequiredPermissions(@Nullable Permission permission, List<Role> roles) {

  /** Any identity will do. */
  static final RequiredPermissions NOTHING = new RequiredPermissions(null, List.of());

  static RequiredPermissions policy(Permission permission, Role... alternativeRoles) {
    return new RequiredPermissions(permission, List.of(alternativeRoles));
  }

  static RequiredPermissions role(Role... anyOfRoles) {
    return new RequiredPermissions(null, List.of(anyOfRoles));
  }
}
