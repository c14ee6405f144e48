package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredSecretId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads issuers as they were and are, with their accounts and secret IDs, for incidents. Authorizes nothing. Thread-safe. */
public final class IssuerHistory {

  private final EventStore store;
  private final IssuerRegistry registry;
  private final AccountDirectory accounts;
  private final SecretIdTable secretIds;
  private final Map<Long, Long> providerChanges = new ConcurrentHashMap<>();

  /** The SPIFFE IDs that one version of a role could yield. */
  public record RoleIds(IssuerHistory history, long entry, long role) {
    public boolean contains(String id) {
      TrustedIssuer issuer = history.registry.loadFromEntry(entry);
      return issuer.findRole(each -> each.id() == role)
          .filter(binding -> binding.shape(issuer.definition().boundClaims()).contains(id)).isPresent();
    }
  }

  /**
   * A secret ID of a role of the issuer.
   *
   * @param validUntil no earlier than its end, in nanoseconds since 1970
   */
  public record FoundSecretId(Issuer issuer, IssuerRole role, StoredSecretId.Details details, long validUntil) {}

  public IssuerHistory(EventStore store, LogWriter writer, IssuerRegistry registry, InstantSource clock) {
    this.store = store;
    this.registry = registry;
    this.accounts = new AccountDirectory(store, writer, registry);
    this.secretIds = new SecretIdTable(store, writer, registry, clock);
  }

  /** As an entry left it, which is then its version; empty for 0 and for a deletion. It contains the client secret. */
  public Optional<Issuer> at(long entry) {
    return entry != 0 && store.log().requireEntry(entry).header().kind() == EntryKind.ISSUER_WRITTEN
        ? Optional.of(registry.loadFromEntry(entry).definition())
        : Optional.empty();
  }

  public Optional<Issuer> previous(Issuer version) {
    return at(store.log().requireEntry(version.version()).header().previousSequence());
  }

  /** Empty also if its tenant has no keys. */
  public Optional<Issuer> current(String tenant, String name) {
    return registry.findReadable(tenant, name, GroupDirectory.LATEST).map(TrustedIssuer::definition);
  }

  /** The current definition, or the last one of an issuer that is deleted. */
  public Optional<Issuer> latest(String tenant, String name) {
    return registry.readableTenant(tenant).map(number -> store.issuers().head(number, name).lastSequence())
        .filter(entry -> entry != 0)
        .flatMap(entry -> at(entry).or(() -> at(store.log().requireEntry(entry).header().previousSequence())));
  }

  /** The definition as of the entry at {@code upTo}; empty if its provider, keys and client have not changed since. */
  public Optional<Issuer> beforeProviderChange(String tenant, String name, long upTo) {
    return registry.readableTenant(tenant)
        .filter(number -> lastProviderChange(store.issuers().head(number, name).lastSequence()) > upTo)
        .flatMap(number -> at(store.issuers().definitionSequence(number, name, upTo)));
  }

  /** Cached, because each block is a version, and every incident would otherwise read all later ones. */
  private long lastProviderChange(long head) {
    Issuer current = at(head).orElse(null);
    long entry = head;
    while (current != null && !providerChanges.containsKey(entry)) {
      long previous = store.log().requireEntry(entry).header().previousSequence();
      if (previous == 0 || store.log().requireEntry(previous).header().kind() != EntryKind.ISSUER_WRITTEN
          || !LiftedBlocks.hasSameReach(current, StoredIssuer.read(store, previous).definition())) {
        break;
      }
      entry = previous;
    }
    long change = providerChanges.getOrDefault(entry, entry);
    providerChanges.put(head, change);
    return change;
  }

  public LiftedBlocks liftedBlocks() {
    return new LiftedBlocks(store, registry);
  }

  public ProviderBlocks blocks() {
    return new ProviderBlocks(store, registry);
  }

  public List<Issuer> list(int tenant) {
    return registry.list(tenant);
  }

  /** The issuer's entries after this version, oldest first. */
  public List<Long> laterEntries(Issuer version) {
    Header written = store.log().requireEntry(version.version()).header();
    List<Long> entries = new ArrayList<>();
    long at = store.issuers().head(written.tenant(), version.name()).lastSequence();
    for (; at > written.sequence(); at = store.log().requireEntry(at).header().previousSequence()) {
      entries.add(at);
    }
    return entries.reversed();
  }

  /** The other subjects of the accounts that have used this one. */
  public List<String> otherSubjects(Issuer issuer, String subject) {
    return accounts.otherSubjects(issuer, subject);
  }

  /** Whether the issuer names people by an address or a user name. */
  public static boolean hasPersonalSubjects(Issuer issuer) {
    return AccountDirectory.hasAccounts(issuer);
  }

  /** How a block of this subject could be evaded; empty if it cannot. */
  public Optional<String> blockWarning(Issuer issuer, String subject) {
    return accounts.warningAbout(issuer, List.of(subject));
  }

  /** The accessors of a role's valid secret IDs that match, or whose text was registered before as one that matches. */
  public List<String> validAccessors(Issuer issuer, long role, Predicate<StoredSecretId.Details> test) {
    Map<Integer, Set<String>> matching = new HashMap<>();
    return appRoles(issuer).filter(each -> each.role().id() == role)
        .flatMap(appRole -> secretIds.all(appRole).filter(valid -> test.test(valid.details()) || matching
            .computeIfAbsent(StoredSecretId.bucketOf(valid.hash()), bucket -> matchingHashes(appRole, bucket, test))
            .contains(HexFormat.of().formatHex(valid.hash()))))
        .map(valid -> valid.details().accessor()).toList();
  }

  private Set<String> matchingHashes(AppRole role, int bucket, Predicate<StoredSecretId.Details> test) {
    return readableEntries(role, bucket).stream().flatMap(entry -> secretIdsIn(entry).stream())
        .filter(each -> test.test(each.details())).map(each -> HexFormat.of().formatHex(each.hash()))
        .collect(Collectors.toSet());
  }

  /** Newest first. */
  private List<Header> readableEntries(AppRole role, int bucket) {
    return store.metadata().recentEntries(role.tenant(), RecordKind.SECRET_IDS.name(role.bucketKey(bucket)))
        .takeWhile(header -> store.log().hasPayload(header.sequence(), PayloadType.VALUE)).toList();
  }

  private List<StoredSecretId> secretIdsIn(Header entry) {
    return RecordKind.SECRET_IDS.decode(store.metadata().readContent(entry.sequence()));
  }

  /** Tests texts against the secret IDs of these tenants' roles, also earlier ones that the log still has. Not thread-safe. */
  public Function<String, Optional<FoundSecretId>> secretIdFinder(List<Integer> tenants) {
    List<AppRole> roles = tenants.stream().flatMap(tenant -> list(tenant).stream()).flatMap(this::appRoles).toList();
    Map<List<Object>, Map<String, FoundSecretId>> buckets = new HashMap<>();
    return text -> roles.stream().flatMap(role -> {
      byte[] hash = role.hash(text);
      int bucket = StoredSecretId.bucketOf(hash);
      return Stream.ofNullable(buckets
          .computeIfAbsent(List.of(role.tenant(), role.bucketKey(bucket)), _ -> allInBucket(role, bucket))
          .get(HexFormat.of().formatHex(hash)));
    }).findFirst();
  }

  /** By their hashes. */
  private Map<String, FoundSecretId> allInBucket(AppRole role, int bucket) {
    Map<String, FoundSecretId> found = new HashMap<>();
    long replacedAt = Long.MAX_VALUE;
    for (Header entry : readableEntries(role, bucket)) {
      for (StoredSecretId each : secretIdsIn(entry)) {
        Instant expiresAt = each.details().expiresAt();
        found.putIfAbsent(HexFormat.of().formatHex(each.hash()),
            new FoundSecretId(role.issuer().definition(), role.role(),
                each.details(), Math.min(replacedAt, expiresAt == null ? Long.MAX_VALUE : Clocks.nanos(expiresAt))));
      }
      replacedAt = entry.logTime();
    }
    return found;
  }

  private Stream<AppRole> appRoles(Issuer issuer) {
    TrustedIssuer trusted = registry.loadFromEntry(issuer.version());
    int tenant = store.log().requireEntry(issuer.version()).header().tenant();
    return issuer.roles().stream().filter(_ -> issuer.isAppRole())
        .map(role -> new AppRole(tenant, trusted, trusted.findRole(role::equals).orElseThrow()));
  }
}
