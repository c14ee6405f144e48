package io.spike.store.projection;

import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.CipherKeys;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantHeldKey;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.TokenKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDecider;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the root keys and the decrypted keys of all tenants, and updates them from log entries. A tenant-held key is
 * one that the tenant supplies, which wraps its keys in addition to the root key. One thread writes; any thread may
 * read. Closing wipes every key.
 *
 * <p>A tenant's keys are unwrapped on first use, or before an entry changes them. No row is read under this object's
 * lock, because the store is locked while it closes this object.
 */
public final class KeyRing extends SynchronousProjection implements KeyWrapping, AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(KeyRing.class);
  private static final int SYSTEM = 0;
  /** Longer than any read. */
  private static final Duration RETIREMENT_DELAY = Duration.ofMinutes(1);

  private final LogStore log;
  private volatile RootKeys roots;
  private volatile @Nullable WrappedKey logKey;
  private volatile @Nullable WrappedKey sealTimeKey;
  private final TokenKeys tokenKeys = new TokenKeys();
  /** Built from the next two maps, and rebuilt for each epoch. */
  private final Map<Integer, TenantKeys> keys = new ConcurrentHashMap<>();
  private final Map<Integer, SecretBytes> nameKeys = new ConcurrentHashMap<>();
  private final Map<Integer, NavigableMap<Integer, TenantKeys.EpochKeys>> epochKeys = new ConcurrentHashMap<>();
  private final Set<TenantEpoch> retired = ConcurrentHashMap.newKeySet();
  private final Map<Integer, CipherKeys> ciphers = new ConcurrentHashMap<>();

  /** Tenants that are sealed or erased, or whose tenant-held key is missing. Their new keys stay wrapped. */
  private final Set<Integer> unavailableTenants = ConcurrentHashMap.newKeySet();

  /** Tenants with a tenant-held key, mapped to the sequence of the entry that introduced it. */
  private final Map<Integer, Long> heldKeySequences = new ConcurrentHashMap<>();
  private final TenantHeldKeys tenantHeldKeys;

  /** The keys of tenants that have not been used yet, in row order. Removed once all of a tenant's are unwrapped. */
  private final Map<Integer, List<DeferredKey>> deferredKeys = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private record TenantEpoch(int tenant, int epoch) {}

  private record DeferredKey(Header header, WrappedKey key) {}

  /** Takes ownership of {@code roots} but not of {@code tenantHeldKeys}; holds no other keys yet. */
  public KeyRing(LogStore log, RootKeys roots, TenantHeldKeys tenantHeldKeys, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.roots = roots;
    this.tenantHeldKeys = tenantHeldKeys;
  }

  @Override
  public String name() {
    return "keys";
  }

  /** The root keys; still owned by this object. */
  public RootKeys roots() {
    return roots;
  }

  /** The current root key; still owned by this object. */
  public RootKey root() {
    return roots.current();
  }

  /** The log's private key, PKCS#8, for the caller to close. */
  public SecretBytes logKey() throws DecryptionException {
    return unwrapRequired(logKey, "log key");
  }

  /** The private key for what sealed nodes encrypted, PKCS#8; the caller closes it. */
  public SecretBytes sealTimeKey() throws DecryptionException {
    return unwrapRequired(sealTimeKey, "seal-time key");
  }

  private SecretBytes unwrapRequired(@Nullable WrappedKey wrapped, String name) throws DecryptionException {
    if (wrapped == null) {
      throw new DecryptionException("the log contains no " + name);
    }
    return roots.unwrap(wrapped);
  }

  /** The tenant's decrypted keys; empty for a tenant that is not known yet. */
  public Optional<TenantKeys> of(int tenant) {
    unwrapDeferred(tenant);
    return Optional.ofNullable(keys.get(tenant));
  }

  /** The tenant's decrypted cipher keys; empty for a tenant that is not known yet. */
  public Optional<CipherKeys> cipherKeysOf(int tenant) {
    unwrapDeferred(tenant);
    return Optional.ofNullable(ciphers.get(tenant));
  }

  /** The number of tenants whose keys have not been needed yet. */
  public int deferredTenantCount() {
    return deferredKeys.size();
  }

  @Override
  void updateFrom(LogState now) {
    for (Tenant tenant : now.tenants().values()) {
      if (tenant.hasTenantHeldKey()) {
        heldKeySequences.put(tenant.number(), tenant.lifecycle().heldKeyShares().switchSequence());
      }
      if (tenant.isSealedOrErased()) {
        wipeTenant(tenant.number());
      } else if (isTenantHeldKeyMissing(tenant.number())) {
        unavailableTenants.add(tenant.number());
      }
    }
    log.scanWrappedKeys((sequence, stored) -> {
      forEachKey(log.requireEntry(sequence), stored, this::addOrDefer);
      return true;
    });
  }

  private void addOrDefer(Header header, WrappedKey key) {
    boolean isTenantKey = switch (key.type()) {
      case TENANT, NAME, CIPHER, IMPORTED_CIPHER -> key.tenant() != SYSTEM;
      case LOG, SEAL_TIME, SHARE_SET, ROOT, TOKEN -> false;
    };
    // A tenant-held key may be gone by the time of the first use.
    if (isTenantKey && !isUnavailable(key.tenant()) && !key.needsTenantHeldKey()) {
      deferredKeys.computeIfAbsent(key.tenant(), _ -> new ArrayList<>(TenantDecider.FIRST_KEYS.size()))
          .add(new DeferredKey(header, key));
    } else {
      add(header, key);
    }
  }

  private void unwrapDeferred(int tenant) {
    if (deferredKeys.containsKey(tenant)) {
      synchronized (this) {
        requireOpen();
        try {
          deferredKeys.getOrDefault(tenant, List.of()).forEach(each -> unwrapAndAdd(each.header, each.key));
        } catch (IllegalStateException e) {
          // There is no locked memory left for them.
          LOG.error("cannot load the keys of tenant {}: {}", tenant, e.getMessage());
          throw new SealedException("cannot load the keys of tenant " + tenant);
        }
        deferredKeys.remove(tenant);
      }
    }
  }

  /** Throws {@link SealedException} once the keys are wiped. */
  void requireOpen() {
    if (closed) {
      throw new SealedException("the store was sealed or replaced during the request");
    }
  }

  private void closeRootRotation() {
    deferredKeys.forEach((tenant, deferred) -> {
      if (deferred.stream().anyMatch(each -> each.key.rootEpoch() != root().epoch())) {
        unwrapDeferred(tenant);
      }
    });
    roots = roots.afterRotationClose();
  }

  @Override
  void updateFrom(StoredEntry next) throws DecryptionException {
    switch (next.entry().event()) {
      case TenantEvent.TenantCreated e -> {
        if (next.storedPayload(PayloadType.KEYS).isEmpty() && of(e.number()).isEmpty() && !isUnavailable(e.number())) {
          throw new IllegalStateException(
              "the keys of tenant " + e.number() + " were rewrapped while the store was being unsealed");
        }
        addKeysIfPresent(next);
      }
      case ClusterEvent.RootRotationStarted _ -> {
        roots = roots.afterRotationStart(keys(next.header(), next.storedPayload(PayloadType.KEYS).orElseThrow()));
        addKeysIfPresent(next);
      }
      case ClusterEvent.RootRotationClosed _ -> closeRootRotation();
      case TenantEvent.CipherKeyImported _,TenantEvent.CipherKeyRotated _,ClusterEvent.Initialized _,ClusterEvent.KeysRewrapped _,TenantEvent.TenantKeyRotated _ ->
        addKeysIfPresent(next);
      case TenantEvent.TenantErased e -> wipeTenant(e.tenant());
      case TenantEvent.TenantChanged e -> {
        Long sealed = e.changes().values().get(TenantSetting.SEALED);
        if (sealed != null && sealed == 1) {
          wipeTenant(e.tenant());
        } else if (sealed != null) {
          reloadTenant(e.tenant());
        }
      }
      case TenantEvent.TenantKeysMoved e -> {
        // The decrypted keys do not change, so the tenant's users are not affected.
        if (e.threshold() == 0) {
          heldKeySequences.remove(e.tenant());
          tenantHeldKeys.wipe(e.tenant());
        } else {
          heldKeySequences.put(e.tenant(), next.header().sequence());
          tenantHeldKeys.adoptStaged(e.tenant(), next.header().sequence(), root().clusterId(), e.keyCheck());
        }
        addKeysIfPresent(next);
      }
      case TenantEvent.TenantKeysErased _ -> addKeysIfPresent(next);
      case TenantEvent.TenantKeyRetired e -> {
        addKeysIfPresent(next);
        retire(e.tenant(), e.epoch());
      }
      default -> {
      }
    }
  }

  /** Whether a tenant's keys stay wrapped, so that none of its data can be decrypted. */
  boolean isUnavailable(int tenant) {
    return unavailableTenants.contains(tenant);
  }

  /** Wipes a tenant's keys even while they are in use; requests that fail are authorized again. */
  private synchronized void wipeTenant(int tenant) {
    unavailableTenants.add(tenant);
    tenantHeldKeys.wipe(tenant);
    deferredKeys.remove(tenant);
    keys.remove(tenant);
    Optional.ofNullable(nameKeys.remove(tenant)).ifPresent(SecretBytes::close);
    Optional.ofNullable(epochKeys.remove(tenant))
        .ifPresent(epochs -> epochs.values().forEach(TenantKeys.EpochKeys::close));
    Optional.ofNullable(ciphers.remove(tenant)).ifPresent(CipherKeys::close);
  }

  /** Whether a tenant needs a tenant-held key that this node does not have. */
  private boolean isTenantHeldKeyMissing(int tenant) {
    return heldKeySequences.containsKey(tenant) && tenantHeldKey(tenant).isEmpty();
  }

  /** The tenant-held key; still owned by this object. Empty if the tenant has none or this node lacks it. */
  public Optional<TenantHeldKey> tenantHeldKey(int tenant) {
    return Optional.ofNullable(heldKeySequences.get(tenant)).flatMap(since -> tenantHeldKeys.find(tenant, since));
  }

  /** Unwraps the keys of a tenant that is unsealed in the log, unless its tenant-held key is missing. */
  void reloadTenant(int tenant) {
    if (isTenantHeldKeyMissing(tenant) || !unavailableTenants.remove(tenant)) {
      return;
    }
    log.scanWrappedKeys((sequence, stored) -> {
      forEachKey(log.requireEntry(sequence), stored, (header, key) -> {
        if (key.tenant() == tenant) {
          add(header, key);
        }
      });
      return true;
    });
  }

  /** Adds an entry's keys, unless they have since been rewrapped into a later entry. */
  private void addKeysIfPresent(StoredEntry entry) {
    entry.storedPayload(PayloadType.KEYS).ifPresent(keys -> add(entry.entry(), keys));
  }

  /** Unwraps the tenant keys in an entry's stored keys payload, skipping those that fail. */
  public void add(Entry entry, byte[] storedKeys) {
    forEachKey(entry, storedKeys, this::add);
  }

  private void forEachKey(Entry entry, byte[] storedKeys, BiConsumer<Header, WrappedKey> action) {
    try {
      for (WrappedKey key : keys(entry.header(), storedKeys)) {
        if (canIntroduce(entry.event(), key)) {
          action.accept(entry.header(), key);
        }
      }
    } catch (DecryptionException e) {
      skip(entry.header(), e);
    }
  }

  /** Whether an entry may introduce this key: an entry for one tenant must not affect another. */
  public static boolean canIntroduce(Event event, WrappedKey key) {
    return switch (event) {
      case TenantEvent.TenantCreated e -> key.tenant() == e.number() && TenantDecider.FIRST_KEYS.contains(key.type());
      case TenantEvent.CipherKeyImported e ->
        key.tenant() == e.tenant() && key.type() == WrappedKey.Type.IMPORTED_CIPHER;
      default -> true;
    };
  }

  private void add(Header header, WrappedKey key) {
    unwrapDeferred(key.tenant());
    unwrapAndAdd(header, key);
  }

  private void unwrapAndAdd(Header header, WrappedKey key) {
    if (unavailableTenants.contains(key.tenant())
        || key.needsTenantHeldKey() && tenantHeldKey(key.tenant()).isEmpty()) {
      return;
    }
    try {
      switch (key.type()) {
        case TENANT -> addTenantKey(key);
        case NAME -> addNameKey(key);
        case CIPHER -> {
          SecretBytes plainKey = unwrapSymmetric(key);
          cipherKeysFor(key).addOwn(key.keyEpoch(), plainKey);
        }
        case IMPORTED_CIPHER -> {
          SecretBytes plainKey = unwrapSymmetric(key);
          cipherKeysFor(key).addImported(plainKey);
        }
        case TOKEN -> addTokenKey(key);
        case LOG -> logKey = key;
        case SEAL_TIME -> sealTimeKey = key;
        case SHARE_SET, ROOT -> {
        }
      }
    } catch (DecryptionException e) {
      skip(header, new DecryptionException("the " + key.type() + " key of epoch "
          + Integer.toUnsignedString(key.keyEpoch()) + " of tenant " + Integer.toUnsignedString(key.tenant()) + ": "
          + e.getMessage()));
    }
  }

  /**
   * Wraps a key in the same way as its tenant's other keys.
   *
   * @throws SealedException if that needs a tenant-held key that this node lacks
   */
  @Override
  public WrappedKey wrap(WrappedKey.Type type, int tenant, int keyEpoch, SecretBytes key) {
    return heldKeySequences.containsKey(tenant)
        ? tenantHeldKey(tenant)
            .orElseThrow(() -> new SealedException("this node does not have the tenant-held key of tenant " + tenant))
            .wrap(root(), type, tenant, keyEpoch, key)
        : root().wrap(type, tenant, keyEpoch, key);
  }

  /** Unwraps a tenant's key; the caller closes it. */
  public SecretBytes unwrap(WrappedKey key) throws DecryptionException {
    return unwrapSymmetric(key);
  }

  private SecretBytes unwrapAllLayers(WrappedKey key) throws DecryptionException {
    SecretBytes plainKey = roots.unwrap(key);
    if (!key.needsTenantHeldKey()) {
      return plainKey;
    }
    try (plainKey) {
      return tenantHeldKey(key.tenant())
          .orElseThrow(() -> new DecryptionException("this node does not have the tenant-held key"))
          .unwrap(key, plainKey);
    }
  }

  private SecretBytes unwrapSymmetric(WrappedKey key) throws DecryptionException {
    SecretBytes plainKey = unwrapAllLayers(key);
    if (plainKey.length() != Crypto.KEY_BYTES) {
      plainKey.close();
      throw new DecryptionException("it has " + plainKey.length() + " bytes instead of " + Crypto.KEY_BYTES);
    }
    return plainKey;
  }

  private static List<WrappedKey> keys(Header header, byte[] storedKeys) throws DecryptionException {
    PayloadInfo info = header.payload(PayloadType.KEYS)
        .orElseThrow(
            () -> new DecryptionException("entry " + header.sequence() + " has no payload " + PayloadType.KEYS));
    return WrappedKey.decode(Payload.readUnencrypted(PayloadType.KEYS, info.commitment(), storedKeys));
  }

  private CipherKeys cipherKeysFor(WrappedKey key) {
    return ciphers.computeIfAbsent(key.tenant(), _ -> new CipherKeys());
  }

  /**
   * A key that is already known was only rewrapped. It is still unwrapped here, to verify it before the old copy is
   * needed.
   */
  private void addTenantKey(WrappedKey key) throws DecryptionException {
    try (SecretBytes plainKey = unwrapSymmetric(key)) {
      var ofTenant = epochKeys.computeIfAbsent(key.tenant(),
          _ -> new ConcurrentSkipListMap<>(Integer::compareUnsigned));
      if (!ofTenant.containsKey(key.keyEpoch())) {
        ofTenant.put(key.keyEpoch(), TenantKeys.EpochKeys.of(root().clusterId(), plainKey));
        publish(key.tenant());
      }
    }
  }

  /**
   * Forgets a tenant key that no longer encrypts anything. Delayed, since reads in progress may have just fetched its
   * ciphertext.
   */
  private void retire(int tenant, int epoch) {
    unwrapDeferred(tenant);
    NavigableMap<Integer, TenantKeys.EpochKeys> ofTenant = epochKeys.get(tenant);
    if (ofTenant != null && retired.add(new TenantEpoch(tenant, epoch))) {
      CompletableFuture.delayedExecutor(RETIREMENT_DELAY.toSeconds(), TimeUnit.SECONDS).execute(() -> {
        TenantKeys.EpochKeys old = ofTenant.remove(epoch);
        if (old != null) {
          publish(tenant);
          old.close();
        }
      });
    }
  }

  /** The epoch of the oldest tenant key that is neither current nor retired; empty if there is none. */
  public OptionalInt oldestUnusedEpoch(int tenant) {
    List<DeferredKey> deferred = deferredKeys.get(tenant);
    if (deferred != null && deferred.stream().filter(each -> each.key.type() == WrappedKey.Type.TENANT).count() <= 1) {
      // The leader checks every tenant, which must not unwrap all their keys.
      return OptionalInt.empty();
    }
    TenantKeys known = of(tenant).orElse(null);
    return known == null
        ? OptionalInt.empty()
        : epochKeys.getOrDefault(tenant, Collections.emptyNavigableMap()).headMap(known.epoch(), false).keySet()
            .stream()
            .mapToInt(Integer::intValue).filter(epoch -> !retired.contains(new TenantEpoch(tenant, epoch))).findFirst();
  }

  private void addTokenKey(WrappedKey key) throws DecryptionException {
    try {
      tokenKeys.add(key.keyEpoch(), unwrapSymmetric(key));
    } catch (DecryptionException e) {
      // The previous key is compromised, so it must not stay in use.
      tokenKeys.add(key.keyEpoch(), Crypto.randomKey());
      throw e;
    }
  }

  /** The root epoch that introduced the newest token key; 0 if there is none. */
  public int tokenKeyVersion() {
    return tokenKeys.version();
  }

  private void addNameKey(WrappedKey key) throws DecryptionException {
    SecretBytes plainKey = unwrapSymmetric(key);
    if (nameKeys.putIfAbsent(key.tenant(), plainKey) == null) {
      publish(key.tenant());
    } else {
      plainKey.close();
    }
  }

  /**
   * After a rewrap, rows of wrapped keys arrive in any order. Synchronized so that the thread that forgets a retired
   * key cannot overwrite the apply thread's newer key set.
   */
  private synchronized void publish(int tenant) {
    SecretBytes name = nameKeys.get(tenant);
    NavigableMap<Integer, TenantKeys.EpochKeys> epochs = epochKeys.get(tenant);
    if (name != null && epochs != null) {
      keys.put(tenant, new TenantKeys(tenant, name, epochs, tokenKeys));
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    nameKeys.values().forEach(SecretBytes::close);
    epochKeys.values().forEach(epochs -> epochs.values().forEach(TenantKeys.EpochKeys::close));
    ciphers.values().forEach(CipherKeys::close);
    tokenKeys.close();
    roots.close();
  }
}
