package io.spike.api;

import java.util.List;

/**
 * The existing policies that apply at a mount path because an alias is created or changed.
 *
 * @param mayWiden whether callers may gain access at the mount path
 * @param policies the names of those policies in the alias's tenant
 * @param systemPolicies for a tenant's alias, the names of those system policies; only a superuser gets them
 * @param hasHiddenPolicies whether system policies apply that the caller may not see
 */
@Json
public record MountAccess(boolean mayWiden, List<String> policies, List<String> systemPolicies,
    boolean hasHiddenPolicies) {
  /** For a change that gives nobody access. */
  public static final MountAccess UNCHANGED = new MountAccess(false, List.of(), List.of(), false);
}
