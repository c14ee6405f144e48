package io.spike.nexus.mount;

import com.google.re2j.Pattern;
import io.spike.api.ErrorCause;
import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.identity.Role;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Failure;
import io.spike.store.EventStore;
import io.spike.store.metadata.MountTable;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PatternForm;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Keeps the policies of a Vault import out of later mounts. If an import has put {@code secret/} at the top of a tenant,
 * its wildcards match the folders of other mounts, which they never did in Vault.
 */
public final class ImportedWildcards {
  private static final String NAME_PREFIX = "vault/";
  private static final int SYSTEM = 0;
  private static final int MAX_NAMES = 10;

  private ImportedWildcards() {}

  public static boolean isImported(ActivePolicy policy) {
    return policy.name().startsWith(NAME_PREFIX) && policy.text().form() == PatternForm.FULL;
  }

  /**
   * Whether an imported policy for the top of the tenant grants anything behind the alias. An alias for a part of the
   * folder that a policy came from shares those secrets on purpose.
   *
   * @param origins a policy that starts in the folder of one of these came from that mount
   */
  public static boolean reaches(ActivePolicy policy, String tenant, Mount alias, Collection<Mount> origins) {
    return isImported(policy) && alias.type() != MountType.TRANSIT && !alias.folder().isEmpty()
        && !alias.path().equals(MountRules.DEFAULT_MOUNT)
        && origins.stream().filter(each -> !each.folder().isEmpty())
            .noneMatch(each -> policy.pathPrefix().startsWith(new TenantPath(tenant, each.folder()).fullPath()))
        && MountWidening.reaches(policy, tenant, alias);
  }

  /** The entry of {@code excludePatterns} that keeps a policy out of the alias. */
  public static String exclusionOf(String tenant, Mount alias) {
    return "^" + Pattern.quote(new TenantPath(tenant, alias.folder()).fullPath()) + ".*$";
  }

  /**
   * Throws if the alias gets a folder that such a policy reaches. Needs the tenant's keys, if the tenant exists.
   *
   * @param before the tenant's aliases without the change
   * @param createOnly set by an import and a tenant move, which write a mount's policies before its alias and its receipts
   */
  static void requireNone(EventStore store, Principal caller, String tenant, MountTable before, Mount alias,
      boolean createOnly) throws Failure {
    if (MountWidening.hasSameTarget(before, alias)) {
      return;
    }
    List<String> names = new ArrayList<>();
    store.tenants().number(tenant)
        .ifPresent(number -> names.addAll(find(store, number, tenant, before, alias, createOnly)));
    if (MountWidening.hasSystemPolicies(store, tenant)) {
      List<String> system = find(store, SYSTEM, tenant, before, alias, createOnly);
      if (caller.has(Role.SUPERUSER)) {
        system.forEach(name -> names.add("system policy " + name));
      } else if (!system.isEmpty()) {
        names.add("system policies that only a superuser sees");
      }
    }
    if (!names.isEmpty()) {
      throw Failure.badRequest("policies that were imported for Vault's secret/ would also grant access to "
          + alias.path() + ": " + String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)))
          + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "") + "; first add '"
          + exclusionOf(tenant, alias) + "' to their excludePatterns, or enable the mount in Vault and import again"
          + " with --prune").because(ErrorCause.REACHED_BY_IMPORTED_POLICY);
    }
  }

  private static List<String> find(EventStore store, int owner, String tenant, MountTable before, Mount alias,
      boolean createOnly) {
    Collection<Mount> existing = before.aliases().values();
    ImportOrigins origins = new ImportOrigins(store, tenant);
    return store.policies().activePolicies(owner).all().stream()
        .filter(policy -> reaches(policy, tenant, alias, existing))
        .filter(policy -> reaches(policy, tenant, alias, List.of(alias))
            || origins.isFromTop(policy, existing, /* withoutReceipt= */ !createOnly))
        .map(policy -> "'" + policy.name() + "'").toList();
  }
}
