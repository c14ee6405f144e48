package io.spike.cli.importing;

import io.spike.cli.config.kind.Kinds;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides where {@code secret/} is imported. It gets a folder like any other mount, so that its wildcards match no later
 * mount. Only a tenant into whose top level an earlier import has put it keeps that layout.
 *
 * @param existingSecrets by their paths inside the tenant
 */
record MountIsolation(VaultApi source, ImportTarget target, ImportReceipts receipts, ImportedPolicies policies,
    Set<String> existingSecrets) {
  private static final String PATH = VaultMount.DEFAULT_PATH;

  /**
   * Returns the scope in the layout of the destination.
   *
   * @throws CommandException if {@code secret/} needs its folder, but cannot get it
   */
  VaultScope apply(VaultScope scope) throws IOException, InterruptedException, CommandException {
    Optional<VaultMount> mount = scope.mounts().stream().filter(each -> each.path().equals(PATH)).findFirst();
    // The alias may still be waiting in a configuration file.
    if (mount.isEmpty() || MountImporter.isRecordedWithOwnFolder(receipts, PATH))
      return scope;
    List<Values> aliases = target.read(Kinds.MOUNT).stream().map(StoredObject::values).toList();
    List<String> aliasFolders = aliases.stream().filter(alias -> alias.text("name").equals(alias.text("folder")))
        .map(alias -> alias.text("folder")).toList();
    boolean isVersionOneAtTop = aliases.stream()
        .anyMatch(alias -> alias.text("name").equals(PATH) && alias.text("folder").equals("/"));
    List<String> folders = Stream.concat(aliasFolders.stream(), scope.mounts().stream().map(VaultMount::folder))
        .toList();
    // An alias that was added by hand moves no imported secret, and pruning would take them all for removed.
    if (hasSecretAtTop(mount.get(), scope.secrets(mount.get()), isVersionOneAtTop))
      return scope.withDefaultMountAtTop();
    if (aliasFolders.contains(PATH))
      return scope;
    if (hasPolicyAtTop(Stream.concat(folders.stream(), scope.otherMounts().keySet().stream()).toList()))
      return scope.withDefaultMountAtTop();
    requirePossible(mount.get(), folders);
    return scope;
  }

  /**
   * A tenant that was moved, or imported below feature level 6, has no receipts. Its secrets have their creation times
   * from Vault, or, since KV version 1 has none, the alias that the import created.
   */
  private boolean hasSecretAtTop(VaultMount mount, Set<String> names, boolean isVersionOneAtTop)
      throws IOException, InterruptedException {
    List<String> outside = existingSecrets.stream().filter(path -> !path.startsWith(PATH)).toList();
    if (outside.stream().anyMatch(path -> Provenance.isRecordedFor(receipts, PATH, SecretImporter.item(path))))
      return true;
    for (String path : outside) {
      if (names.contains(path) && receipts.sourcesOf(SecretImporter.item(path)).isEmpty()
          && (mount.versioned() ? isCopyOfSource(path) : isVersionOneAtTop))
        return true;
    }
    return false;
  }

  private boolean isCopyOfSource(String path) throws IOException, InterruptedException {
    VaultFields here = target.metadata(path);
    try {
      return !here.isEmpty() && source.read(PATH + "metadata/" + VaultApi.encodePath(path))
          .filter(there -> SecretImporter.isSameSecret(VaultFields.of(there), here)).isPresent();
    } catch (VaultApi.StatusException e) {
      if (!e.isItemSpecific())
        throw e;
      return false;
    }
  }

  /** Whether an imported policy is about secrets outside the folders of mounts. */
  private boolean hasPolicyAtTop(List<String> folders) {
    String root = "^" + target.fullPath("");
    List<String> elsewhere = Stream.concat(folders.stream(), Stream.of("tenants/", "spike/system/", "secret-id:"))
        .toList();
    return policies.all().map(policy -> policy.values().text("pathPattern").replace("\\", ""))
        .anyMatch(pattern -> pattern.startsWith(root)
            && elsewhere.stream().noneMatch(folder -> pattern.startsWith(folder, root.length())));
  }

  /** Throws unless {@code secret/} can get its folder without taking a secret away from Vault clients. */
  private void requirePossible(VaultMount mount, List<String> folders) throws CommandException {
    Optional<String> hidden = target.tenant().isEmpty() && !target.cluster().tenants().isEmpty()
        ? Optional.of("the tenants from Vault clients that use secret/tenants/")
        : existingSecrets.stream().filter(path -> folders.stream().noneMatch(path::startsWith)).findFirst()
            .map(path -> "existing secrets from Vault clients, such as " + target.fullPath(path));
    if (hidden.isPresent())
      throw CommandException.usage("the import confines the mount secret/ to the folder secret/, which would hide "
          + hidden.get() + "; import into a new tenant with --to-tenant or, if no Vault client reads them, first run"
          + " 'spike mount put secret secret --type " + (mount.versioned() ? "kv2" : "kv1") + target.tenantFlag()
          + "'.");
  }
}
