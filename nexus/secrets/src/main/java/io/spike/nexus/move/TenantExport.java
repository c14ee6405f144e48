package io.spike.nexus.move;

import io.spike.api.Position;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.api.audit.AuditHistory;
import io.spike.identity.Role;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.checkpoint.CheckpointWaiter;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.proof.Prover;
import io.spike.nexus.tenant.ScopeLimits;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.PointInTimeView;
import io.spike.store.SecretValueAccess;
import io.spike.store.StoredMetadata;
import io.spike.store.StoredTransitKeys;
import io.spike.store.audit.RetentionState;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogState;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.move.ExportSource;
import io.spike.store.move.ImportKey;
import io.spike.store.move.Inventory;
import io.spike.store.move.Inventory.Section;
import io.spike.store.move.MovedControls;
import io.spike.store.move.MovedPolicy;
import io.spike.store.move.MovedSecret;
import io.spike.store.move.MovedSecret.State;
import io.spike.store.move.MovedTransitKey;
import io.spike.store.move.TenantChunk;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.PolicySet;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.PastSetting;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDescription;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import io.spike.store.transit.TransitKey;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exports a tenant's secrets, keys, policies and history (its log entries, with proofs) as of one point in time, in chunks
 * encrypted for another cluster. Plaintext exists only in this node's memory, a little at a time. Thread-safe.
 */
public final class TenantExport {

  /** A chunk is full at this size: one more value of up to 1 MiB and its metadata still fit in a request. */
  private static final int MAX_CHUNK_BYTES = 384 * 1024;
  /** The importer writes or compares each version, key or other item separately, within one request's timeout. */
  private static final int MAX_ITEMS = 100;
  /** As many folder quotas with paths of the maximum length fit beside a page of the history. */
  private static final int MAX_SCOPES = 500;
  /** Log entries scanned per history page. */
  private static final int MAX_ENTRIES = 20_000;
  private static final String HISTORY_REMOVED = "removed";

  private final EventStore store;
  private final LogReader reader;
  private final CheckpointWaiter checkpoints;
  private final Prover prover;
  private final ManualItems manualItems;
  private final Function<AuditHistory, byte[]> historyEncoder;

  /** @param historyEncoder serializes a history page to its file format */
  public TenantExport(EventStore store, LogReader reader, CheckpointWaiter checkpoints, ManualItems manualItems,
      Function<AuditHistory, byte[]> historyEncoder) {
    this.manualItems = manualItems;
    this.store = store;
    this.reader = reader;
    this.checkpoints = checkpoints;
    this.prover = new Prover(store);
    this.historyEncoder = historyEncoder;
  }

  /**
   * One chunk.
   *
   * @param encrypted readable only by the destination cluster
   * @param next the cursor for the next chunk; empty for the last
   * @param secrets the number of secrets that begin in it
   * @param omissions what the file does not contain; set in the last chunk
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Chunk(byte[] encrypted, String next, long secrets, long versions,
      List<Loss> omissions) {}

  public Result<ImportKey> importKey() {
    return new Result<>(store.tenantChunks().importKey(), store.state().position());
  }

  /** Exports one chunk; {@code after} is the previous chunk's {@code next}, empty for the first. */
  public Result<Chunk> exportChunk(Call call, String tenant, ImportKey recipient, String after, boolean withoutHistory)
      throws Exception {
    Cursor cursor = after.isEmpty() ? initialCursor(call) : Cursor.parse(after);
    reader.await(new Position(store.state().position().clusterEpoch(), cursor.sequence), call.deadline());
    LogState view = store.state();
    call.permissions().authorize(view);
    int number = store.tenants().number(tenant).orElseThrow(Tenants::notFound);
    Tenant record = Optional.ofNullable(view.tenants().get(number)).orElseThrow(Tenants::notFound);
    TenantClosedException.requireKeys(record.state());
    ExportSource exportSource = store.tenantChunks().buildExportSource(tenant, cursor.sequence, cursor.exportId);
    ChunkBuilder builder = new ChunkBuilder(exportSource, number, cursor);
    Optional<Cursor> next = builder.fill(withoutHistory);
    ExportedCipherKeys cipherKeys = new ExportedCipherKeys(store, number, call.principal().has(Role.SUPERUSER));
    if (cursor.chunkNumber == 0) {
      cipherKeys.omittedItems().forEach(name -> builder.manualStates.put(name, ManualItems.PRESENT));
    }
    TenantDescription description = cursor.chunkNumber == 0 ? store.tenants().describe(record) : TenantDescription.NONE;
    byte[] metadata = cursor.chunkNumber == 0 ? metadata(number, RecordKind.TENANT_DEFAULTS.name()) : new byte[0];
    try (TenantChunk chunk = new TenantChunk(exportSource, cursor.chunkNumber, next.isEmpty(), description, metadata,
        builder.secrets,
        builder.policies, next.isEmpty() ? exportedSettings(record) : TenantSettings.NONE,
        builder.scopes,
        builder.history, next.isEmpty() ? controls(record) : MovedControls.NONE, builder.transitKeys,
        Optional.of(new Inventory(builder.ranges, builder.manualStates,
            next.isEmpty() && isSuspendedSince(record, cursor.sequence), withoutHistory)),
        cursor.chunkNumber == 0 ? cipherKeys.copy() : List.of())) {
      return new Result<>(
          new Chunk(store.tenantChunks().encrypt(chunk, recipient), next.map(Cursor::toString).orElse(""),
              builder.secretCount, builder.versions,
              next.isEmpty() ? omissions(record, view, cipherKeys, builder.lacksHistory, withoutHistory) : List.of()),
          view.position());
    }
  }

  private boolean isSuspendedSince(Tenant tenant, long sequence) {
    PastSetting suspended = PastSetting.of(tenant, TenantSetting.SUSPENDED, Long.MAX_VALUE, store.log()::requireEntry);
    return suspended.value() == 1 && suspended.setAtSequence() <= sequence;
  }

  private List<Loss> omissions(Tenant tenant, LogState view, ExportedCipherKeys cipherKeys, boolean lacksHistory,
      boolean withoutHistory) {
    List<Loss> others = ExportOmissions.of(tenant, view.logTime(), !store.idBlocks().list(view.sequence()).isEmpty(),
        manualItems.systemIssuersBlockingIn(tenant.number()),
        !store.issuers().definitionSequences(tenant.number()).isEmpty(),
        store.metadata().sequence(tenant.number(), RecordKind.INCIDENT.name("1")) != 0,
        MountTable.decode(metadata(tenant.number(), RecordKind.MOUNTS.name())), lacksHistory, withoutHistory);
    return Stream.concat(cipherKeys.omissions().stream(), others.stream()).toList();
  }

  private Cursor initialCursor(Call call) throws Exception {
    reader.catchUp(call.deadline());
    // Compaction keeps the tree's root only for the sizes of the log's own checkpoints.
    long sequence = store.log().storage().enabled()
        ? checkpoints.awaitCurrentState(call.deadline()).treeSize()
        : store.state().sequence();
    return new Cursor(Crypto.random(ExportSource.FILE_ID_BYTES), 0, sequence, Stage.SECRETS, 0, "");
  }

  private byte[] metadata(int tenant, String name) {
    return store.metadata().find(tenant, name).map(StoredMetadata.VersionedRecord::content).orElse(new byte[0]);
  }

  private MovedControls controls(Tenant tenant) {
    RetentionState retention = store.log().retention(tenant.number());
    return new MovedControls(retention.accessDays(), retention.denialDays(), tenant.hasTenantHeldKey());
  }

  private static TenantSettings exportedSettings(Tenant tenant) {
    Map<TenantSetting, Long> exported = new EnumMap<>(TenantSetting.class);
    Stream.of(TenantSetting.values()).filter(ExportOmissions::isExported)
        .filter(setting -> tenant.settings().get(setting) != 0)
        .forEach(setting -> exported.put(setting, tenant.settings().get(setting)));
    return new TenantSettings(exported);
  }

  /** Secrets come first, so that no policy grants access to something not yet imported. Folder quotas start in the
   * last chunk of the history, and get chunks of their own only if there are many.
  */
  private enum Stage {
    SECRETS, KEYS, POLICIES, MANUAL_ITEMS, HISTORY, SCOPES
  }

  /**
   * The export cursor, which callers pass from each response to the next request on any node.
   *
   * @param sequence the entry as of which all chunks are taken
   * @param version the last exported version of that secret, 0 for none; for the history, the last exported entry;
   *     for folder quotas, 1 if the history had removed entries
   * @param name the secret's full path or the name of the transit key, policy or folder reached; empty for none; for the history,
   *     {@link #HISTORY_REMOVED} once a page had removed entries
   */
  private record Cursor(byte[] exportId, long chunkNumber, long sequence, Stage stage, long version, String name) {

    private static final Pattern TEXT = Pattern
        .compile(
            "([0-9a-f]{32})\\.([0-9]{1,18})\\.([1-9][0-9]{0,17})\\.(SECRETS|KEYS|POLICIES|MANUAL_ITEMS|HISTORY|SCOPES)\\.([0-9]{1,18})\\.(.*)",
            Pattern.DOTALL);

    static Cursor parse(String text) throws Failure {
      Matcher parts = TEXT.matcher(text);
      if (!parts.matches()) {
        throw Failure.badRequest("after must be the 'next' value from a previous response");
      }
      Cursor cursor = new Cursor(HexFormat.of().parseHex(parts.group(1)), Long.parseLong(parts.group(2)),
          Long.parseLong(parts.group(3)), Stage.valueOf(parts.group(4)), Long.parseLong(parts.group(5)),
          parts.group(6));
      if (cursor.stage == Stage.HISTORY && cursor.version >= cursor.sequence) {
        throw Failure.badRequest("after must be the 'next' value from a previous response");
      }
      return cursor;
    }

    @Override
    public String toString() {
      return HexFormat.of().formatHex(exportId) + "." + chunkNumber + "." + sequence + "." + stage + "." + version + "."
          + name;
    }
  }

  /** Builds one chunk; not thread-safe. */
  private final class ChunkBuilder {

    private final ExportSource exportSource;
    private final String tenantPrefix;
    private final int tenant;
    private final Cursor cursor;
    private final PointInTimeView past;
    private final List<MovedSecret> secrets = new ArrayList<>();
    private final List<MovedPolicy> policies = new ArrayList<>();
    private final List<MovedTransitKey> transitKeys = new ArrayList<>();
    private final SortedMap<String, TenantSettings> scopes = new TreeMap<>();
    private final SortedMap<String, String> manualStates = new TreeMap<>();
    private final Map<Section, Inventory.Range> ranges = new EnumMap<>(Section.class);
    private byte[] history = {};
    private int items;
    private boolean lacksHistory;
    private long secretCount;
    private long versions;
    private long bytes;

    ChunkBuilder(ExportSource exportSource, int tenant, Cursor cursor) {
      this.exportSource = exportSource;
      this.tenantPrefix = "tenants/" + exportSource.tenant() + "/";
      this.tenant = tenant;
      this.cursor = cursor;
      this.past = store.history().asOf(cursor.sequence);
    }

    /** Fills the chunk and returns the next cursor; empty if nothing is left. */
    Optional<Cursor> fill(boolean withoutHistory) throws Exception {
      return switch (cursor.stage) {
        case SECRETS -> addSecrets();
        case KEYS -> addKeys(cursor.name);
        case POLICIES -> addPolicies(cursor.name);
        case MANUAL_ITEMS -> addManualItems(cursor.name);
        case HISTORY -> withoutHistory ? addScopes("") : addHistory();
        case SCOPES -> {
          lacksHistory = cursor.version != 0;
          yield addScopes(cursor.name);
        }
      };
    }

    /** @param last null at the end of the section */
    private void cover(Section section, String after, @Nullable String last) {
      ranges.put(section, new Inventory.Range(after, Optional.ofNullable(last)));
    }

    private Optional<Cursor> addSecrets() throws Exception {
      if (!cursor.name.isEmpty() && !cursor.name.startsWith(tenantPrefix)) {
        throw Failure.badRequest("after must be the 'next' value from a previous response");
      }
      String after = cursor.name.isEmpty() ? "" : cursor.name.substring(tenantPrefix.length());
      StoredPaths paths = new StoredPaths(store, tenant, tenantPrefix, cursor.sequence);
      long from = cursor.version;
      for (Optional<String> next = from > 0 ? Optional.of(after) : paths.after(after); next
          .isPresent(); next = paths.after(next.get())) {
        from = addSecretVersions(next.get(), from);
        if (isFull()) {
          cover(Section.SECRETS, after, next.get());
          return nextCursor(Stage.SECRETS, from, tenantPrefix + next.get());
        }
      }
      cover(Section.SECRETS, after, null);
      return addKeys("");
    }

    /** In their current state, so that a rotation during the export is included. */
    private Optional<Cursor> addKeys(String after) throws Exception {
      StoredTransitKeys keys = StoredTransitKeys.of(store);
      for (String name : keys.list(tenant).names().tailSet(after, false)) {
        TransitKey key = keys.find(tenant, name).key();
        if (key != null) {
          transitKeys.add(new MovedTransitKey(name, key));
          count(name.length() + key.encoded().length);
        }
        if (isFull()) {
          cover(Section.KEYS, after, name);
          return nextCursor(Stage.KEYS, 0, name);
        }
      }
      cover(Section.KEYS, after, null);
      return addPolicies("");
    }

    private Optional<Cursor> addPolicies(String after) throws Exception {
      for (ActivePolicy policy : exportedPolicies()) {
        if (policy.name().compareTo(after) > 0) {
          policies.add(new MovedPolicy(policy.name(), policy.text()));
          count(policy.name().length() + policy.text().encode().length);
          if (isFull()) {
            cover(Section.POLICIES, after, policy.name());
            return nextCursor(Stage.POLICIES, 0, policy.name());
          }
        }
      }
      cover(Section.POLICIES, after, null);
      return addManualItems("");
    }

    /** Prefers the sorted list in memory, because the past view decrypts every policy for each chunk. */
    private List<ActivePolicy> exportedPolicies() {
      LogState view = store.state();
      List<ActivePolicy> current = store.policies().activePolicies(tenant).all();
      // Started access names a version of its grant, which the destination numbers differently.
      return PolicySet.withoutStarts(
          view.authorizationSequence(tenant) <= cursor.sequence && store.log().hasSamePermissionsAs(view, tenant)
              ? current
              : past.policies(tenant));
    }

    private Optional<Cursor> addManualItems(String after) throws Exception {
      for (var item : manualItems.of(tenant).tailMap(after, false).entrySet()) {
        String state = item.getValue().call();
        if (!state.isEmpty()) {
          manualStates.put(item.getKey(), state);
        }
        count(item.getKey().length() + state.length());
        if (isFull()) {
          cover(Section.MANUAL_ITEMS, after, item.getKey());
          return nextCursor(Stage.MANUAL_ITEMS, 0, item.getKey());
        }
      }
      cover(Section.MANUAL_ITEMS, after, null);
      return nextCursor(Stage.HISTORY, 0, "");
    }

    private Optional<Cursor> addHistory() {
      AuditHistory page = prover.proveTenantHistory(tenant, exportSource.checkpoint(), cursor.sequence,
          cursor.version + 1, MAX_ENTRIES);
      history = historyEncoder.apply(page);
      lacksHistory = page.removed() > 0 || cursor.name.equals(HISTORY_REMOVED);
      return page.last() == cursor.sequence
          ? addScopes("")
          : nextCursor(Stage.HISTORY, page.last(), lacksHistory ? HISTORY_REMOVED : "");
    }

    private Optional<Cursor> addScopes(String after) {
      for (var scope : ScopeLimits.limitsByFolder(store.scopes().list(tenant)).tailMap(after + "\0").entrySet()) {
        if (scopes.size() == MAX_SCOPES) {
          cover(Section.SCOPES, after, scopes.lastKey());
          return nextCursor(Stage.SCOPES, lacksHistory ? 1 : 0, scopes.lastKey());
        }
        scopes.put(scope.getKey(), scope.getValue());
      }
      cover(Section.SCOPES, after, null);
      return Optional.empty();
    }

    private void count(int itemBytes) {
      items++;
      bytes += itemBytes;
    }

    private Optional<Cursor> nextCursor(Stage stage, long version, String name) {
      return Optional.of(new Cursor(cursor.exportId, cursor.chunkNumber + 1, cursor.sequence, stage, version, name));
    }

    private boolean isFull() {
      return bytes >= MAX_CHUNK_BYTES || items >= MAX_ITEMS;
    }

    /** Adds at least one version after {@code from}. Returns the last one added if more remain, otherwise 0. */
    private long addSecretVersions(String path, long from) {
      // In every part of a secret, because its attributes decide whether the versions may be imported.
      long metadataSequence = store.metadata().sequence(tenant, RecordKind.SECRET_METADATA.name(path), cursor.sequence);
      byte[] metadata = metadataSequence == 0 ? new byte[0] : store.metadata().readContent(metadataSequence);
      bytes += tenantPrefix.length() + path.length() + metadata.length;
      Secret secret = past.secret(tenant, path).orElse(null);
      if (secret == null) {
        if (metadataSequence != 0) {
          // The time and the version limit are unused, but released versions require them.
          secrets.add(new MovedSecret(path, exportSource.time(), 1, metadata, List.of(), MovedSecret.Extent.NONE));
        }
        items++;
        return 0;
      }
      List<MovedSecret.Version> exportedVersions = new ArrayList<>();
      secrets.add(new MovedSecret(path, secret.created(), secret.maxVersions(), metadata, exportedVersions,
          new MovedSecret.Extent(from, secret.highest(), secret.versions().size())));
      secretCount += from == 0 ? 1 : 0;
      for (Secret.Version version : secret.versions()) {
        if (version.number() > from) {
          // The path and metadata alone can fill the chunk.
          if (isFull() && !exportedVersions.isEmpty()) {
            return exportedVersions.getLast().number();
          }
          exportedVersions.add(exportVersion(version));
          count(exportedVersions.getLast().value().map(value -> value.length).orElse(0));
          versions++;
        }
      }
      return 0;
    }

    private MovedSecret.Version exportVersion(Secret.Version version) {
      Optional<byte[]> value = version.hasValue() ? SecretValueAccess.of(store).value(version) : Optional.empty();
      State state = value.isEmpty() ? State.GONE : version.softDeletedAt() == 0 ? State.LIVE : State.HIDDEN;
      return new MovedSecret.Version(version.number(), version.created(), state, value, version.sequence(),
          store.history().descriptor(version.sequence()).map(DecryptedDescriptor::actor).orElse(""));
    }
  }
}
