package io.spike.cli.importing;

import io.spike.api.secret.TransitPaths;
import io.spike.cli.importing.acl.KvAccess;
import io.spike.cli.importing.acl.KvOperation;
import io.spike.cli.importing.acl.Permission;
import io.spike.cli.importing.acl.TransitAccess;
import io.spike.cli.importing.acl.TransitOperation;
import io.spike.cli.importing.acl.VaultAcl;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One request whose authorization is compared.
 *
 * @param vaultPath as Vault's policies match it; empty if Vault cannot be asked
 * @param path inside the destination's tenant
 * @param substitutes requests that together give a caller as much; may be empty
 */
record AccessCheck(String capability, String vaultPath, Permission permission, String path,
    List<AccessCheck> substitutes,
    Predicate<VaultAcl> isAllowedBy, Predicate<VaultAcl> mayBeAllowedBy) {

  static List<AccessCheck> ofSecret(VaultMount mount, String name) {
    List<AccessCheck> checks = new ArrayList<>(
        KvOperation.of(mount.versioned()).stream().map(operation -> of(mount, name, operation, true)).toList());
    // KV version 1 has no counterpart to these, so nobody should have them.
    if (!mount.versioned())
      checks.addAll(
          onlyHere(mount.targetPath(name), Stream.of(Permission.METADATA, Permission.UNDELETE, Permission.WRITE)));
    return checks;
  }

  private static AccessCheck of(VaultMount mount, String name, KvOperation operation, boolean hasSubstitutes) {
    boolean lists = operation == KvOperation.LIST;
    // Reading a secret's metadata shows that it exists, as a listing does.
    Set<KvOperation> substitutes = lists ? Set.of(KvOperation.READ_METADATA) : operation.substitutes();
    Function<VaultAcl, KvAccess> access = acl -> new KvAccess(acl, mount.path(), mount.versioned(),
        new TreeSet<>(Set.of(name)));
    List<AccessCheck> substituteChecks = KvAccess.IMPLIED_BY_CONTROL.contains(operation)
        ? List.of(new AccessCheck(operation.capability(), "", operation.permission(), mount.targetPath(name), List.of(),
            acl -> access.apply(acl).controls(name), _ -> false))
        : substitutes.stream().filter(_ -> hasSubstitutes && mount.versioned())
            .map(each -> of(mount, name, each, false))
            .toList();
    return new AccessCheck(operation.capability(),
        operation.root(mount.path(), mount.versioned()) + (lists ? name.substring(0, name.lastIndexOf('/') + 1) : name),
        operation.permission(), mount.targetPath(name), substituteChecks,
        acl -> access.apply(acl).allows(operation, name), acl -> access.apply(acl).mayAllow(operation, name));
  }

  static List<AccessCheck> ofKey(String mount, String key) {
    return Stream.of(TransitOperation.values())
        .map(operation -> new AccessCheck(operation.capability(), operation.path(mount, key), Permission.EXECUTE,
            TransitPaths.policyPath(mount, operation.action(), key), List.of(),
            acl -> new TransitAccess(acl, mount).allows(operation, key),
            acl -> new TransitAccess(acl, mount).mayAllow(operation, key)))
        .toList();
  }

  /** For what no caller can do in Vault. */
  static List<AccessCheck> onlyHere(String path, Stream<Permission> permissions) {
    return permissions.map(
        permission -> new AccessCheck(permission.wireName(), "", permission, path, List.of(), _ -> false, _ -> false))
        .toList();
  }
}
