package io.spike.store.index;

import io.spike.store.audit.RetentionState;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Subject;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Maps a log entry to the name of the API operation that wrote it, such as {@code secret put}. Audit records of served
 * and denied requests use the same names, so one audit query finds all three. The names are stored in the log and
 * cannot change: {@code terms} means metadata, and {@code tenant part} a folder with its own quotas.
 */
public final class OperationNames {

  private OperationNames() {}

  /** The operation name of an entry whose descriptor holds {@code path}. */
  public static String of(Event event, String path) {
    return switch (event) {
      case TenantEvent.TenantChanged changed -> of(changed.changes());
      case TenantEvent.TenantKeysMoved keySwitch ->
        keySwitch.threshold() == 0 ? "tenant return-key" : "tenant hold-key";
      default -> event instanceof MetadataEvent ? ofMetadataRecord(path) : of(event.kind());
    };
  }

  public static Set<String> all() {
    Set<String> names = new TreeSet<>(List.of("tenant return-key", "tenant suspend", "tenant resume", "tenant seal",
        "tenant unseal", "tenant close", "tenant open", "tenant break-glass"));
    Stream.of(EntryKind.values()).filter(kind -> kind.subject() != Subject.LOG && kind.subject() != Subject.NODE
        && kind != EntryKind.ACCESS_RECORDED && kind != EntryKind.ACCESS_BATCH
        && !RetentionState.AuditKind.DENIALS.isStoredIn(kind))
        .forEach(kind -> names.add(of(kind)));
    RecordKind.ALL.forEach(kind -> names.add(kind.auditName()));
    return names;
  }

  /** A change of a single state setting has its own operation name. */
  private static String of(TenantSettings changes) {
    if (changes.values().size() != 1) {
      return of(EntryKind.TENANT_CHANGED);
    }
    TenantSetting setting = changes.values().keySet().iterator().next();
    return switch (setting) {
      case SUSPENDED -> changes.isEnabled(setting) ? "tenant suspend" : "tenant resume";
      case SEALED -> changes.isEnabled(setting) ? "tenant seal" : "tenant unseal";
      case CLOSED_TO_OPERATOR -> changes.isEnabled(setting) ? "tenant close" : "tenant open";
      case GRANTED_UNTIL -> "tenant break-glass";
      default -> of(EntryKind.TENANT_CHANGED);
    };
  }

  private static String ofMetadataRecord(String name) {
    return RecordKind.of(name).map(RecordKind::auditName).orElse(RecordKind.TOKEN_CHANGE);
  }

  /** The usual operation name for a kind. Entries that nodes write automatically are named after their kind. */
  public static String of(EntryKind kind) {
    return switch (kind) {
      case INITIALIZED -> "bootstrap verify";
      case SEALED -> "operator seal";
      case UNSEALED -> "operator unseal";
      case RECOVERY_SHARDS_GIVEN -> "operator recover";
      case ROOT_ROTATION_STARTED, TENANT_KEY_ROTATED, CIPHER_KEY_ROTATED -> "operator rotate";
      case MEMBER_CHANGED -> "members change";
      case EPOCH_STARTED -> "backup restore";
      case FROZEN -> "move start";
      case HOLDER_SHARDS_STORED -> "holder shards stored";
      case UNFROZEN -> "move cancel";
      case TENANT_CREATED -> "tenant create";
      case CIPHER_KEY_IMPORTED -> "cipher key import";
      case TENANT_CHANGED, RETENTION_CHANGED, RETENTION_CHANGED_KEEPING_SUMMARY -> "tenant update";
      case TENANT_ERASED -> "tenant erase";
      case TENANT_KEYS_MOVED -> "tenant hold-key";
      case SCOPE_LIMITED -> "tenant part update";
      case SECRET_WRITTEN -> "secret put";
      case SECRET_DELETED -> "secret delete";
      case SECRET_UNDELETED -> "secret undelete";
      case SECRET_DESTROYED, SECRET_DESTROYED_BY_ENTRY -> "secret destroy";
      case SECRET_IMPORTED -> "secret import";
      case NOTE_WRITTEN -> RecordKind.SECRET_METADATA.auditName();
      case PERMISSION_NOTE_WRITTEN -> RecordKind.ID_BLOCKS.auditName();
      case POLICY_WRITTEN -> "policy put";
      case POLICY_DELETED -> "policy delete";
      case ISSUER_WRITTEN -> "issuer put";
      case ISSUER_DELETED -> "issuer delete";
      case SHARDS_DISTRIBUTED, FEATURE_LEVEL_RAISED, KEYS_REWRAPPED, ROOT_ROTATION_CLOSED, PAYLOADS_ENCRYPTED_ANEW,
          TENANT_KEY_RETIRED, TENANT_KEYS_ERASED, TENANT_PAYLOADS_ERASED, TENANT_ERASURE_CERTIFIED, SECRET_PRUNED,
          ACCESS_DENIED, ACCESS_DENIED_BY_NODE, ACCESS_RECORDED, RECORDS_REMOVED, CHECKPOINTED, STATE_ROOT_RECORDED,
          NODE_ERASED, SCOPE_COUNTED, ACCESS_BATCH, STORAGE_CONFIGURED, LOG_COMPACTED ->
        kind.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    };
  }
}
