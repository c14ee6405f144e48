package io.spike.nexus.secret;

import io.spike.api.ListKeysResponse;
import io.spike.api.ListKeysResponse.SecretKeys;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.log.LogState;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects one page of secrets with their key names. A version is decrypted only if the caller may see those names, so
 * hidden ones affect neither the result nor its timing. Not thread-safe.
 */
final class KeyNameCollector implements SecretNames.Selection {

  private static final int MAX_NAME_CHARACTERS = 1 << 20;
  /** A limit on decrypted bytes would let a caller measure values by where a page ends. */
  private static final long MAX_NANOS = Duration.ofSeconds(1).toNanos();

  private final Call call;
  private final LogState state;
  private final EventStore store;
  private final MetadataReader.Snapshot latest;
  private final KeyNames keyNames;
  private final SearchWords words;
  private final Optional<SecretFilter> filter;
  private final List<SecretKeys> found = new ArrayList<>();
  private final long started = System.nanoTime();
  private boolean isOutOfTime;
  private long nameCharacters;
  private long unsearched;

  KeyNameCollector(Call call, LogState state, EventStore store, MetadataReader.Snapshot latest, KeyNames keyNames,
      SearchWords words, Optional<SecretFilter> filter) {
    this.call = call;
    this.state = state;
    this.store = store;
    this.latest = latest;
    this.keyNames = keyNames;
    this.words = words;
    this.filter = filter;
  }

  @Override
  public boolean accept(String path, SecretState secret) {
    isOutOfTime = System.nanoTime() - started > MAX_NANOS;
    if (filter.isPresent()
        && !(call.permissions().allows(Operation.SECRET_METADATA, path, state) && filter.get().matches(secret))) {
      return false;
    }
    boolean isDeleted = secret.currentVersionNumber() == 0;
    Optional<List<String>> keys = secret.currentVersion().flatMap(version -> visibleKeys(path, version.stored()));
    if (!words.matches(path, keys.orElse(List.of()))) {
      if (keys.isEmpty() && !isDeleted) {
        unsearched++;
      }
      return false;
    }
    if (keys.isEmpty()) {
      return found.add(new SecretKeys(path, isDeleted, 0, List.of(), !isDeleted, false, List.of(), false));
    }
    nameCharacters += keys.get().stream().mapToLong(String::length).sum();
    return found.add(new SecretKeys(path, false, secret.currentVersionNumber(), keys.get(), false,
        call.permissions().allows(Operation.SECRET_GET, path, state), List.copyOf(secret.managedKeys(path).keySet()),
        secret.selectedVersionNumber(VersionSelection.NEWEST) > secret.currentVersionNumber()));
  }

  /** The latest metadata decides, also for an earlier state. It is read after the version, and so is at least as new. */
  private Optional<List<String>> visibleKeys(String path, Secret.Version version) {
    TenantPath location = TenantPath.parse(path);
    return store.tenants().number(location.tenant())
        .map(tenant -> latest.secretWithoutVersions(tenant, location.path()))
        .filter(now -> ValueAccess.maySeeKeyNames(call, path, now, state) && !ValueAccess.hasExpired(now, version))
        .flatMap(_ -> SecretValueAccess.of(store).uncachedValue(version)).map(json -> {
          try (SecretValue value = new SecretValue(version, json)) {
            return words.selectKeys(keyNames.extract(value.json()));
          }
        });
  }

  @Override
  public boolean isFull() {
    return isOutOfTime || nameCharacters >= MAX_NAME_CHARACTERS;
  }

  ListKeysResponse response(String prefix, String next) {
    return new ListKeysResponse(found, next, VisibleNames.coversFolder(call, prefix, store, state), unsearched,
        SearchResultCollector.skippedTenants(call, state, store, prefix), null);
  }
}
