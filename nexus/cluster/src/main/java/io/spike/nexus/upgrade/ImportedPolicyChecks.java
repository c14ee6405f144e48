package io.spike.nexus.upgrade;

import io.spike.api.Mount;
import io.spike.api.UpgradeFinding;
import io.spike.nexus.mount.ImportOrigins;
import io.spike.nexus.mount.ImportedWildcards;
import io.spike.nexus.mount.MountWidening;
import io.spike.store.EventStore;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.tenant.TenantPath;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds the policies from a Vault import that reach other mounts than their own, or that do not belong to their tenant.
 *
 * @param owner the tenant whose policies are checked; empty for the system tenant
 */
record ImportedPolicyChecks(EventStore store, String owner, Consumer<UpgradeFinding> findings) {
  void check(Collection<ActivePolicy> policies) {
    Map<String, Collection<Mount>> aliasesByTenant = new HashMap<>();
    Map<String, ImportOrigins> originsByTenant = new HashMap<>();
    for (ActivePolicy policy : policies) {
      if (!ImportedWildcards.isImported(policy)) {
        continue;
      }
      String tenant = owner.isEmpty() ? TenantPath.tenantOfPrefix(policy.pathPrefix()) : owner;
      if (!tenant.equals(owner)) {
        findings.accept(UpgradeFinding.withoutHold("import-system-policy", owner, policy.name(),
            "this system policy does not move with tenant " + tenant
                + ", and stops applying if the tenant is closed; copy it from 'spike config export --system --kind Policy',"
                + " add 'tenant: " + tenant + "', run 'spike config apply', and then delete the system policy"));
      }
      checkMounts(policy, tenant, aliasesByTenant.computeIfAbsent(tenant, this::readAliases),
          originsByTenant.computeIfAbsent(tenant, name -> new ImportOrigins(store, name)));
    }
  }

  private void checkMounts(ActivePolicy policy, String tenant, Collection<Mount> aliases, ImportOrigins origins) {
    String root = new TenantPath(tenant, "").fullPath();
    Collection<Mount> own = aliases.isEmpty() || origins.isFromTop(policy, aliases, /* withoutReceipt= */ false)
        ? List.of()
        : aliases;
    List<Mount> reached = aliases.stream().filter(alias -> ImportedWildcards.reaches(policy, tenant, alias, own))
        .toList();
    if (!reached.isEmpty()) {
      add("import-reaches-mounts", policy, "it was imported for another mount, but also grants access to "
          + reached.stream().map(Mount::path).collect(Collectors.joining(", "))
          + "; unless you intend that, add to its excludePatterns: " + reached.stream()
              .map(alias -> ImportedWildcards.exclusionOf(tenant, alias)).collect(Collectors.joining(" "))
          + ", or import again with --prune");
    } else if (hasWildcardForFolders(policy, tenant, root)) {
      // Nothing is exposed, because such a mount cannot be created.
      findings.accept(UpgradeFinding.withoutHold("import-reaches-mounts", owner, policy.name(),
          "it was imported for secret/, but its wildcard also matches the folders of new mounts, which are refused"
              + " until it excludes them; name the folders in its pathPattern, or import into a new tenant"));
    }
  }

  /** Tries a top-level folder that no policy spells out. */
  private static boolean hasWildcardForFolders(ActivePolicy policy, String tenant, String root) {
    String prefix = policy.pathPrefix();
    if (!prefix.startsWith(root) || prefix.indexOf('/', root.length()) >= 0) {
      return false;
    }
    String folder = prefix.substring(root.length()) + "any-later-mount/";
    return MountWidening.reaches(policy, tenant, new Mount(folder, folder));
  }

  /** Empty for a sealed tenant, which {@link UpgradeChecks} reports as not checked. */
  private Collection<Mount> readAliases(String tenant) {
    return store.tenants().number(tenant).filter(store.keys()::isTenantLoaded)
        .flatMap(number -> store.metadata().read(number, RecordKind.MOUNTS, "").value()).orElse(MountTable.EMPTY)
        .aliases().values();
  }

  private void add(String rule, ActivePolicy policy, String text) {
    findings.accept(new UpgradeFinding(rule, owner, policy.name(), text));
  }
}
