package io.spike.nexus.transit;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.Tenants;
import io.spike.nexus.transit.KeyWriter.Change;
import io.spike.store.EventStore;
import io.spike.store.StoredTransitKeys;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Refusal;
import io.spike.store.transit.TransitAction;
import io.spike.store.transit.TransitKey;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Opens transit keys for one request each, and rotates them when they are due. Keys are read like secrets, so every
 * node uses all acknowledged rotations and settings, and no node keeps a key between requests. Thread-safe.
 */
public final class TransitCipher {

  private final EventStore store;
  private final StoredTransitKeys keys;
  private final Tenants tenants;
  private final LogReader reader;
  private final KeyWriter writer;
  private final InstantSource clock;
  private final long meanEncryptions;
  private final Caller self;

  /**
   * @param meanEncryptions the mean number of encryptions per key version
   * @param self this node's SPIFFE ID
   */
  public TransitCipher(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, InstantSource clock,
      long meanEncryptions, String self) {
    this.store = store;
    this.keys = StoredTransitKeys.of(store);
    this.tenants = tenants;
    this.reader = reader;
    this.writer = new KeyWriter(store, writer);
    this.clock = clock;
    this.meanEncryptions = meanEncryptions;
    this.self = new Caller(self, "rotation of a transit key", "");
  }

  /** The caller closes the result. */
  public Result<OpenKey> open(Call call, String tenant, String name) throws Exception {
    Result<Optional<StoredTransitKeys.Slot>> found = reader.read(call,
        _ -> store.tenants().number(tenant).map(number -> keys.find(number, name)));
    TransitKey key = found.value().map(StoredTransitKeys.Slot::key)
        .orElseThrow(() -> Failure.badRequest("encryption key not found"));
    long sequence = found.value().orElseThrow().sequence();
    return new Result<>(new OpenKey(key, call.audit(), version -> {
      countEncryption(call, tenant, name, version);
      reader.backupBarrier().beforeUse(sequence, call.deadline());
    }), found.position());
  }

  /**
   * Like {@link #open}, but first rotates a key whose {@code auto_rotate_period} has passed. A key that encrypts nothing
   * therefore does not collect versions.
   */
  public Result<OpenKey> openForEncryption(Call call, String tenant, String name) throws Exception {
    Result<OpenKey> opened = open(call, tenant, name);
    TransitKey key = opened.value().key();
    if (!isDue(key)) {
      return opened;
    }
    if (key.versionCount() >= TransitRules.MAX_VERSIONS) {
      opened.value().setWarning("the key is due for rotation, but " + TransitRules.VERSION_LIMIT);
      return opened;
    }
    opened.value().close();
    String obstacle = "the cluster is frozen for a planned move";
    try {
      boolean isRotated = changeUnlessFrozen(call, tenant, name, current -> current != null && isDue(current)
          ? new Change.Put(current.rotated(Clocks.nanos(clock)),
              "rotate to version " + (current.latestVersion() + 1) + " after auto_rotate_period")
          : Change.NONE);
      if (isRotated) {
        return open(call, tenant, name);
      }
    } catch (Failure e) {
      if (e.code() != ErrorCode.TENANT_LIMIT_REACHED && e.reason() != Reason.DISK_FULL) {
        throw e;
      }
      obstacle = String.valueOf(e.message());
    }
    Result<OpenKey> overdue = open(call, tenant, name);
    overdue.value().setWarning("the key is due for rotation, but " + obstacle);
    return overdue;
  }

  private boolean isDue(TransitKey key) {
    long period = key.settings().autoRotatePeriod();
    return period != 0 && Clocks.nanos(clock) - key.created(key.latestVersion()) >= period;
  }

  /**
  * Creates a missing key if the caller may also manage it, as Vault does for a caller with {@code create}.
  *
  * @param shouldDerive called only for a new key; throws to reject the request
  */
  public void createIfAllowed(Call call, String tenant, String name, Callable<Boolean> shouldDerive) throws Exception {
    reader.catchUp(call.deadline());
    String path = TransitAction.MANAGE.fullPath(tenant, name);
    if (exists(tenant, name) || !call.permissions().allows(Operation.TRANSIT_KEY_CHANGE, path, store.state())) {
      return;
    }
    boolean isDerived = shouldDerive.call();
    int number = tenants.getOrCreate(call, tenant);
    writer.change(call, number, name, writer.asSideEffect(call, view -> {
      Caller caller = call.permissions().authorize(view);
      String rule = call.permissions().allowingRule(Operation.TRANSIT_KEY_CHANGE, path, view)
          .orElseThrow(() -> call.permissions().denial("the permission to create the key was revoked"));
      return new LogWriter.Authorized(number,
          new Caller(caller.spiffeId(), rule, caller.address(), caller.presenter(), caller.login()));
    }), key -> key == null
        ? new Change.Put(TransitKey.generate(Clocks.nanos(clock), 0, isDerived), "create on first use")
        : Change.NONE);
  }

  private boolean exists(String tenant, String name) {
    return store.tenants().number(tenant).filter(number -> {
      try (StoredTransitKeys.Slot slot = keys.find(number, name)) {
        return slot.key() != null;
      }
    }).isPresent();
  }

  /**
   * Exhausts the version with a probability of one in {@code meanEncryptions}. That needs no counter, which nodes would
   * have to share and which a restart, restore or move would set back. The limit on versions does not apply.
   */
  private void countEncryption(Call call, String tenant, String name, int version) throws Exception {
    if (ThreadLocalRandom.current().nextLong(meanEncryptions) == 0) {
      changeUnlessFrozen(call, tenant, name, key -> key != null && key.hasVersion(version)
          ? new Change.Put(key.withExhausted(version, Clocks.nanos(clock)),
              "retire version " + version + " before the nonce limit")
          : Change.NONE);
    }
  }

  /** Writes in this node's name. Returns false if the cluster is frozen, which must not fail an encryption. */
  private boolean changeUnlessFrozen(Call call, String tenant, String name, KeyWriter.Edit edit) throws Exception {
    if (store.state().isFrozen()) {
      return false;
    }
    int number = tenants.requireNumber(tenant);
    try {
      writer.change(call, number, name, writer.asSideEffect(call, _ -> new LogWriter.Authorized(number, self)), edit);
      return true;
    } catch (RefusedException e) {
      if (e.refusal() instanceof Refusal.ClusterFrozen) {
        return false;
      }
      throw e;
    }
  }
}
