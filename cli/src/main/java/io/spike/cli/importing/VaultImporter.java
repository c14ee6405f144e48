package io.spike.cli.importing;

import io.spike.api.ImportSecretRequest;
import io.spike.api.Validation;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.command.Progress;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Imports the KV engines of a Vault or OpenBao: versions with their numbers and timestamps, and metadata. The source is
 * only read. Existing data is kept, so an import can be repeated.
 */
final class VaultImporter {

  private static final int CONCURRENCY = 16;
  /** Each attempt lasts up to the client's timeout. */
  private static final int MAX_ATTEMPTS = 5;
  private static final String METADATA_PREFIX = "secret/metadata/";

  private final VaultApi source;
  private final VaultApi targetVaultApi;
  private final SpikeClient target;
  private final String tenant;
  private final boolean dryRun;
  private final ImportReport report;
  private final Console console;
  /** The source mounts that map to each destination path. */
  private final SortedMap<String, String> mountsByTargetPath = new TreeMap<>();
  /** The destination paths at which this cluster may have another secret than the source. */
  private final Set<String> occupiedPaths = ConcurrentHashMap.newKeySet();
  /** By mount, the existing policies that would grant more in it than the source does. */
  private final Map<String, List<VaultGrant>> excessGrants = new HashMap<>();

  /**
   * Does no I/O.
   *
   * @param targetVaultApi this cluster's Vault API, in the namespace of {@code tenant}
   * @param tenant the destination; empty for the system tenant
   */
  VaultImporter(VaultApi source, VaultApi targetVaultApi, SpikeClient target, String tenant, boolean dryRun,
      ImportReport report, Console console) {
    this.source = source;
    this.targetVaultApi = targetVaultApi;
    this.target = target;
    this.tenant = tenant;
    this.dryRun = dryRun;
    this.report = report;
    this.console = console;
  }

  /** Imports these mounts, or all mounts if the list is empty. */
  void run(List<String> requestedMounts) throws IOException, InterruptedException {
    List<VaultMount> mounts = new ArrayList<>();
    for (VaultMount mount : findMounts(requestedMounts)) {
      mounts.add(withSettings(mount));
    }
    if (requestedMounts.isEmpty()) {
      reportNamespaces();
    }
    Map<String, List<String>> names;
    try (Progress _ = Progress.start(console, "listing secrets")) {
      names = listSecretsByMount(mounts);
    }
    VaultPolicyImporter policies = new VaultPolicyImporter(source, target, tenant, dryRun, report);
    VaultScope scope = new VaultScope(mounts, names, requestedMounts.isEmpty());
    policies.plan(scope);
    mounts.forEach(mount -> excessGrants.put(mount.path(),
        policies.findExcessGrants(mount, names.getOrDefault(mount.path(), List.of()))));
    long total = names.values().stream().mapToLong(List::size).sum();
    try (Progress progress = Progress.start(console, "importing", "secrets", total);
        ExecutorService threads = Executors.newFixedThreadPool(CONCURRENCY, Thread.ofVirtual().factory())) {
      for (VaultMount mount : mounts) {
        List<Future<?>> tasks = names.getOrDefault(mount.path(), List.of()).stream()
            .<Future<?>>map(name -> threads.submit(() -> {
              importSecret(mount, name);
              progress.advance(1);
              return null;
            })).toList();
        try {
          for (Future<?> one : tasks) {
            await(one);
          }
        } catch (IOException | RuntimeException e) {
          // Otherwise each remaining secret would use up its own retries first.
          threads.shutdownNow();
          throw e;
        }
      }
    }
    Predicate<String> isInScope = policies.pathsOf(scope);
    policies.reportRemoved(isInScope);
    reportRemovedSecrets(scope, isInScope);
    mountsByTargetPath.keySet().removeAll(occupiedPaths);
    policies.importPolicies(mounts, mountsByTargetPath);
    // Last, so that no client finds a mount whose secrets are still missing.
    mounts.forEach(this::createAlias);
    report.markComplete();
  }

  /** A secret does not record its source, and mounts of several sources may be collected in one tenant. */
  private void reportRemovedSecrets(VaultScope scope, Predicate<String> isInScope) {
    String reason = "an earlier import wrote it, but the source does not list it; if it was removed there, run 'spike secret delete --all'";
    for (String path : new RemovedSecrets(target, tenant)
        .find(isInScope.and(each -> !mountsByTargetPath.containsKey(each)))) {
      if (scope.isWhole()) {
        report.skipSecret(path, reason);
      } else {
        console.notice("warning: secret " + path + ": " + reason);
      }
    }
  }

  private void createAlias(VaultMount mount) {
    if (mount.targetPath("").isEmpty() || excessGrants.getOrDefault(mount.path(), List.of()).isEmpty()) {
      new MountImporter(target, tenant, dryRun, report).createAlias(mount);
    } else {
      report.skipMount(mount.path(), "a policy of an earlier import would grant access to what is written there");
    }
  }

  private static void await(Future<?> one) throws IOException, InterruptedException {
    try {
      one.get();
    } catch (ExecutionException e) {
      switch (Objects.requireNonNullElse(e.getCause(), e)) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        default -> throw new IOException(e.getCause());
      }
    }
  }

  private List<VaultMount> findMounts(List<String> requestedMounts) throws IOException, InterruptedException {
    List<VaultMount> mounts = new ArrayList<>();
    if (requestedMounts.isEmpty()) {
      for (Map.Entry<String, RawJson> each : read("sys/mounts").members().entrySet()) {
        VaultMount.of(each.getKey(), each.getValue()).ifPresent(mounts::add);
      }
      return mounts;
    }
    for (String name : requestedMounts.stream().map(path -> path.replaceAll("^/+|/+$", "")).distinct().toList()) {
      mounts.add(VaultMount.of(name + "/", read("sys/internal/ui/mounts/" + VaultApi.encodePath(name)))
          .orElseThrow(() -> new IOException("there is no KV secrets engine at " + name + "/")));
    }
    return mounts;
  }

  private RawJson read(String path) throws IOException, InterruptedException {
    return source.read(path).orElseThrow(() -> new IOException("the source has no " + path));
  }

  /**
   * Adds the mount's settings. They are not copied to the tenant, which may hold secrets of several mounts, so
   * differences are reported.
   */
  private VaultMount withSettings(VaultMount mount) throws IOException, InterruptedException {
    if (!mount.versioned()) {
      console.notice("warning: " + mount.path()
          + " is KV version 1, but is served as version 2 here; clients that assume version 1 will find no values");
      return mount;
    }
    String what = "settings of mount " + mount.path();
    Map<String, RawJson> sourceSettings;
    try {
      sourceSettings = source.read(VaultApi.encodePath(mount.path()) + "config")
          .<Map<String, RawJson>>map(RawJson::members)
          .orElse(Map.of());
    } catch (VaultApi.StatusException e) {
      rethrowUnlessItemSpecific(e);
      report.skip(what, "the source " + e.getMessage());
      return mount;
    }
    Map<String, RawJson> targetSettings = readTarget("secret/config");
    String differingSettings = sourceSettings.entrySet().stream()
        .filter(each -> VaultMetadataDiff.differs(each.getValue(), targetSettings.get(each.getKey())))
        .map(each -> each.getKey() + "=" + each.getValue().text()).sorted().collect(Collectors.joining(" "));
    if (!differingSettings.isEmpty()) {
      report.skip(what,
          differingSettings
              + ": a mount has no settings of its own here; set them on its secrets with 'vault kv metadata put'");
    }
    return mount.withSettings(sourceSettings);
  }

  /** Reports child namespaces, each of which needs its own import. */
  private void reportNamespaces() throws IOException, InterruptedException {
    try {
      source.list("sys/namespaces").forEach(name -> report.skip("namespace " + name,
          "an import covers one namespace; set VAULT_NAMESPACE to import this one"));
    } catch (VaultApi.StatusException e) {
      rethrowUnlessItemSpecific(e);
      report.skip("child namespaces", "the source " + e.getMessage());
    }
  }

  private static void rethrowUnlessItemSpecific(VaultApi.StatusException e) throws VaultApi.StatusException {
    if (!e.isItemSpecific()) {
      throw e;
    }
  }

  /** Lists each mount's secrets before importing any, because two may map to the same destination path. */
  private Map<String, List<String>> listSecretsByMount(List<VaultMount> mounts)
      throws IOException, InterruptedException {
    Map<String, List<String>> names = new HashMap<>();
    for (VaultMount mount : mounts) {
      List<String> found = new ArrayList<>();
      list(mount, "", found);
      console.hint(mount.path() + " has " + found.size() + " secrets");
      found.forEach(name -> mountsByTargetPath.merge(mount.targetPath(name), mount.path(),
          (one, other) -> one.equals(other) ? one : one + " and " + other));
      names.put(mount.path(), found);
    }
    return names;
  }

  private void list(VaultMount mount, String folder, List<String> names) throws IOException, InterruptedException {
    for (String name : source
        .list(VaultApi.encodePath(mount.path() + (mount.versioned() ? "metadata/" : "") + folder))) {
      if (name.equals("/")) {
        // Servers and proxies merge repeated slashes, so listing this folder would never end.
        report.skip("folder " + mount.path() + folder + name, "Vault's API cannot address an empty path segment");
      } else if (name.endsWith("/")) {
        list(mount, folder + name, names);
      } else {
        names.add(folder + name);
      }
    }
  }

  private void importSecret(VaultMount mount, String name) throws IOException, InterruptedException {
    String targetPath = mount.targetPath(name);
    String sourceMounts = mountsByTargetPath.get(targetPath);
    if (!mount.path().equals(sourceMounts)) {
      skipSecret(targetPath, "skipped in mount " + mount.path() + " because " + sourceMounts
          + " both have a secret that maps to this path; import only one of them with --mount");
      return;
    }
    for (VaultGrant grant : excessGrants.getOrDefault(mount.path(), List.of())) {
      if (grant.matches(withTenantPrefix(targetPath))) {
        occupiedPaths.add(targetPath);
        skipSecret(targetPath, "policy '" + grant.policyName() + "' would grant access to it");
        return;
      }
    }
    try {
      if (mount.versioned()) {
        importVersions(mount, name, targetPath);
      } else {
        importUnversioned(mount, name, targetPath);
      }
    } catch (VaultApi.StatusException e) {
      rethrowUnlessItemSpecific(e);
      occupiedPaths.add(targetPath);
      skipSecret(targetPath, "the source " + e.getMessage());
    }
  }

  private void skipSecret(String targetPath, String reason) {
    synchronized (report) {
      report.skipSecret(targetPath, reason);
    }
  }

  private void skipVersion(String targetPath, long version, String reason) {
    synchronized (report) {
      report.skipVersion(targetPath, version, reason);
    }
  }

  /**
   * Imports a KV version 1 secret, which has one value and no timestamp. A different existing value is not overwritten.
   */
  private void importUnversioned(VaultMount mount, String name, String targetPath)
      throws IOException, InterruptedException {
    Optional<RawJson> data = source.read(VaultApi.encodePath(mount.path() + name));
    if (data.isPresent()) {
      Instant fixedTime = Instant.EPOCH.plusSeconds(1);
      importValues(targetPath, 1, data.get(), fixedTime, fixedTime, 0);
    } else {
      occupiedPaths.add(targetPath);
    }
  }

  private void importVersions(VaultMount mount, String name, String targetPath)
      throws IOException, InterruptedException {
    Optional<RawJson> found = source.read(VaultApi.encodePath(mount.path() + "metadata/" + name));
    if (found.isEmpty()) {
      occupiedPaths.add(targetPath);
      return;
    }
    Map<String, RawJson> metadata = found.get().members();
    SortedMap<Long, RawJson> versions = new TreeMap<>();
    Objects.requireNonNull(metadata.get("versions")).members()
        .forEach((number, version) -> versions.put(Long.parseLong(number), version));
    Map<String, RawJson> targetMetadata = readTarget(METADATA_PREFIX + VaultApi.encodePath(targetPath));
    VaultMetadataDiff difference = VaultMetadataDiff.of(mount, metadata, targetMetadata);
    // Only an imported version can create a secret whose path is not valid for new ones.
    boolean versionsFirst = Validation.newVaultSecretPath(targetPath) != null;
    if (!versionsFirst) {
      importMetadata(targetPath, difference);
    }
    RawJson targetVersionsJson = targetMetadata.get("versions");
    Map<String, RawJson> targetVersions = targetVersionsJson == null ? Map.of() : targetVersionsJson.members();
    boolean isUnrelatedSecret = !targetVersions.isEmpty()
        && !parseTime(metadata.get("created_time")).equals(parseTime(targetMetadata.get("created_time")));
    if (isUnrelatedSecret) {
      occupiedPaths.add(targetPath);
    }
    // A secret's version limit is fixed at creation here, so use Vault's limit and not the current version count.
    Secret secret = new Secret(targetPath, VaultApi.encodePath(mount.path() + "data/" + name),
        parseTime(metadata.get("created_time")), Math.max(versions.size(), mount.maxVersions(metadata)));
    for (Map.Entry<Long, RawJson> each : versions.entrySet()) {
      long number = each.getKey();
      Map<String, RawJson> version = each.getValue().members();
      RawJson targetVersion = targetVersions.get(Long.toString(number));
      boolean destroyedInTarget = targetVersion != null && isTrue(targetVersion.members().get("destroyed"));
      String removalReason = removalReason(version);
      if (isUnrelatedSecret && targetVersion == null) {
        skipVersion(targetPath, number, "this cluster has a different secret at this path, with another creation time");
      } else if (removalReason.isEmpty() && destroyedInTarget) {
        skipVersion(targetPath, number, "it is destroyed in this cluster");
      } else if (removalReason.isEmpty()) {
        importLiveVersion(secret, number, version);
      } else if (number < versions.lastKey()) {
        skipVersion(targetPath, number, removalReason);
      } else if (targetVersion != null && !destroyedInTarget) {
        skipVersion(targetPath, number,
            removalReason + "; this cluster has values for the same version number and keeps them");
      } else {
        importTombstone(secret, number, parseTime(version.get("created_time")), removalReason);
      }
    }
    if (versionsFirst) {
      importMetadata(targetPath, difference);
    }
  }

  /**
   * Properties shared by a secret's versions.
   *
   * @param targetPath the destination path
   * @param dataPath the source's data path
   */
  private record Secret(String targetPath, String dataPath, Instant created, long maxVersions) {}

  /** Why a source version is unreadable; empty if it is readable. */
  private static String removalReason(Map<String, RawJson> version) {
    if (isTrue(version.get("destroyed"))) {
      return "it is destroyed in the source";
    }
    String deletionTime = Objects.requireNonNull(version.get("deletion_time")).text();
    return !deletionTime.isEmpty() && GoTime.parse(deletionTime).isBefore(Instant.now())
        ? "it is deleted in the source, and Vault does not return deleted versions"
        : "";
  }

  private static boolean isTrue(@Nullable RawJson value) {
    return Objects.requireNonNull(value).text().equals("true");
  }

  private void importLiveVersion(Secret secret, long number, Map<String, RawJson> version)
      throws IOException, InterruptedException {
    Optional<RawJson> data = source.read(secret.dataPath + "?version=" + number)
        .map(response -> response.members().get("data"));
    if (data.isEmpty() || !data.get().isObject()) {
      skipVersion(secret.targetPath, number, "the source returned no values for it");
      return;
    }
    String deletionTime = Objects.requireNonNull(version.get("deletion_time")).text();
    if (!deletionTime.isEmpty()) {
      skipSecret(secret.targetPath,
          "version " + number + " expires in the source at " + deletionTime + "; the imported copy does not expire");
    }
    importValues(secret.targetPath, number, data.get(), parseTime(version.get("created_time")), secret.created,
        secret.maxVersions);
  }

  /** Imports the newest version as destroyed, so that readers do not get an older version as the latest. */
  private void importTombstone(Secret secret, long number, Instant versionCreated, String removalReason) {
    try (ImportSecretRequest request = new ImportSecretRequest(withTenantPrefix(secret.targetPath), number, null,
        versionCreated,
        secret.created, secret.maxVersions, null, true, dryRun)) {
      sendWithRetries(request);
      skipVersion(secret.targetPath, number,
          removalReason
              + "; it is marked as destroyed in this cluster so that Vault clients do not get an older version");
    } catch (SpikeException e) {
      skipVersion(secret.targetPath, number, removalReason + "; " + skipReason(e));
    }
  }

  private static Instant parseTime(@Nullable RawJson value) {
    return GoTime.parse(Objects.requireNonNull(value).text());
  }

  private void importValues(String targetPath, long number, RawJson data, Instant versionCreated, Instant created,
      long maxVersions) {
    try (data;
        ImportSecretRequest request = new ImportSecretRequest(withTenantPrefix(targetPath), number, null,
            versionCreated,
            created, maxVersions,
            data.bytes(), false, dryRun)) {
      boolean imported = sendWithRetries(request);
      synchronized (report) {
        report.countVersion(imported);
      }
    } catch (SpikeException e) {
      if (number == 1 && e.kind() == SpikeException.Kind.CONFLICT) {
        occupiedPaths.add(targetPath);
      }
      skipVersion(targetPath, number, skipReason(e));
    }
  }

  /** Why this cluster rejected one version; rethrows errors that affect others too. */
  private static String skipReason(SpikeException e) {
    return switch (e.kind()) {
      case INVALID, CONFLICT, NOT_FOUND, CLOSED -> "rejected by this cluster: " + e.getMessage();
      case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> throw e;
    };
  }

  /** Retries transient failures, which is safe because imports are idempotent. */
  private boolean sendWithRetries(ImportSecretRequest request) {
    for (int left = MAX_ATTEMPTS;; left--) {
      try {
        return target.importSecret(request);
      } catch (SpikeException e) {
        boolean isTransient = e.kind() == SpikeException.Kind.UNAVAILABLE || e.kind() == SpikeException.Kind.NOT_READY;
        if (!isTransient || left == 1) {
          throw e;
        }
      }
    }
  }

  private String withTenantPrefix(String targetPath) {
    return tenant.isEmpty() ? targetPath : "tenants/" + tenant + "/" + targetPath;
  }

  /** Reads a path in this cluster. Empty for an invalid path, which is reported on write. */
  private Map<String, RawJson> readTarget(String path) throws IOException, InterruptedException {
    try {
      return targetVaultApi.read(path).<Map<String, RawJson>>map(RawJson::members).orElse(Map.of());
    } catch (VaultApi.StatusException e) {
      rethrowUnlessItemSpecific(e);
      return Map.of();
    }
  }

  /**
   * Imports metadata before versions, so that an interrupted import is not mistaken for local changes, which are kept.
   */
  private void importMetadata(String targetPath, VaultMetadataDiff difference)
      throws IOException, InterruptedException {
    if (!difference.unappliedFields().isEmpty()) {
      skipSecret(targetPath,
          "its metadata in the source has " + difference.unappliedFields()
              + "; this cluster has different values and keeps them");
    }
    if (!difference.jsonToWrite().isEmpty() && !dryRun) {
      try {
        targetVaultApi.write(METADATA_PREFIX + VaultApi.encodePath(targetPath), difference.jsonToWrite());
      } catch (VaultApi.StatusException e) {
        rethrowUnlessItemSpecific(e);
        skipSecret(targetPath, "cannot write its metadata: this cluster " + e.getMessage());
      }
    }
  }
}
