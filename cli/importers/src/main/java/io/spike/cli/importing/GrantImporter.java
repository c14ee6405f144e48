package io.spike.cli.importing;

import io.spike.api.ErrorCode;
import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.importing.GrantPlan.Planned;
import io.spike.cli.importing.Provenance.Origin;
import io.spike.cli.importing.acl.PathGlob;
import io.spike.cli.importing.acl.Permission;
import io.spike.cli.line.CommandException;
import io.spike.client.SpikeException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the planned policies with those of earlier imports, and writes them. Not thread-safe. */
final class GrantImporter {
  private final ImportRun run;
  private final GrantPlan plan;
  private final ImportedPolicies existing;
  private final Map<String, List<VaultGrant>> earlierByGrantee;

  GrantImporter(ImportRun run, GrantPlan plan, ImportedPolicies existing) {
    this.run = run;
    this.plan = plan;
    this.existing = existing;
    earlierByGrantee = existingGrants().collect(Collectors.groupingBy(VaultGrant::grantee));
  }

  private Stream<VaultGrant> existingGrants() {
    return existing.all().flatMap(policy -> VaultGrant.of(policy.values()).stream());
  }

  private MountBoundaries.Confined confine(Planned planned, MountBoundaries boundaries) {
    return boundaries.confine(planned, earlierByGrantee.getOrDefault(planned.grant().grantee(), List.of()));
  }

  /**
   * Call it after the issuers have been compared.
   *
   * @param isInScope for a path inside the tenant; decides for the policies of which no import is on record
   */
  void findDifferences(MountBoundaries boundaries, Predicate<String> isInScope) {
    boolean changesCallers = run.pruning().has(Pruning.Kind.ACCESS);
    existing.all().forEach(stored -> {
      String name = ImportedPolicies.nameOf(stored);
      String content = VaultGrant.contentOf(stored.values());
      Origin origin = run.provenance().originOf(item(name), content);
      Optional<Planned> planned = plan.named(name);
      Optional<VaultGrant> wanted = planned.flatMap(each -> confine(each, boundaries).grant());
      Optional<VaultGrant> old = VaultGrant.of(stored.values());
      boolean isWider = old.map(each -> !each.excessOver(plan.grantsOf(each.grantee(), _ -> true)).isEmpty())
          .orElse(true);
      boolean addsAccess = wanted
          .filter(next -> !next.excessOver(earlierByGrantee.getOrDefault(next.grantee(), List.of())).isEmpty())
          .isPresent();
      Pruning.Kind kind = !isWider ? Pruning.Kind.DATA : addsAccess ? Pruning.Kind.ACCESS : Pruning.Kind.REVOCATION;
      if (changesCallers && kind == Pruning.Kind.ACCESS && origin == Origin.UNCHANGED) {
        // In either order, a replacement would briefly give one set of callers the other's rights.
        run.pruning().add(item(name), "it grants more than the source", origin,
            new Pruning.Change(Pruning.Kind.REVOCATION, "delete it, and write it again after the secrets",
                () -> remove(name, stored)));
      } else if (wanted.isPresent() && !VaultGrant.contentOf(wanted.get().toValues()).equals(content)) {
        run.pruning().add(item(name), isWider ? "it grants more than the source" : "it differs from the source", origin,
            new Pruning.Change(kind, "replace it", () -> put(planned.orElseThrow(), wanted.get(), stored)));
      } else if (wanted.isEmpty() && switch (origin) {
        case UNCHANGED, CHANGED -> true;
        case UNRECORDED -> isWider && pathInTenant(
            old.map(each -> each.paths().glob().literalPrefix()).orElseGet(() -> pathInName(stored)))
            .filter(isInScope).isPresent();
        case ELSEWHERE -> false;
      }) {
        run.pruning().add(item(name), "an earlier import wrote it, but this one did not find that access in the source",
            origin,
            new Pruning.Change(kind, "delete it", () -> remove(name, stored)));
      }
    });
  }

  private void remove(String name, StoredObject stored) throws CommandException {
    run.writes().remove(Kinds.POLICY, stored);
    run.provenance().remove(item(name), VaultGrant.contentOf(stored.values()));
    existing.remove(stored);
  }

  /** For a policy whose pattern no import wrote. A tenant's own policy applies in the tenant, whatever its name. */
  private String pathInName(StoredObject policy) {
    String name = ImportedPolicies.nameOf(policy);
    String path = name.substring(name.indexOf(' ') + 1);
    return policy.values().text("tenant").isEmpty() || pathInTenant(path).isPresent()
        ? path
        : run.target().fullPath("");
  }

  private Optional<String> pathInTenant(String fullPath) {
    String root = run.target().fullPath("");
    return Optional.of(fullPath).filter(path -> root.isEmpty() ? !path.startsWith("tenants/") : path.startsWith(root))
        .map(path -> path.substring(root.length()));
  }

  /** Whether a role, its entities or its method's groups have policies for mounts that this import does not compare. */
  boolean hasUncomparedPolicies(String role) {
    String start = VaultGrant.NAME_PREFIX + role;
    return Stream.of(start + " ", start + "/", start.substring(0, start.lastIndexOf('/')) + ":")
        .flatMap(existing::namesWithPrefix)
        .anyMatch(name -> run.provenance().originOf(item(name)) == Origin.ELSEWHERE);
  }

  /**
   * The policies of earlier imports that may let their callers read or write in the mount, although the source does not.
   *
   * @param knowsAccess false if the source's roles or policies are unknown, so that only the policies of other mounts count
   */
  ExcessGrants findExcess(VaultMount mount, boolean knowsAccess) {
    return new ExcessGrants(
        existingGrants().filter(old -> knowsAccess || !run.provenance().isFrom(mount.path(), item(old.name()))),
        old -> exceedsSource(old, mount));
  }

  /** Whether a policy from outside a folder of the tenant reaches into it, after the changes so far or in a dry run. */
  boolean reachesFromOutside(String folder) {
    String fullPath = run.target().fullPath(folder);
    return existingGrants().map(VaultGrant::paths).anyMatch(
        paths -> !paths.glob().literalPrefix().startsWith(fullPath)
            && paths.within(PathGlob.below(fullPath)).isPresent());
  }

  private boolean exceedsSource(VaultGrant old, VaultMount mount) {
    return !Collections.disjoint(old.excessOver(plan.grantsOf(old.grantee(), mount.path()::equals)),
        Set.of(Permission.GET, Permission.PUT));
  }

  /** @param isImported whether a role's SPIFFE IDs stand for the same callers here */
  void createMissing(MountBoundaries boundaries, Predicate<VaultRole> isImported) throws CommandException {
    List<Planned> imported = plan.all().stream().filter(each -> each.grantee().roles().stream().anyMatch(isImported))
        .toList();
    if (!existing.owner().equals(run.target().tenant()))
      run.report().warn("policies", "an earlier import made them system policies, which do not move with the tenant;"
          + " 'spike operator upgrade check' shows the repair");
    for (Planned planned : imported) {
      MountBoundaries.Confined confined = confine(planned, boundaries);
      if (!confined.lost().isEmpty())
        run.report().skipPolicy(planned.grant().name(), confined.lost().stream().map(paths -> "'" + paths + "'")
            .collect(Collectors.joining(", "))
            + " would also grant access to paths that were not imported from this mount, and is left out; to avoid that, use --to-tenant");
      if (confined.grant().isPresent())
        create(planned, confined.grant().get());
    }
  }

  private void create(Planned planned, VaultGrant grant) throws CommandException {
    StoredObject stored = existing.find(grant.name()).orElse(null);
    String content = VaultGrant.contentOf(grant.toValues());
    Optional<String> rejection = stored == null
        ? ImportTarget.attempt(() -> put(planned, grant, null))
        : Optional.empty();
    if (rejection.isPresent()) {
      run.report().skipPolicy(grant.name(), rejection.get());
      return;
    }
    run.writes().keep(Kinds.POLICY, existing.toValues(grant, existing.find(grant.name()).orElse(null)));
    if (stored == null || VaultGrant.contentOf(stored.values()).equals(content)) {
      run.provenance().add(planned.mount(), item(grant.name()), content);
      run.report().countPolicy(stored == null);
    } else if (!run.report().mentions(item(grant.name()))) {
      run.report().skipPolicy(grant.name(), "a different policy with this name already exists in this cluster");
    }
  }

  private void put(Planned planned, VaultGrant grant, @Nullable StoredObject stored) throws CommandException {
    Values values = write(grant, stored);
    if (grant.continuesName())
      run.report().warn(item(grant.name()), "as in Vault, its * also matches longer names; it is spelled out as "
          + values.text("pathPattern") + " for " + values.text("spiffeidPattern"));
    if (stored != null) {
      run.provenance().removeContent(item(grant.name()), VaultGrant.contentOf(stored.values()));
      existing.remove(stored);
    }
    run.provenance().add(planned.mount(), item(grant.name()), VaultGrant.contentOf(grant.toValues()));
    existing.add(StoredObject.prunable(values, 0));
  }

  /** Returns what was written. Scripts rely on an import that succeeds whatever the tenant's limits are. */
  private Values write(VaultGrant grant, @Nullable StoredObject stored) throws CommandException {
    Values values = existing.toValues(grant, stored);
    try {
      run.writes().put(Kinds.POLICY, stored, values);
      return values;
    } catch (SpikeException e) {
      if (e.code() != ErrorCode.TENANT_LIMIT_REACHED || stored != null || existing.owner().isEmpty())
        throw e;
      run.writes().put(Kinds.POLICY, null, grant.toValues());
      run.report().warn(item(grant.name()), "the tenant has reached a limit, so this is a system policy, which does not"
          + " move with the tenant; raise the limit, and follow the repair in 'spike operator upgrade check'");
      return grant.toValues();
    }
  }

  private static String item(String name) {
    return "policy " + name;
  }
}
