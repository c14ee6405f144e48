package io.spike.nexus.move;

import io.spike.api.ErrorCode;
import io.spike.api.TenantImportAnswer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.tenant.TenantChange;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.move.Inventory;
import io.spike.store.move.TenantChunk;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Compares a tenant with another cluster's export file, chunk by chunk. Adds what is new, applies approved changes, and
 * reports all that still differs. Any chunk can be repeated, so an interrupted import is resumed by starting over.
 * Thread-safe.
 */
public final class TenantImport {

  private static final String FILE = "export file";

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final TenantLifecycle tenants;
  private final ManualItems manualItems;
  private final Predicate<byte[]> isValidValuesJson;
  private final TrustDomainWarnings trustDomains;

  /**
   * @param isValidValuesJson whether bytes are values of a secret in their stored form
   * @param isTrustedDomain whether this node has the bundle of a trust domain
   */
  public TenantImport(EventStore store, LogReader reader, LogWriter writer, TenantLifecycle tenants,
      ManualItems manualItems,
      Predicate<byte[]> isValidValuesJson, Predicate<String> isTrustedDomain) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.tenants = tenants;
    this.manualItems = manualItems;
    this.isValidValuesJson = isValidValuesJson;
    this.trustDomains = new TrustDomainWarnings(isTrustedDomain);
  }

  /** What a request may write; see {@link io.spike.api.TenantImportRequest}. */
  public record Options(boolean isDryRun, Set<String> approved, boolean isPreparing) {

    boolean isAdding() {
      return !isDryRun && !isPreparing;
    }
  }

  /** @param logKey the source cluster's public log key, which must have signed the chunk; empty for any */
  public Result<TenantImportAnswer> importChunk(Call call, byte[] encrypted, String logKey, Options options)
      throws Exception {
    try (TenantChunk chunk = decrypt(encrypted)) {
      if (!logKey.isEmpty() && !logKey.equals(chunk.source().logKey())) {
        throw Failure.of(ErrorCode.ENTITY_EXISTS,
            "the export chunk is signed by a different log key than expected: " + chunk.source().logKey());
      }
      reader.catchUp(call.deadline());
      String name = chunk.source().tenant();
      if (!call.permissions().allows(Operation.SECRET_IMPORT, TenantRestore.representativePath("tenants/" + name + "/"),
          store.state())) {
        call.permissions().deny("the tenant is closed to operators, and has no break-glass access in effect");
      }
      if (store.tenants().number(name).isEmpty() && options.isAdding()) {
        tenants.create(call, name, TenantChange.of(TenantSettings.NONE));
      }
      ChunkImport run = new ChunkImport(store, writer, call, chunk, options);
      if (recordExport(run, options)) {
        importItems(run);
      }
      return new Result<>(run.response(), store.state().position());
    }
  }

  private TenantChunk decrypt(byte[] encrypted) throws Failure {
    try {
      TenantChunk chunk = SecretValueAccess.of(store).decryptChunk(encrypted);
      if (!TenantPath.NAME.matcher(chunk.source().tenant()).matches()) {
        chunk.close();
        throw Failure.badRequest("the export chunk has an invalid tenant name");
      }
      return chunk;
    } catch (DecryptionException e) {
      throw Failure.badRequest("the export chunk is corrupt or was encrypted for another cluster: " + e.getMessage());
    }
  }

  /**
   * Marks the tenant with this export; returns false if it has the mark of a newer one. The marks of items cannot show
   * that, because a newer export leaves none on what it lacks or finds equal.
   */
  private static boolean recordExport(ChunkImport run, Options options) throws Exception {
    Tenant tenant = run.tenantRecord().orElse(null);
    if (tenant == null) {
      return true;
    }
    TenantClosedException.requireKeys(tenant.state());
    List<ImportMark> earlier = marks(run);
    Optional<ImportMark> newer = earlier.stream().filter(mark -> mark.isNewerThan(run.mark)).findFirst();
    if (newer.isPresent() && run.chunk.last()) {
      run.report(FILE, "it is neither applied nor compared, because this cluster has imported a newer export, as of "
          + newer.get().position() + "; use that one, or export again");
    }
    if (newer.isEmpty() && !options.isDryRun() && !earlier.contains(run.mark)) {
      run.write(Mutation.of(run.chunk.source().tenant(),
          new TenantEvent.TenantChanged(tenant.number(), TenantSettings.NONE)));
    }
    return newer.isEmpty();
  }

  /** All marks, because concurrent imports can write theirs out of order. */
  private static List<ImportMark> marks(ChunkImport run) {
    return run.tenantRecord().stream().flatMap(tenant -> run.entriesBackFrom(tenant.lastSequence()))
        .filter(
            entry -> entry.event() instanceof TenantEvent.TenantChanged changed && changed.changes().values().isEmpty())
        .flatMap(entry -> run.markAt(entry.header().sequence()).stream()).toList();
  }

  private void importItems(ChunkImport run) throws Exception {
    new SecretsImport(run, isValidValuesJson).importAll();
    new TransitKeyImport(run).importAll();
    new MovedCipherKeys(run).importAll();
    new PolicyImport(run).importAll();
    manualItems.compare(run);
    new DescriptionImport(run).importAll();
    new SettingsImport(run).importAll();
    trustDomains.addTo(run);
    Inventory inventory = run.chunk.inventory().orElse(null);
    if (inventory == null) {
      String unknown = "release 0.2.0 or earlier wrote the file, so these are unknown: what the source has deleted, metadata of paths "
          + "without a version, cipher keys, issuers, blocks, secret IDs and mount aliases; upgrade the source and export again, or compare them by hand";
      // Scripts rely on the success of a first import, which can have missed no deletion.
      if (marks(run).stream().allMatch(run.mark::equals)) {
        run.warn(unknown);
      } else {
        run.report(FILE, unknown);
      }
    } else if (run.chunk.last()) {
      if (!inventory.isSuspended()) {
        run.warn(
            "the tenant was not suspended, so the source may have changed since; before you erase it, suspend it, export and import again");
      }
      if (inventory.isWithoutHistory()) {
        run.warn("the file has no audit history, because it was exported with --no-history");
      }
    }
  }
}
