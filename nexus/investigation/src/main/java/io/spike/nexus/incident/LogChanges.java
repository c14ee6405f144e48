package io.spike.nexus.incident;

import io.spike.store.EventStore;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.log.StoredEntry;
import io.spike.store.metadata.RecordKind;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.tenant.TenantPath;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The changes in a range of the log, by how they could reopen an incident. Not thread-safe. */
final class LogChanges {
  private static final int ENTRIES_PER_READ = 256;
  /** Limits the work that may turn out to save no scan. */
  private static final int MAX_ENTRIES = 200_000;
  private static final int MAX_SECRETS = 10_000;

  enum Effect {
    NONE,
    /** The versions or the metadata of one secret. */
    SECRET,
    /** Only what the items other than secrets depend on, such as issuers and blocks. */
    ACCESS, POLICIES, SECRET_IDS, ANYTHING
  }

  private final EventStore store;
  private final EntryNames names;
  private final Set<Effect> effects = EnumSet.noneOf(Effect.class);
  private final Set<String> secrets = new HashSet<>();

  /** @param scope the only tenant that matters besides the system tenant; null for all */
  LogChanges(EventStore store, @Nullable Integer scope, long after, long upTo) {
    this.store = store;
    this.names = new EntryNames(store);
    long next = after + 1;
    for (int count = 0; next <= upTo && !has(Effect.ANYTHING); count += ENTRIES_PER_READ) {
      List<StoredEntry> entries = store.log().readEntries(next, upTo, ENTRIES_PER_READ);
      entries.stream().map(StoredEntry::header)
          .filter(entry -> scope == null || entry.tenant() == scope || entry.tenant() == 0).forEach(this::add);
      next = (entries.isEmpty() ? upTo : entries.getLast().header().sequence()) + 1;
      if (count > MAX_ENTRIES || secrets.size() > MAX_SECRETS) {
        effects.add(Effect.ANYTHING);
      }
    }
    secrets.removeIf(path -> scope != null && TenantPath.tenantOfPrefix(path).isEmpty());
  }

  boolean has(Effect effect) {
    return effects.contains(effect);
  }

  /** Their full paths. */
  Set<String> secrets() {
    return secrets;
  }

  private void add(Header entry) {
    effects.add(switch (entry.kind().subject()) {
      case AUDIT, LOG, NODE, SCOPE, USE -> Effect.NONE;
      case TENANT -> entry.kind() == EntryKind.TENANT_CREATED ? Effect.NONE : Effect.ANYTHING;
      case POLICY -> Effect.POLICIES;
      case ISSUER -> Effect.ACCESS;
      case SECRET -> nameOf(entry).map(path -> addSecret(entry, path)).orElse(Effect.ANYTHING);
      case NOTE -> nameOf(entry).flatMap(name -> RecordKind.of(name).map(kind -> addRecord(entry, kind, name)))
          .orElse(Effect.ANYTHING);
      case CLUSTER -> Effect.ANYTHING;
    });
  }

  private Optional<String> nameOf(Header entry) {
    return names.hasKeys(entry.tenant())
        ? store.history().descriptor(entry.sequence()).map(DecryptedDescriptor::path)
        : Optional.empty();
  }

  private Effect addSecret(Header entry, String path) {
    secrets.add(new TenantPath(names.tenantName(entry.tenant()), path).fullPath());
    return Effect.SECRET;
  }

  private Effect addRecord(Header entry, RecordKind<?> kind, String name) {
    return switch (kind) {
      case RecordKind.SecretMetadata _ -> addSecret(entry, kind.keyOf(name).orElseThrow());
      case RecordKind.RotationTest _ -> addSecret(entry, kind.keyOf(name).orElseThrow());
      case RecordKind.TenantDefaults _ -> Effect.ANYTHING;
      case RecordKind.SecretIds _ -> Effect.SECRET_IDS;
      case RecordKind.IdCutoff _,RecordKind.LoginCutoff _,RecordKind.JwtCutoff _,RecordKind.IdBlocks _,RecordKind.AccountSubjects _,RecordKind.SubjectAccounts _,RecordKind.ShardHolders _,RecordKind.TransitKeys _ ->
        Effect.ACCESS;
      case RecordKind.Mounts _,RecordKind.TransitKeyNames _,RecordKind.Token _,RecordKind.LoginRoles _,RecordKind.SecretIdCreator _,RecordKind.Groups _,RecordKind.NewestLogin _,RecordKind.Incident _,RecordKind.AcknowledgedGaps _,RecordKind.ImportReceipts _,RecordKind.Pruning _ ->
        Effect.NONE;
    };
  }
}
