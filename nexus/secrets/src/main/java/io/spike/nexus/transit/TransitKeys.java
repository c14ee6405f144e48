package io.spike.nexus.transit;

import io.spike.api.secret.TransitPaths;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.tenant.Tenants;
import io.spike.nexus.transit.KeyWriter.Change;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.log.LogPosition;
import io.spike.store.transit.TransitAction;
import io.spike.store.transit.TransitKey;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates, reads and changes transit keys by their {@linkplain TransitPaths qualified names}. No method returns key material. Thread-safe. */
public final class TransitKeys {

  private final EventStore store;
  private final StoredTransitKeys keys;
  private final Tenants tenants;
  private final LogReader reader;
  private final KeyWriter writer;
  private final InstantSource clock;

  public TransitKeys(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, InstantSource clock) {
    this.store = store;
    this.keys = StoredTransitKeys.of(store);
    this.tenants = tenants;
    this.reader = reader;
    this.writer = new KeyWriter(store, writer);
    this.clock = clock;
  }

  /**
   * A key without its material.
   *
   * @param created when each version that can decrypt was created, in nanoseconds since 1970
   * @param minAvailableVersion 0 if the key was never trimmed
   */
  public record Description(SortedMap<Integer, Long> created, int minAvailableVersion, TransitKey.Settings settings,
      boolean isDerived, int keyBytes, boolean hasImportedVersions) {
    private static Description of(TransitKey key) {
      SortedMap<Integer, Long> created = new TreeMap<>();
      for (int version = key.settings().minDecryptionVersion(); version <= key.latestVersion(); version++) {
        created.put(version, key.created(version));
      }
      return new Description(created, key.minAvailableVersion(), key.settings(), key.isDerived(), key.keyBytes(),
          key.lastImportedVersion() != 0);
    }
  }

  /** The names within one mount. */
  public Result<List<String>> list(Call call, String tenant, String mount) throws Exception {
    return reader.read(call, _ -> names(tenant, mount));
  }

  /** The qualified names at all mounts that the caller may list, including mounts whose alias is gone. */
  public Result<List<String>> listAll(Call call, String tenant) throws Exception {
    return reader.read(call,
        _ -> names(tenant).stream().filter(name -> mayList(call, tenant, TransitPaths.mountOf(name))).toList());
  }

  /** Whether {@code transit/} has keys that the caller may list, in this node's current state. */
  public boolean hasVisibleKeys(Call call, String tenant) {
    return mayList(call, tenant, TransitPaths.DEFAULT_MOUNT) && !names(tenant, TransitPaths.DEFAULT_MOUNT).isEmpty();
  }

  public boolean mayList(Call call, String tenant, String mount) {
    return call.permissions().allows(Operation.TRANSIT_KEY_LIST,
        TransitAction.LIST.fullPath(tenant, TransitPaths.qualifiedName(mount, "")), store.state());
  }

  private List<String> names(String tenant, String mount) {
    return names(tenant).stream().filter(name -> TransitPaths.mountOf(name).equals(mount)).map(TransitPaths::keyOf)
        .toList();
  }

  private List<String> names(String tenant) {
    return store.tenants().number(tenant).map(number -> List.copyOf(keys.list(number).names())).orElse(List.of());
  }

  public Result<Optional<Description>> read(Call call, String tenant, String name) throws Exception {
    return reader.read(call, _ -> store.tenants().number(tenant).flatMap(number -> describe(number, name)));
  }

  private Optional<Description> describe(int tenant, String name) {
    try (StoredTransitKeys.Slot slot = keys.find(tenant, name)) {
      return Optional.ofNullable(slot.key()).map(Description::of);
    }
  }

  /**
   * Creates a key; an existing one stays unchanged.
   *
   * @param autoRotatePeriod nanoseconds; 0 for none
   */
  public Result<Description> create(Call call, String tenant, String name, long autoRotatePeriod, boolean isDerived)
      throws Exception {
    TransitRules.requireValidPeriod(autoRotatePeriod);
    tenants.getOrCreate(call, tenant);
    return changeAndDescribe(call, tenant, name, key -> {
      TransitRules.require(key == null || key.isDerived() || !isDerived,
          "the key already exists and is not derived, so it ignores context: create a key with another name");
      return key == null
          ? new Change.Put(TransitKey.generate(Clocks.nanos(clock), autoRotatePeriod, isDerived), "create")
          : Change.NONE;
    });
  }

  public Result<Description> rotate(Call call, String tenant, String name) throws Exception {
    return changeAndDescribe(call, tenant, name, found -> {
      TransitKey key = require(found, "key not found");
      TransitRules.require(key.versionCount() < TransitRules.MAX_VERSIONS, TransitRules.VERSION_LIMIT);
      return new Change.Put(key.rotated(Clocks.nanos(clock)), "rotate to version " + (key.latestVersion() + 1));
    });
  }

  public Result<Description> configure(Call call, String tenant, String name, TransitRules.SettingsChange change)
      throws Exception {
    return changeAndDescribe(call, tenant, name, found -> {
      TransitKey key = require(found, "no existing key named " + TransitPaths.keyOf(name) + " could be found");
      TransitKey.Settings next = TransitRules.apply(change, key);
      return new Change.Put(key.with(next),
          "configure min_decryption_version=" + next.minDecryptionVersion() + " min_encryption_version="
              + next.minEncryptionVersion() + " deletion_allowed=" + next.deletionAllowed() + " auto_rotate_period="
              + Duration.ofNanos(next.autoRotatePeriod()).toSeconds() + "s");
    });
  }

  /** Removes the versions before {@code first}. */
  public Result<Description> trim(Call call, String tenant, String name, long first) throws Exception {
    return changeAndDescribe(call, tenant, name, found -> {
      TransitKey key = require(found, "invalid key name: there is no such key");
      return new Change.Put(key.trimmed(TransitRules.requireTrimmable(first, key)), "trim to version " + first);
    });
  }

  public LogPosition delete(Call call, String tenant, String name) throws Exception {
    String error = "error deleting policy " + TransitPaths.keyOf(name) + ": ";
    change(call, tenant, name, found -> {
      TransitRules.require(require(found, error + "could not delete key; not found").settings().deletionAllowed(),
          error + "deletion is not allowed for this key; first set deletion_allowed=true in its config");
      return new Change.Delete();
    });
    return store.state().position();
  }

  private Result<Description> changeAndDescribe(Call call, String tenant, String name, KeyWriter.Edit edit)
      throws Exception {
    int number = change(call, tenant, name, edit);
    return new Result<>(
        describe(number, name).orElseThrow(() -> Failure.badRequest("a concurrent request deleted the key")),
        store.state().position());
  }

  /** Returns the tenant's number. */
  private int change(Call call, String tenant, String name, KeyWriter.Edit edit) throws Exception {
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
    int number = tenants.requireNumber(tenant);
    writer.change(call, number, name, writer.asRequest(call, call.requestId(), number), edit);
    return number;
  }

  private static TransitKey require(@Nullable TransitKey key, String message) throws Failure {
    if (key == null) {
      throw Failure.badRequest(message);
    }
    return key;
  }
}
