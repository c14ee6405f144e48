package io.spike.nexus.transit;

import io.spike.api.ErrorCode;
import io.spike.api.ImportTransitKeyRequest;
import io.spike.api.ImportTransitKeyResponse;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.tenant.Tenant;
import io.spike.store.transit.TransitKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Imports transit keys that Vault exported. An import never replaces or removes material. Thread-safe. */
public final class VaultKeyImports {
  /** A version from further in the future would not rotate on time. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofDays(1);

  private final EventStore store;
  private final StoredTransitKeys keys;
  private final Tenants tenants;
  private final LogReader reader;
  private final KeyWriter writer;
  private final InstantSource clock;

  public VaultKeyImports(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, InstantSource clock) {
    this.store = store;
    this.keys = StoredTransitKeys.of(store);
    this.tenants = tenants;
    this.reader = reader;
    this.writer = new KeyWriter(store, writer);
    this.clock = clock;
  }

  public Result<ImportTransitKeyResponse> importKey(Call call, ImportTransitKeyRequest request) throws Exception {
    try (TransitKey source = parse(request)) {
      reader.catchUp(call.deadline());
      call.permissions().authorize(store.state());
      ImportTransitKeyResponse response = preview(request, source);
      if (!request.dryRun()) {
        int tenant = tenants.getOrCreate(call, request.tenant());
        // As a side effect, so that the request has an access record: it shows that the caller knows the material.
        writer.change(call, tenant, request.name(), writer.asSideEffect(call, RecordUpdater.authorizedBy(call, tenant)),
            local -> new KeyWriter.Change.Put(merge(local, source),
                "import versions " + source.firstVersion() + " to " + source.latestVersion() + " from Vault"));
      }
      return new Result<>(response, store.state().position());
    }
  }

  private TransitKey parse(ImportTransitKeyRequest request) throws Failure {
    TransitRules.requireValidPeriod(TimeUnit.SECONDS.toNanos(request.autoRotateSeconds()));
    TransitRules.require(request.versions().size() <= TransitRules.MAX_VERSIONS, TransitRules.VERSION_LIMIT);
    long latest = clock.instant().plus(MAX_CLOCK_SKEW).getEpochSecond();
    TransitRules.require(
        request.versions().stream().allMatch(each -> each.createdSeconds() >= 0 && each.createdSeconds() <= latest),
        "createdSeconds must be a past time in seconds since 1970");
    try {
      return TransitKey.imported(
          new TransitKey.Settings(request.minDecryptionVersion(), request.minEncryptionVersion(),
              request.deletionAllowed(),
              TimeUnit.SECONDS.toNanos(request.autoRotateSeconds())),
          request.derived(), request.versions().stream()
              .map(each -> new TransitKey.ImportedVersion(TimeUnit.SECONDS.toNanos(each.createdSeconds()),
                  each.material()))
              .toList());
    } catch (IllegalArgumentException _) {
      throw Failure
          .badRequest("a key needs versions that all have 16 or all have 32 bytes, a positive minDecryptionVersion, "
              + "and a minEncryptionVersion that is 0 or one of its versions");
    }
  }

  private ImportTransitKeyResponse preview(ImportTransitKeyRequest request, TransitKey source) throws Exception {
    // The importer creates a missing tenant, but not in a dry run.
    Optional<Integer> tenant = store.tenants().number(request.tenant());
    if (tenant.isPresent()) {
      TenantClosedException
          .requireServing(tenant.map(store.state().tenants()::get).map(Tenant::state).orElse(Tenant.State.ACTIVE));
      try (StoredTransitKeys.Slot slot = keys.find(tenant.get(), request.name())) {
        TransitKey local = slot.key();
        if (local != null) {
          try (TransitKey next = merge(local, source)) {
            return new ImportTransitKeyResponse(false, next.versionCount() - local.versionCount(), next.firstVersion(),
                !next.settings().equals(local.settings()), !next.settings().equals(source.settings()), null);
          }
        }
      }
      TransitRules.requireRoom(keys.list(tenant.get()));
    }
    return new ImportTransitKeyResponse(true, source.versionCount(), source.firstVersion(), false, false, null);
  }

  /** The caller closes the result. */
  private static TransitKey merge(@Nullable TransitKey local, TransitKey source) throws Failure {
    if (local == null) {
      return TransitKey.decode(source.encoded().clone());
    }
    if (!local.sharesHistoryWith(source)) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS, describeConflict(local, source));
    }
    TransitKey next = local.withImport(source);
    if (next.versionCount() > Math.max(local.versionCount(), TransitRules.MAX_VERSIONS)) {
      next.close();
      throw Failure.badRequest(TransitRules.VERSION_LIMIT);
    }
    return next;
  }

  private static String describeConflict(TransitKey local, TransitKey source) {
    int imported = local.lastImportedVersion();
    if (imported != 0 && source.firstVersion() > local.latestVersion()) {
      return "the key here ends at version " + local.latestVersion()
          + ", and Vault exports only later ones, so they cannot be "
          + "compared unless you lower min_decryption_version in Vault";
    }
    return imported != 0 && imported < Math.min(local.latestVersion(), source.latestVersion())
        ? "the key was rotated both here and in Vault after version " + imported
        : "this cluster has a different key with this name";
  }
}
