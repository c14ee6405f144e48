package io.spike.cli.importing;

import io.spike.api.ImportSecretRequest;
import io.spike.api.secret.Validation;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.RawJson;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Imports KV secrets: versions with their numbers and timestamps, and metadata. Existing values are kept. Thread-safe. */
final class SecretImporter {
  /** Each attempt lasts up to the client's timeout. */
  private static final int MAX_ATTEMPTS = 5;

  /** KV version 1 has no timestamps. */
  private static final Instant FIXED_TIME = Instant.EPOCH.plusSeconds(1);

  private final ImportRun run;
  private final ImportTarget target;
  private final ImportReport report;
  private final Set<String> importedPaths = ConcurrentHashMap.newKeySet();

  /**
   * Properties shared by a secret's versions.
   *
   * @param newestHere the destination's highest version number before the import
   */
  private record Secret(VaultMount mount, String name, Instant created, long maxVersions, long newestHere) {
    String path() {
      return mount.targetPath(name);
    }
  }

  SecretImporter(ImportRun run) {
    this.run = run;
    this.target = run.target();
    this.report = run.report();
  }

  /** Its name in reports and in {@link Provenance}, where its content is its highest version number. */
  static String item(String path) {
    return "secret " + path;
  }

  static boolean isSameSecret(VaultFields metadata, VaultFields other) {
    return createdTime(metadata).equals(createdTime(other));
  }

  private static Instant createdTime(VaultFields fields) {
    return GoTime.parse(fields.text("created_time"));
  }

  /** Whether the destination's secret at this path is known to come from the mount. */
  boolean isFrom(VaultMount mount, String path) {
    return importedPaths.contains(path) || run.provenance().isFrom(mount.path(), item(path));
  }

  /** They are not copied to the tenant, which may hold secrets of several mounts. */
  void reportSettings(VaultMount mount) throws IOException, InterruptedException {
    Map<String, RawJson> here = target.readVaultPath("secret/config").members();
    String differing = mount.settings().entrySet().stream()
        .filter(each -> VaultMetadataDiff.differs(each.getValue(), here.get(each.getKey())))
        .map(each -> each.getKey() + "=" + each.getValue().text()).sorted().collect(Collectors.joining(" "));
    if (!differing.isEmpty())
      report.skip("settings of mount " + mount.path(),
          differing
              + ": a mount has no settings of its own here; set them on its secrets with 'vault kv metadata put', or import only this mount into a tenant of its own and set them in its config");
  }

  /** @param policy the name of one that would grant more on the secret than the source does */
  void importSecret(VaultMount mount, String name, Optional<String> policy) throws IOException, InterruptedException {
    String path = mount.targetPath(name);
    List<String> mounts = run.scope().mountsOf(path).stream().map(VaultMount::path).toList();
    try {
      if (mounts.size() > 1)
        report.skipSecret(path, "skipped in mount " + mount.path() + " because " + String.join(" and ", mounts)
            + " both have a secret that maps to this path; import only one of them with --mount");
      else if (policy.isPresent())
        report.skipSecret(path, "policy '" + policy.get()
            + "' would grant access to it that this import did not find in the source; prune or delete the policy, or use --to-tenant");
      else if (mount.versioned())
        importVersions(mount, name);
      else
        importUnversioned(mount, name);
    } catch (VaultApi.StatusException e) {
      if (!e.isItemSpecific())
        throw e;
      report.skipSecret(path, "the source " + e.getMessage());
    }
  }

  /** A changed value becomes the next version, but only of a secret that is still as an import from this mount left it. */
  private void importUnversioned(VaultMount mount, String name) throws IOException, InterruptedException {
    String path = mount.targetPath(name);
    NavigableMap<Long, VersionState> here = VersionState.ofAll(target.metadata(path));
    long newest = here.isEmpty() ? 0 : here.lastKey();
    Secret secret = new Secret(mount, name, FIXED_TIME, 0, newest);
    boolean isUnchanged = run.provenance().isFrom(mount.path(), item(path))
        && run.provenance().originOf(item(path), Long.toString(newest)) == Provenance.Origin.UNCHANGED;
    VersionState state = here.getOrDefault(newest, VersionState.LIVE);
    Optional<RawJson> found = run.source().read(VaultApi.encodePath(mount.path() + name));
    if (found.isEmpty()) {
      report.skipSecret(path, "the source lists it, but returned no values");
      return;
    }
    try (RawJson data = found.get()) {
      Optional<String> rejection = state == VersionState.LIVE
          ? send(secret, Math.max(newest, 1), data, FIXED_TIME)
          : Optional.of("it is " + state.word() + " in this cluster; if the source is right, copy its value");
      if (rejection.isPresent() && isUnchanged && state == VersionState.LIVE)
        rejection = send(secret, newest + 1, data, FIXED_TIME);
      rejection.ifPresent(reason -> report.skipVersion(path, Math.max(newest, 1), reason));
    }
  }

  private void importVersions(VaultMount mount, String name) throws IOException, InterruptedException {
    String path = mount.targetPath(name);
    VaultFields metadata = VaultFields
        .of(run.source().read(VaultApi.encodePath(mount.path() + "metadata/" + name)).orElse(RawJson.NULL));
    if (metadata.isEmpty()) {
      report.skipSecret(path, "the source lists it, but returned no metadata");
      return;
    }
    VaultFields targetMetadata = target.metadata(path);
    VaultMetadataDiff difference = VaultMetadataDiff.of(mount, metadata.members(), targetMetadata.members());
    // Only an imported version can create a secret whose path is not valid for new ones.
    boolean versionsFirst = Validation.newSecretPath(path) != null;
    if (!versionsFirst)
      importMetadata(path, difference);
    NavigableMap<Long, VersionState> there = VersionState.ofAll(metadata);
    NavigableMap<Long, VersionState> here = VersionState.ofAll(targetMetadata);
    boolean isUnrelated = !here.isEmpty() && !isSameSecret(metadata, targetMetadata);
    // A secret's version limit is fixed at creation here, so use Vault's limit and not the current version count.
    Secret secret = new Secret(mount, name, createdTime(metadata),
        Math.max(there.size(), mount.maxVersions(metadata.members())),
        here.isEmpty() ? 0 : here.lastKey());
    for (long number : there.keySet()) {
      Optional<String> omission = isUnrelated
          ? Optional.of(
              "this cluster has a different secret at this path, with another creation time; if the source is right, copy its value")
          : importVersion(secret, number, metadata.object("versions").object(Long.toString(number)), here.get(number),
              number == there.lastKey());
      omission.ifPresent(reason -> report.skipVersion(path, number, reason));
    }
    if (versionsFirst)
      importMetadata(path, difference);
  }

  /** Returns why the version is not here as it is in the source. */
  private Optional<String> importVersion(Secret secret, long number, VaultFields version, @Nullable VersionState here,
      boolean isNewest)
      throws IOException, InterruptedException {
    VersionState there = VersionState.of(version);
    if (there == VersionState.LIVE)
      return here == null || here == there
          ? importValues(secret, number, version)
          : Optional.of("it is " + here.word() + " in this cluster"
              + (here == VersionState.DELETED ? "; if the source is right, run 'spike secret undelete'" : ""));
    String removal = "it is " + there.word() + " in the source"
        + (there == VersionState.DELETED ? ", and Vault does not return deleted versions" : "");
    if (here != null && here.compareTo(there) < 0)
      return Optional.of(removal + "; this cluster still has its values, which --prune removes");
    if (here == there)
      return Optional.empty();
    // A tombstone, so that readers do not get an older version as the latest.
    Optional<String> rejection = isNewest && here == null
        ? send(secret, number, null, createdTime(version))
        : Optional.empty();
    return Optional.of(removal + rejection.map(reason -> "; " + reason)
        .orElse(isNewest
            ? "; it is marked as destroyed in this cluster so that Vault clients do not get an older version"
            : ""));
  }

  private Optional<String> importValues(Secret secret, long number, VaultFields version)
      throws IOException, InterruptedException {
    Optional<RawJson> found = run.source().readVersion(secret.mount.path(), secret.name, number);
    if (found.isEmpty())
      return Optional.of("the source returned no values for it");
    if (!version.text("deletion_time").isEmpty())
      report.skipSecret(secret.path(),
          "version " + number + " expires in the source at " + version.text("deletion_time")
              + "; the imported copy does not expire, so delete it then");
    try (RawJson data = found.get()) {
      return send(secret, number, data, createdTime(version));
    }
  }

  /** Returns why it was rejected. Without data, the version is a tombstone. */
  private Optional<String> send(Secret secret, long number, @Nullable RawJson data, Instant versionCreated) {
    try (ImportSecretRequest request = new ImportSecretRequest(target.fullPath(secret.path()), number, null,
        versionCreated, secret.created,
        secret.maxVersions, data == null ? null : data.bytes(), data == null, target.dryRun())) {
      boolean isNew = sendWithRetries(request);
      if (data != null)
        report.countVersion(isNew);
    } catch (SpikeException e) {
      return Optional.of(ImportTarget.describeRejection(e));
    }
    importedPaths.add(secret.path());
    if (number >= secret.newestHere) {
      LongStream.of(secret.newestHere, number - 1)
          .forEach(old -> run.provenance().removeContent(item(secret.path()), Long.toString(old)));
      run.provenance().add(secret.mount.path(), item(secret.path()), Long.toString(number));
    }
    return Optional.empty();
  }

  /** Retries transient failures, which is safe because imports are idempotent. */
  private boolean sendWithRetries(ImportSecretRequest request) {
    for (int left = MAX_ATTEMPTS;; left--) {
      try {
        return target.client().importSecret(request);
      } catch (SpikeException e) {
        boolean isTransient = e.kind() == SpikeException.Kind.UNAVAILABLE || e.kind() == SpikeException.Kind.NOT_READY;
        if (!isTransient || left == 1)
          throw e;
      }
    }
  }

  /** Imports metadata before versions, so that an interrupted import is not mistaken for local changes, which are kept. */
  private void importMetadata(String path, VaultMetadataDiff difference) throws IOException, InterruptedException {
    if (!difference.unappliedFields().isEmpty())
      report.skipSecret(path, "its metadata in the source has " + difference.unappliedFields()
          + "; this cluster has different values and keeps them");
    if (!difference.jsonToWrite().isEmpty() && !target.dryRun()) {
      try {
        target.vaultApi().write("secret/metadata/" + VaultApi.encodePath(path), difference.jsonToWrite());
      } catch (VaultApi.StatusException e) {
        if (!e.isItemSpecific())
          throw e;
        report.skipSecret(path, "cannot write its metadata: this cluster " + e.getMessage());
      }
    }
  }
}
