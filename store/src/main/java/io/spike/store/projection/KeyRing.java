package io.spike.store.projection;

import io.spike.store.cluster.ClusterEvent;
import io.spike.store.crypto.CipherKeys;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.HoldersKey;
import io.spike.store.crypto.KeyWrapping;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Event;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.log.StoredEntry;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantDecider;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import java.time.Duration;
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
import org.jspecify.annotations.Nullable;

/**
 * Holds the root keys and the decrypted keys of all tenants, and updates them from log entries. A tenant-held key is
 * one that the tenant supplies, which wraps its keys in addition to the root key. One thread writes; any thread may
 * read. Closing wipes every key.
 */
public final class KeyRing extends KeyedProjection implements KeyWrapping, AutoCloseable {

  /** Longer than any read. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  private final LogStore log;
  private volatile RootKeys roots;
  private volatile @Nullable WrappedKey logKey;
  private volatile @Nullable WrappedKey sealTimeKey;
  /** Built from the next two maps, and rebuilt for each epoch. */
  private final Map<Integer, TenantKeys> keys = new ConcurrentHashMap<>();
  private final Map<Integer, SecretBytes> nameKeys = new ConcurrentHashMap<>();
  private final Map<Integer, NavigableMap<Integer, TenantKeys.EpochKeys>> epochKeys = new ConcurrentHashMap<>();
  private final Set<TenantEpoch> retired = ConcurrentHashMap.newKeySet();
  private final Map<Integer, CipherKeys> ciphers = new ConcurrentHashMap<>();

  /** Tenants that are sealed or erased, or whose tenant-held key is missing. Their new keys stay wrapped. */
  private final Set<Integer> closed = ConcurrentHashMap.newKeySet();

  /** Tenants with a tenant-held key, mapped to the sequence of the entry that introduced it. */
  private final Map<Integer, Long> held = new ConcurrentHashMap<>();
  private final HoldersKeys holders;

  private record TenantEpoch(int tenant, int epoch) {}

  /** Takes ownership of {@code roots} but not of {@code holders}; holds no other keys yet. */
  public KeyRing(LogStore log, RootKeys roots, HoldersKeys holders, SkippedEntries skipped) {
    super(skipped);
    this.log = log;
    this.roots = roots;
    this.holders = holders;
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
    return unwrapped(logKey, "log key");
  }

  /** The private key for what sealed nodes encrypted, PKCS#8; the caller closes it. */
  public SecretBytes sealTimeKey() throws DecryptionException {
    return unwrapped(sealTimeKey, "seal-time key");
  }

  private SecretBytes unwrapped(@Nullable WrappedKey wrapped, String name) throws DecryptionException {
    if (wrapped == null) {
      throw new DecryptionException("the log contains no " + name);
    }
    return roots.unwrap(wrapped);
  }

  /** The tenant's decrypted keys; empty for a tenant that is not known yet. */
  public Optional<TenantKeys> of(int tenant) {
    return Optional.ofNullable(keys.get(tenant));
  }

  /** The tenant's decrypted cipher keys; empty for a tenant that is not known yet. */
  public Optional<CipherKeys> cipherOf(int tenant) {
    return Optional.ofNullable(ciphers.get(tenant));
  }

  @Override
  void learn(LogState now) {
    for (Tenant tenant : now.tenants().values()) {
      if (tenant.isHeld()) {
        held.put(tenant.number(), tenant.lifecycle().holders().since());
      }
      if (tenant.isWithoutKeys()) {
        close(tenant.number());
      } else if (lacksHoldersKey(tenant.number())) {
        closed.add(tenant.number());
      }
    }
    log.keys((sequence, stored) -> {
      add(log.requireEntry(sequence), stored);
      return true;
    });
  }

  @Override
  void learn(StoredEntry next) throws DecryptionException {
    switch (next.entry().event()) {
      case TenantEvent.TenantCreated e -> {
        if (next.stored(PayloadType.KEYS).isEmpty() && of(e.number()).isEmpty() && !isClosed(e.number())) {
          throw new IllegalStateException(
              "the keys of tenant " + e.number() + " were rewrapped while the store was being unsealed");
        }
        addMovable(next);
      }
      case ClusterEvent.RootRotationStarted _ ->
        roots = roots.rotated(keys(next.header(), next.stored(PayloadType.KEYS).orElseThrow()));
      case ClusterEvent.RootRotationClosed _ -> roots = roots.closed();
      case TenantEvent.CipherKeyImported _,TenantEvent.CipherKeyRotated _,ClusterEvent.Initialized _,ClusterEvent.KeysRewrapped _,TenantEvent.TenantKeyRotated _ ->
        addMovable(next);
      case TenantEvent.TenantErased e -> close(e.tenant());
      case TenantEvent.TenantChanged e -> {
        Long sealed = e.changes().values().get(TenantSetting.SEALED);
        if (sealed != null && sealed == 1) {
          close(e.tenant());
        } else if (sealed != null) {
          reopen(e.tenant());
        }
      }
      case TenantEvent.TenantKeysMoved e -> {
        // The decrypted keys do not change, so the tenant's users are not affected.
        if (e.threshold() == 0) {
          held.remove(e.tenant());
          holders.forget(e.tenant());
        } else {
          held.put(e.tenant(), next.header().sequence());
          holders.moved(e.tenant(), next.header().sequence(), root().clusterId(), e.keyCheck());
        }
        addMovable(next);
      }
      case TenantEvent.TenantKeysErased _ -> addMovable(next);
      case TenantEvent.TenantKeyRetired e -> {
        addMovable(next);
        retire(e.tenant(), e.epoch());
      }
      default -> {
      }
    }
  }

  /** Whether a tenant's keys stay wrapped, so that none of its data can be decrypted. */
  boolean isClosed(int tenant) {
    return closed.contains(tenant);
  }

  /** Wipes a tenant's keys even while they are in use; requests that fail are authorized again. */
  private synchronized void close(int tenant) {
    closed.add(tenant);
    holders.forget(tenant);
    keys.remove(tenant);
    Optional.ofNullable(nameKeys.remove(tenant)).ifPresent(SecretBytes::close);
    Optional.ofNullable(epochKeys.remove(tenant))
        .ifPresent(epochs -> epochs.values().forEach(TenantKeys.EpochKeys::close));
    Optional.ofNullable(ciphers.remove(tenant)).ifPresent(CipherKeys::close);
  }

  /** Whether a tenant needs a tenant-held key that this node does not have. */
  private boolean lacksHoldersKey(int tenant) {
    return held.containsKey(tenant) && holdersKey(tenant).isEmpty();
  }

  /** The tenant-held key; still owned by this object. Empty if the tenant has none or this node lacks it. */
  public Optional<HoldersKey> holdersKey(int tenant) {
    return Optional.ofNullable(held.get(tenant)).flatMap(since -> holders.find(tenant, since));
  }

  /** Unwraps the keys of a tenant that is unsealed in the log, unless its tenant-held key is missing. */
  void reopen(int tenant) {
    if (lacksHoldersKey(tenant) || !closed.remove(tenant)) {
      return;
    }
    log.keys((sequence, stored) -> {
      Entry entry = log.requireEntry(sequence);
      try {
        for (WrappedKey key : keys(entry.header(), stored)) {
          if (key.tenant() == tenant && mayIntroduce(entry.event(), key)) {
            add(entry.header(), key);
          }
        }
      } catch (DecryptionException e) {
        skip(entry.header(), e);
      }
      return true;
    });
  }

  /** Adds an entry's keys, unless they have since been rewrapped into a later entry. */
  private void addMovable(StoredEntry entry) {
    entry.stored(PayloadType.KEYS).ifPresent(keys -> add(entry.entry(), keys));
  }

  /** Unwraps the tenant keys in an entry's stored keys payload, skipping those that fail. */
  public void add(Entry entry, byte[] storedKeys) {
    try {
      for (WrappedKey key : keys(entry.header(), storedKeys)) {
        if (mayIntroduce(entry.event(), key)) {
          add(entry.header(), key);
        }
      }
    } catch (DecryptionException e) {
      skip(entry.header(), e);
    }
  }

  /** Whether an entry may introduce this key: an entry for one tenant must not affect another. */
  public static boolean mayIntroduce(Event event, WrappedKey key) {
    return switch (event) {
      case TenantEvent.TenantCreated e -> key.tenant() == e.number() && TenantDecider.FIRST_KEYS.contains(key.type());
      case TenantEvent.CipherKeyImported e ->
        key.tenant() == e.tenant() && key.type() == WrappedKey.Type.IMPORTED_CIPHER;
      default -> true;
    };
  }

  private void add(Header header, WrappedKey key) {
    if (closed.contains(key.tenant()) || key.isHeld() && holdersKey(key.tenant()).isEmpty()) {
      return;
    }
    try {
      switch (key.type()) {
        case TENANT -> addTenantKey(key);
        case NAME -> addNameKey(key);
        case CIPHER -> {
          SecretBytes opened = symmetric(key);
          ofCipher(key).addOwn(key.keyEpoch(), opened);
        }
        case IMPORTED_CIPHER -> {
          SecretBytes opened = symmetric(key);
          ofCipher(key).addImported(opened);
        }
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
    return held.containsKey(tenant)
        ? holdersKey(tenant)
            .orElseThrow(() -> new SealedException("this node does not have the tenant-held key of tenant " + tenant))
            .wrap(root(), type, tenant, keyEpoch, key)
        : root().wrap(type, tenant, keyEpoch, key);
  }

  /** Unwraps a tenant's key; the caller closes it. */
  public SecretBytes open(WrappedKey key) throws DecryptionException {
    return symmetric(key);
  }

  private SecretBytes opened(WrappedKey key) throws DecryptionException {
    SecretBytes opened = roots.unwrap(key);
    if (!key.isHeld()) {
      return opened;
    }
    try (opened) {
      return holdersKey(key.tenant())
          .orElseThrow(() -> new DecryptionException("this node does not have the tenant-held key"))
          .unwrap(key, opened);
    }
  }

  private SecretBytes symmetric(WrappedKey key) throws DecryptionException {
    SecretBytes opened = opened(key);
    if (opened.length() != Crypto.KEY) {
      opened.close();
      throw new DecryptionException("it has " + opened.length() + " bytes instead of " + Crypto.KEY);
    }
    return opened;
  }

  private static List<WrappedKey> keys(Header header, byte[] storedKeys) throws DecryptionException {
    PayloadInfo info = header.payload(PayloadType.KEYS)
        .orElseThrow(
            () -> new DecryptionException("entry " + header.sequence() + " has no payload " + PayloadType.KEYS));
    return WrappedKey.decode(Payload.openClear(PayloadType.KEYS, info.commitment(), storedKeys));
  }

  private CipherKeys ofCipher(WrappedKey key) {
    return ciphers.computeIfAbsent(key.tenant(), _ -> new CipherKeys());
  }

  /**
   * A key that is already known was only rewrapped. It is still unwrapped here, to verify it before the old copy is
   * needed.
   */
  private void addTenantKey(WrappedKey key) throws DecryptionException {
    try (SecretBytes opened = symmetric(key)) {
      var ofTenant = epochKeys.computeIfAbsent(key.tenant(),
          _ -> new ConcurrentSkipListMap<>(Integer::compareUnsigned));
      if (!ofTenant.containsKey(key.keyEpoch())) {
        ofTenant.put(key.keyEpoch(), TenantKeys.EpochKeys.of(root().clusterId(), opened));
        publish(key.tenant());
      }
    }
  }

  /**
   * Forgets a tenant key that no longer encrypts anything. Delayed, since reads in progress may have just fetched its
   * ciphertext.
   */
  private void retire(int tenant, int epoch) {
    NavigableMap<Integer, TenantKeys.EpochKeys> ofTenant = epochKeys.get(tenant);
    if (ofTenant != null && retired.add(new TenantEpoch(tenant, epoch))) {
      CompletableFuture.delayedExecutor(GRACE.toSeconds(), TimeUnit.SECONDS).execute(() -> {
        TenantKeys.EpochKeys old = ofTenant.remove(epoch);
        if (old != null) {
          publish(tenant);
          old.close();
        }
      });
    }
  }

  /** The epoch of the oldest tenant key that is neither current nor retired; empty if there is none. */
  public OptionalInt retirable(int tenant) {
    TenantKeys known = keys.get(tenant);
    return known == null
        ? OptionalInt.empty()
        : epochKeys.getOrDefault(tenant, Collections.emptyNavigableMap()).headMap(known.epoch(), false).keySet()
            .stream()
            .mapToInt(Integer::intValue).filter(epoch -> !retired.contains(new TenantEpoch(tenant, epoch))).findFirst();
  }

  private void addNameKey(WrappedKey key) throws DecryptionException {
    SecretBytes opened = symmetric(key);
    if (nameKeys.putIfAbsent(key.tenant(), opened) == null) {
      publish(key.tenant());
    } else {
      opened.close();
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
      keys.put(tenant, new TenantKeys(tenant, name, epochs));
    }
  }

  @Override
  public void close() {
    nameKeys.values().forEach(SecretBytes::close);
    epochKeys.values().forEach(epochs -> epochs.values().forEach(TenantKeys.EpochKeys::close));
    ciphers.values().forEach(CipherKeys::close);
    roots.close();
  }
}
