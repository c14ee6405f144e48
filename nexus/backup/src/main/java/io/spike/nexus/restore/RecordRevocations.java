package io.spike.nexus.restore;

import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.secret.TransitPaths;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.GroupMembership;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.ShardHolder;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.StoredSecretId;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.metadata.TokenExpiry;
import io.spike.store.restore.Rollback;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares one metadata record of a tenant that both stores can decrypt. Use once. */
final class RecordRevocations {

  private final Rollback rollback;
  private final Timeline timeline;
  private final long nowNanos;
  private final int tenant;
  private final Header last;
  private final RecordKind<?> recordKind;
  private final String key;
  private final List<Revocation> found = new ArrayList<>();

  RecordRevocations(Rollback rollback, Timeline timeline, Instant now) {
    this.rollback = rollback;
    this.timeline = timeline;
    this.nowNanos = ChronoUnit.NANOS.between(Instant.EPOCH, now);
    this.tenant = timeline.tenant();
    this.last = timeline.included().getLast();
    String name = Rollback.nameAt(rollback.latest(), last.sequence());
    this.recordKind = RecordKind.of(name).orElseThrow();
    this.key = recordKind.keyOf(name).orElseThrow();
  }

  List<Revocation> find() {
    switch (recordKind) {
      case RecordKind.Token _ -> compareToken();
      case RecordKind.IdCutoff kind -> repeatCutoff(kind);
      case RecordKind.LoginCutoff kind -> repeatCutoff(kind);
      case RecordKind.JwtCutoff kind ->
        add(last, label("earlier JWTs of " + key) + "refused", kind, EntryLifetime.PERMANENT,
            _ -> contentAt(kind, last));
      case RecordKind.LoginRoles _ -> compareRoles();
      case RecordKind.Groups _ -> compareGroups();
      case RecordKind.SecretIds _ -> compareSecretIds();
      case RecordKind.SecretMetadata _ -> compareAttributes();
      case RecordKind.Mounts _ -> compareMounts();
      case RecordKind.ShardHolders _ -> compareHolders();
      case RecordKind.IdBlocks _ -> compareIdBlocks();
      case RecordKind.Incident _ -> found.add(Revocation.manual(timeline.included().getFirst(), label("incident " + key)
          + (stored(RecordKind.INCIDENT).sequence() == 0
              ? "is lost; run 'spike incident open' again"
              : "loses its later findings and decisions")));
      case RecordKind.TransitKeys _,RecordKind.TransitKeyNames _ -> {
        // UndoneKeyChanges lists them.
      }
      case RecordKind.AccountSubjects _,RecordKind.SubjectAccounts _,RecordKind.NewestLogin _ -> {
        // They are reapplied with a block, or superseded by a loss of groups.
      }
      case RecordKind.TenantDefaults _,RecordKind.SecretIdCreator _,RecordKind.RotationTest _,RecordKind.AcknowledgedGaps _,RecordKind.ImportReceipts _,RecordKind.Pruning _ -> {
        // They take no access away.
      }
    }
    return found;
  }

  private void compareToken() {
    TokenExpiry after = contentAt(RecordKind.TOKEN, last);
    if (after.expiresAt() == 0
        || stored(RecordKind.TOKEN).value().filter(old -> after.expiresAt() < old.expiresAt()).isPresent()) {
      add(last, "token: " + (after.expiresAt() == 0 ? "revoked" : "shortened"), RecordKind.TOKEN, lifetimeOfLast(),
          _ -> after);
    }
  }

  /** A new cutoff, because the later one would admit the tokens that were issued under it. */
  private void repeatCutoff(RecordKind<TokenCutoff> kind) {
    TokenCutoff next = contentAt(kind, timeline.entries().getLast()).next(nowNanos);
    add(last, label("tokens of " + key) + "revoked", kind, lifetimeOfLast(), _ -> next);
  }

  private EntryLifetime lifetimeOfLast() {
    return last.isTemporary()
        ? new EntryLifetime(last.deletionTime(), last.deletionTime() - last.logTime())
        : EntryLifetime.PERMANENT;
  }

  /** An ID that was blocked at the restore point stays blocked. */
  private void compareIdBlocks() {
    Function<Header, IdBlockChange> changeAt = entry -> contentAt(RecordKind.ID_BLOCKS, entry);
    timeline.included().stream().collect(Collectors.groupingBy(changeAt.andThen(IdBlockChange::id)))
        .forEach((id, entries) -> {
          if (rollback.earlier().idBlocks().isBlocked(id, Long.MAX_VALUE)) {
            return;
          }
          String label = "SPIFFE ID " + id + ": ";
          IdBlockChange after = changeAt.apply(entries.getLast());
          add(entries.getLast(), label + (after.isBlocked() ? "blocked" : "tokens revoked by a block"),
              RecordKind.ID_BLOCKS, EntryLifetime.PERMANENT, _ -> after);
          Regrants.find(label, entries, entry -> changeAt.apply(entry).isBlocked()).ifPresent(found::add);
        });
  }

  private void compareRoles() {
    Map<String, RoleStatus> before = storedParts(RecordKind.LOGIN_ROLES, RoleStatus::role);
    // A status is dropped, or starts again without a cutoff, after the deletion of its role, which may be excepted.
    for (var change : timeline.changes(before,
        entry -> Timeline.byKey(contentAt(RecordKind.LOGIN_ROLES, entry), RoleStatus::role),
        status -> status != null && !status.cutoff().equals(TokenCutoff.NONE))) {
      RoleStatus old = before.get(change.key());
      RoleStatus after = change.after();
      if (after != null && after.cutoff().revokes(old == null ? TokenCutoff.NONE : old.cutoff())) {
        addPart(change, label("login " + key) + "lost role " + after.role(), RecordKind.LOGIN_ROLES, RoleStatus::role,
            new RoleStatus(after.role(), after.isLost() || (old != null && old.isLost()), after.changedAt(),
                after.lostAt(), after.cutoff().next(nowNanos)));
      }
    }
  }

  private void compareGroups() {
    Map<String, GroupMembership> before = storedParts(RecordKind.GROUPS, GroupMembership::issuer);
    // A membership is dropped after the deletion of its issuer, which may be excepted.
    for (var change : timeline.changes(before,
        entry -> Timeline.byKey(contentAt(RecordKind.GROUPS, entry), GroupMembership::issuer), Objects::nonNull)) {
      GroupMembership old = before.get(change.key());
      GroupMembership after = change.after();
      if (old != null && after != null && !after.groups().containsAll(old.groups())) {
        List<String> kept = old.groups().stream().filter(after.groups()::contains).toList();
        String lost = old.groups().stream().filter(group -> !kept.contains(group)).collect(Collectors.joining(", "));
        addPart(change, label("login " + old.issuer() + ":" + old.subject()) + "lost groups " + lost, RecordKind.GROUPS,
            GroupMembership::issuer,
            new GroupMembership(old.issuer(), old.role(), kept, after.confirmedAt(), old.subject()));
      }
    }
  }

  private void compareSecretIds() {
    Function<StoredSecretId, String> accessor = each -> each.details().accessor();
    Function<Collection<StoredSecretId>, Map<String, StoredSecretId.Details>> details = bucket -> bucket.stream()
        .collect(Collectors.toMap(accessor, StoredSecretId::details));
    Map<String, StoredSecretId> before = storedParts(RecordKind.SECRET_IDS, accessor);
    // An erased bucket reads as empty, as it does for a login.
    for (var change : timeline.changes(details.apply(before.values()),
        entry -> rollback.latest().log().hasPayload(entry.sequence(), PayloadType.VALUE)
            ? details.apply(contentAt(RecordKind.SECRET_IDS, entry))
            : Map.of())) {
      StoredSecretId old = before.get(change.key());
      StoredSecretId.Details after = change.after();
      if (old != null
          && Objects.requireNonNullElse(old.details().expiresAt(), Instant.MAX)
              .isAfter(Instant.ofEpochSecond(0, rollback.backupTime()))
          && (after == null || after.usesLeft() < old.details().usesLeft())) {
        addPart(change,
            label("secret ID " + change.key() + " of role " + StoredSecretId.roleOf(key))
                + (after == null ? "revoked or used up" : "used"),
            RecordKind.SECRET_IDS, accessor, after == null ? null : new StoredSecretId(old.hash(), after));
      }
    }
  }

  /** Secrets stay reachable without their alias, but the keys at other mounts than {@code transit/} do not. */
  private void compareMounts() {
    Function<MountTable, Map<String, Mount>> transitMounts = table -> Timeline.byKey(
        table.aliases().values().stream().filter(alias -> alias.type() == MountType.TRANSIT).toList(), Mount::path);
    for (var change : timeline.changes(transitMounts.apply(stored(RecordKind.MOUNTS).value().orElse(MountTable.EMPTY)),
        entry -> transitMounts.apply(contentAt(RecordKind.MOUNTS, entry)))) {
      if (change.after() == null && !change.key().equals(TransitPaths.DEFAULT_MOUNT)) {
        add(change.entry(), label("transit mount " + change.key()) + "deleted", RecordKind.MOUNTS,
            EntryLifetime.PERMANENT,
            table -> table.orElse(MountTable.EMPTY).without(change.key()));
      }
    }
  }

  private void compareHolders() {
    HolderRegistration before = HolderRegistration.of(stored(RecordKind.SHARD_HOLDERS));
    Map<String, ShardHolder> holders = Timeline.byKey(before.holders(), ShardHolder::name);
    for (var change : timeline.changes(holders,
        entry -> Timeline.byKey(contentAt(RecordKind.SHARD_HOLDERS, entry).holders(), ShardHolder::name))) {
      ShardHolder old = holders.get(change.key());
      ShardHolder after = change.after();
      if (old != null && (after == null || !after.key().isSameAs(old.key()))) {
        addHolderChange(change.entry(), "shard holder " + old + (after == null ? ": removed" : ": key withdrawn"),
            current -> current.without(List.of(old.name())));
      }
    }
    timeline.changesByPart(holders,
        entry -> Timeline.byKey(contentAt(RecordKind.SHARD_HOLDERS, entry).holders(), ShardHolder::name)).values()
        .stream()
        .map(List::getLast).filter(change -> change.after() == null && !holders.containsKey(change.key()))
        .forEach(change -> addHolderChange(change.entry(),
            "shard holder " + change.key() + ": added and removed, and may have a shard of the restored root key",
            HolderRegistration::withWithdrawal));
    for (var change : timeline.changes(Map.of(key, before.threshold()),
        entry -> Map.of(key, contentAt(RecordKind.SHARD_HOLDERS, entry).threshold()))) {
      int threshold = Objects.requireNonNull(change.after());
      if (!holders.isEmpty() && threshold > before.threshold()) {
        addHolderChange(change.entry(), "shard holders: threshold raised to " + threshold,
            current -> current.withThreshold(threshold));
      }
    }
  }

  private void addHolderChange(Header entry, String text, UnaryOperator<HolderRegistration> change) {
    add(entry, text, RecordKind.SHARD_HOLDERS, EntryLifetime.PERMANENT,
        _ -> change.apply(HolderRegistration.of(stored(RecordKind.SHARD_HOLDERS))));
  }

  private void compareAttributes() {
    if (rollback.earlier().secrets().find(tenant, key).isEmpty()) {
      return;
    }
    MetadataFields fields = earlierMetadata(key);
    SecretAttributes before = fields.attributes();
    String label = label("secret " + key);
    forLastChange(before, each -> List.of(each.type(), each.spiffeId()), (entry, after) -> {
      if (before.type() == SecretType.RAW && after.type() == SecretType.WORKLOAD) {
        add(entry, label + "bound to workload " + after.spiffeId(), RecordKind.SECRET_METADATA, EntryLifetime.PERMANENT,
            _ -> fields
                .withAttributes(new SecretAttributes(after.type(), after.spiffeId(), before.labels(),
                    before.annotations(), before.notBefore(), before.expirationDate()))
                .withUpdateTime(nowNanos));
        if (fields.rotation().isPresent() || hasManagedKeys()) {
          found.add(Revocation.manual(entry, label + "a rotation rule manages its keys again, and fails if the "
              + "workload binding is reapplied; remove the secret from the rule, or remove the binding"));
        }
      } else if (after.type() == SecretType.WORKLOAD || before.type() == SecretType.KUBERNETES) {
        found.add(Revocation.manual(entry, label + "its type or workload changed"));
      }
    });
    forLastChange(before,
        each -> List.of(Optional.ofNullable(each.notBefore()), Optional.ofNullable(each.expirationDate())),
        (entry, _) -> found.add(Revocation.manual(entry, label + "its validity period changed")));
  }

  private boolean hasManagedKeys() {
    String tenantName = tenant == 0 ? "" : rollback.earlier().tenants().name(tenant).orElseThrow();
    return !earlierMetadata(key).managedKeys(new TenantPath(tenantName, key).fullPath(), this::earlierMetadata)
        .isEmpty();
  }

  private MetadataFields earlierMetadata(String path) {
    return rollback.earlier().metadata().read(tenant, RecordKind.SECRET_METADATA, path).value()
        .orElse(MetadataFields.NONE);
  }

  private void forLastChange(SecretAttributes before, Function<SecretAttributes, Object> part,
      BiConsumer<Header, SecretAttributes> action) {
    Function<Header, SecretAttributes> after = entry -> contentAt(RecordKind.SECRET_METADATA, entry).attributes();
    timeline.changes(Map.of(key, part.apply(before)), entry -> Map.of(key, part.apply(after.apply(entry))))
        .forEach(change -> action.accept(change.entry(), after.apply(change.entry())));
  }

  /** @param replacement null to remove the part */
  private <V> void addPart(Timeline.PartChange<String, ?> change, String text, RecordKind<List<V>> kind,
      Function<V, String> keyOf, @Nullable V replacement) {
    add(change.entry(), text, kind, EntryLifetime.PERMANENT, parts -> Stream.concat(
        parts.orElse(List.of()).stream().filter(each -> !keyOf.apply(each).equals(change.key())),
        Stream.ofNullable(replacement)).toList());
  }

  private <T> void add(Header entry, String text, RecordKind<T> kind, EntryLifetime lifetime,
      Function<Optional<T>, T> change) {
    found.add(new Revocation(entry, text, writer -> {
      writer.requireFeatureLevel(kind.minFeatureLevel());
      StoredRecord<T> stored = stored(kind);
      writer.write(tenant, entry, stored.replace(change.apply(stored.value()), "", lifetime));
    }));
  }

  private <T> StoredRecord<T> stored(RecordKind<T> kind) {
    return rollback.earlier().metadata().read(tenant, kind, key);
  }

  private <V> Map<String, V> storedParts(RecordKind<List<V>> kind, Function<V, String> keyOf) {
    return Timeline.byKey(stored(kind).value().orElse(List.of()), keyOf);
  }

  private <T> T contentAt(RecordKind<T> kind, Header entry) {
    return kind.decode(rollback.latest().metadata().readContent(entry.sequence()));
  }

  private String label(String object) {
    return object + " of " + rollback.describeTenant(tenant) + ": ";
  }
}
