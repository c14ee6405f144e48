package io.spike.cli.importing;

import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.MountRequest;
import io.spike.api.endpoint.MountEndpoints;
import io.spike.api.wire.RawJson;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Converts Vault roles that name SPIFFE IDs, with their policies, into SPIKE policies that never grant more. Mounts
 * share one tree of paths here, so a grant for one mount can reach another, in this import or across several.
 */
final class VaultPolicyImporter {

  /** Policies that every Vault has. */
  private static final Set<String> BUILT_IN_POLICIES = Set.of("default", "default-ceiling");
  /** Fields of a policy that do not restrict it. Any other field, such as OpenBao's {@code expiration}, may. */
  private static final Set<String> NON_RESTRICTING_FIELDS = Set.of("name", "policy", "rules", "version", "modified",
      "cas_required");

  private final VaultApi source;
  private final SpikeClient target;
  private final String tenant;
  private final String tenantPrefix;
  private final boolean dryRun;
  private final ImportReport report;
  private final PolicyImporter importer;
  private final AppRoleImporter appRoles;
  private final List<Planned> planned = new ArrayList<>();

  private final Set<String> reportedExcess = new HashSet<>();
  private boolean hasPlan;

  private record Planned(String role, VaultMount mount, VaultGrant grant) {}

  /** Loads this cluster's policies. */
  VaultPolicyImporter(VaultApi source, SpikeClient target, String tenant, boolean dryRun, ImportReport report) {
    this.source = source;
    this.target = target;
    this.tenant = tenant;
    this.tenantPrefix = tenant.isEmpty() ? "" : "tenants/" + tenant + "/";
    this.dryRun = dryRun;
    this.report = report;
    this.appRoles = new AppRoleImporter(source, target, tenant, dryRun, report);
    this.importer = new PolicyImporter(target, dryRun, report);
  }

  /** Imports the AppRole roles, and finds what each role may do in these mounts. Call it first. */
  void plan(VaultScope scope) throws IOException, InterruptedException {
    List<VaultMount> mounts = scope.mounts();
    Map<String, List<VaultRule>> rules = new TreeMap<>();
    List<VaultRoles.Role> roles = new ArrayList<>();
    try {
      for (String name : source.list("sys/policies/acl")) {
        if (!name.equals("root")) {
          rules.put(name, readPolicyRules(name));
        }
      }
      roles.addAll(VaultRoles.readAll(source));
      hasPlan = true;
    } catch (VaultApi.StatusException e) {
      report.skipPolicies("the source " + e.getMessage());
    }
    VaultInventory inventory = new VaultInventory(new VaultListing(source, report), scope, rules, report);
    inventory.reportEngines();
    inventory.reportLogins(roles.stream().map(VaultRoles.Role::name).collect(Collectors.toSet()));
    roles.addAll(0, appRoles.run(inventory.reportEntities(), scope.isWhole()));
    if (!hasPlan) {
      return;
    }
    List<VaultRule> denials = rules.values().stream().flatMap(List::stream)
        .filter(rule -> rule.capabilities().contains(VaultRule.DENY)).toList();
    Set<String> assigned = new HashSet<>(BUILT_IN_POLICIES);
    for (VaultRoles.Role role : roles) {
      assigned.addAll(role.policies());
      if (!role.conditions().isEmpty()) {
        report.skipPolicy("of role " + role.name(), "its logins also require " + String.join(", ", role.conditions())
            + ", which SPIKE policies cannot check; create the policy with 'spike policy create'");
        continue;
      }
      VaultPermissions permissions = new VaultPermissions(
          role.policies().stream().flatMap(name -> rules.getOrDefault(name, List.of()).stream()).toList(), denials);
      Set<String> skipReasons = new TreeSet<>();
      for (VaultMount mount : mounts) {
        List<VaultPermissions.Grant> grants = permissions.grantsFor(mount.path(), mount.versioned(), skipReasons::add);
        Set<String> lost = UnconvertedRules.inMount(permissions.rules(), mount, grants,
            folder -> scope.hasFolder(mount, folder));
        if (!lost.isEmpty()) {
          report.skip("access of role " + role.name(), "it does not get " + String.join("; ", lost));
        }
        grants
            .forEach(grant -> planned.add(new Planned(role.name(), mount,
                VaultGrant.of(role, tenantPrefix + mount.targetPath(grant.path()), grant))));
      }
      skipReasons.forEach(reason -> report.skipPolicy("of role " + role.name(), reason));
    }
    if (scope.isWhole()) {
      roles.stream().flatMap(role -> role.policies().stream()).distinct().sorted()
          .forEach(name -> UnconvertedRules.outside(name, rules.getOrDefault(name, List.of()), mounts)
              .forEach(
                  rule -> report.skip("rule of policy " + name, rule + ": only access to KV secrets is imported")));
    }
    rules.keySet().stream().filter(name -> !assigned.contains(name))
        .filter(name -> scope.includesPolicy(rules.getOrDefault(name, List.of())))
        .forEach(name -> report.skipPolicy(name,
            "no Vault role assigns it to SPIFFE IDs, which a SPIKE policy requires; create the policy "
                + "with 'spike policy create'"));
  }

  private List<VaultRule> readPolicyRules(String name) throws IOException, InterruptedException {
    Map<String, RawJson> policy = source.read("sys/policies/acl/" + VaultApi.encodePath(name))
        .orElseThrow(() -> new IOException("the source has no policy " + name)).members();
    List<VaultRule> rules = VaultRule.parse(policy.getOrDefault("policy", RawJson.NULL).text());
    List<String> conditions = VaultFields.findConditions(policy, NON_RESTRICTING_FIELDS);
    if (conditions.isEmpty()) {
      return rules;
    }
    report.skip("policy " + name,
        "it sets " + String.join(", ", conditions) + ", which SPIKE policies do not support");
    return rules.stream().map(VaultRule::asInexact).toList();
  }

  /**
   * Reports and returns the policies of earlier imports that reach this mount, although the source does not grant that.
   *
   * @param names the mount's secrets
   */
  List<VaultGrant> findExcessGrants(VaultMount mount, List<String> names) {
    String folder = mount.targetPath("");
    NavigableSet<String> paths = names.stream().map(name -> tenantPrefix + mount.targetPath(name))
        .collect(Collectors.toCollection(TreeSet::new));
    Map<String, List<VaultGrant>> granted = planned.stream().filter(each -> each.mount.equals(mount))
        .map(Planned::grant)
        .collect(Collectors.groupingBy(VaultGrant::spiffeIdPattern));
    List<VaultGrant> excess = importer.existing().stream().flatMap(policy -> VaultGrant.of(policy).stream())
        .filter(old -> folder.isEmpty()
            ? old.matches(Objects.requireNonNullElse(paths.ceiling(old.path()), ""))
            : old.reachesInto(tenantPrefix + folder))
        .filter(
            old -> granted.getOrDefault(old.spiffeIdPattern(), List.of()).stream().noneMatch(now -> now.includes(old)))
        .sorted(Comparator.comparing(VaultGrant::policyName)).toList();
    excess.forEach(old -> report.skip("policy " + old.policyName(),
        "an earlier import wrote it, and it grants access in mount "
            + mount.path()
            + " that this import did not find in the source; delete it and import again, or use --to-tenant"));
    excess.forEach(old -> reportedExcess.add(old.policyName()));
    return excess;
  }

  /**
   * Reports the other policies of earlier imports that the source no longer backs. Call it after {@link #findExcessGrants}.
   */
  void reportRemoved(Predicate<String> isInScope) {
    Map<String, List<VaultGrant>> granted = planned.stream().map(Planned::grant)
        .collect(Collectors.groupingBy(VaultGrant::spiffeIdPattern));
    importer.existing().stream().flatMap(policy -> VaultGrant.of(policy).stream())
        .filter(old -> hasPlan && !reportedExcess.contains(old.policyName()))
        .filter(old -> tenant.isEmpty() ? !old.path().startsWith("tenants/") : old.path().startsWith(tenantPrefix))
        .filter(old -> isInScope.test(old.path().substring(tenantPrefix.length())))
        .filter(
            old -> granted.getOrDefault(old.spiffeIdPattern(), List.of()).stream().noneMatch(now -> now.includes(old)))
        .map(VaultGrant::policyName).sorted().forEach(name -> report.skip("policy " + name,
            "an earlier import wrote it, but this one did not find that access in the source; delete it with 'spike policy delete'"));
  }

  /** Tests whether a path inside the tenant belongs to the scope, and not to another mount that was imported earlier. */
  Predicate<String> pathsOf(VaultScope scope) {
    if (scope.isWhole()) {
      return _ -> true;
    }
    Set<String> folders = mountFolders(scope.mounts());
    Set<String> selected = scope.mounts().stream().map(mount -> mount.targetPath("")).collect(Collectors.toSet());
    return path -> selected.contains(folders.stream().filter(path::startsWith).findFirst().orElse(""));
  }

  /**
   * Writes the planned policies that stay inside their mount.
   *
   * @param mountsByTargetPath the source mounts of the secret at each path
   */
  void importPolicies(List<VaultMount> mounts, SortedMap<String, String> mountsByTargetPath) {
    Set<String> missingRoles = appRoles.storeDeferred();
    planned.removeIf(each -> missingRoles.contains(each.role));
    Set<String> mountFolders = planned.isEmpty() ? Set.of() : mountFolders(mounts);
    for (Planned each : planned) {
      VaultGrant grant = each.grant;
      if ((tenant.isEmpty() && (grant.reachesInto("tenants/") || grant.reachesInto("spike/system/")))
          || mountFolders.stream()
              .anyMatch(folder -> !folder.equals(each.mount.path()) && grant.reachesInto(tenantPrefix + folder))
          || coversOtherMounts(each, mountsByTargetPath)
          || (!importer.hasIdentical(grant.toPolicy())
              && coversPreexistingSecrets(grant, mountsByTargetPath.keySet()))) {
        report.skipPolicy("of role " + each.role, "'" + grant.path() + (grant.isPrefix() ? "*" : "")
            + "' would also grant access to paths that were not imported from this mount");
      } else {
        importer.importPolicy(grant.toPolicy());
      }
    }
  }

  /** The folders of these mounts and of those imported earlier. Even an empty one gets that mount's later writes. */
  private Set<String> mountFolders(List<VaultMount> mounts) {
    Set<String> folders = new HashSet<>();
    mounts.forEach(mount -> folders.add(mount.targetPath("")));
    try {
      target.call(MountEndpoints.LIST_MOUNTS, new MountRequest(tenant, "")).mounts().stream()
          .filter(alias -> alias.path().equals(alias.folder())).forEach(alias -> folders.add(alias.folder()));
    } catch (SpikeException e) {
      // The tenant does not exist before its first write.
      if (e.kind() != SpikeException.Kind.NOT_FOUND) {
        throw e;
      }
    }
    folders.remove("");
    return folders;
  }

  /** Whether a new permission would cover an existing secret that is not part of this import. */
  private boolean coversPreexistingSecrets(VaultGrant grant, Set<String> importedPaths) {
    for (ListNamesRequest request = new ListNamesRequest(grant.path(), true, "", /* withDeleted= */ true, "", 0);;) {
      ListNamesAnswer page = target.names(request);
      if (page.names().stream().map(ListNamesAnswer.Name::path).filter(grant::matches)
          .anyMatch(path -> !importedPaths.contains(path.substring(tenantPrefix.length())))) {
        return true;
      }
      if (page.next().isEmpty()) {
        return false;
      }
      request = request.next(page);
    }
  }

  private boolean coversOtherMounts(Planned policy, SortedMap<String, String> mountsByTargetPath) {
    return mountsByTargetPath.tailMap(policy.grant.path().substring(tenantPrefix.length())).entrySet().stream()
        .takeWhile(each -> policy.grant.matches(tenantPrefix + each.getKey()))
        .anyMatch(each -> !each.getValue().equals(policy.mount.path()));
  }
}
