package io.spike.nexus.inspect.exposure;

import io.spike.nexus.access.Operation;
import io.spike.store.index.IndexedRecord;
import io.spike.store.metadata.RecordKind;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a served request gives to its caller, or leaves in force after the caller has gone. */
public enum Exposure {
  NOTHING,
  /** The values of one version. */
  VALUES,
  /** Every value and transit key of a tenant. */
  TENANT_EXPORT,
  /** The transit keys that it brought. Its secrets and policies have entries of their own. */
  TENANT_IMPORT, TOKEN, SECRET_ID, POLICY, ISSUER,
  /** Plaintext under a transit key, or its material. */
  TRANSIT,
  /** Plaintext under a tenant's cipher key, or such a key. */
  CIPHER, BACKUP,
  /** The root key, or a shard of it. */
  ROOT_KEY,
  /** Shards of later root keys, for the holders that it registered. */
  SHARD_HOLDERS,
  /** A tenant-held key, or a shard of it. */
  TENANT_SHARDS;

  private static final Map<String, Operation> OPERATIONS = Stream.of(Operation.values())
      .collect(Collectors.toUnmodifiableMap(Operation::auditName, operation -> operation));

  /** Metadata entries and imports have the operation names that released verifiers derive. */
  public static @Nullable Operation operationOf(IndexedRecord record) {
    if (record.recordKind().equals(RecordKind.SECRET_ID_CREATOR.label())
        || record.recordKind().equals(RecordKind.SECRET_IDS.label())) {
      return Operation.SECRET_ID_CREATE;
    }
    if (record.recordKind().equals(RecordKind.SHARD_HOLDERS.label())) {
      return Operation.HOLDERS_CHANGE;
    }
    return record.recordKind().equals(IndexedRecord.TENANT_MOVE) && !record.isSecretUse()
        ? Operation.TENANT_IMPORT
        : OPERATIONS.get(record.access().operation());
  }

  static Exposure of(IndexedRecord record) {
    Operation operation = operationOf(record);
    return operation == null || !record.isServed() ? NOTHING : of(operation);
  }

  /** Without a default branch, so that a new operation does not compile until it is decided here. */
  public static Exposure of(Operation operation) {
    return switch (operation) {
      case SECRET_GET, SECRET_PUT, SECRET_IMPORT -> VALUES;
      case TENANT_EXPORT -> TENANT_EXPORT;
      case TENANT_IMPORT -> TENANT_IMPORT;
      case LOGIN -> TOKEN;
      case SECRET_ID_CREATE -> SECRET_ID;
      case POLICY_PUT -> POLICY;
      case ISSUER_PUT -> ISSUER;
      case TRANSIT_ENCRYPT, TRANSIT_DECRYPT, TRANSIT_REWRAP, TRANSIT_DATA_KEY, TRANSIT_KEY_IMPORT -> TRANSIT;
      case CIPHER_ENCRYPT, CIPHER_DECRYPT, CIPHER_KEY_IMPORT -> CIPHER;
      case BACKUP_SAVE, BACKUP_RESTORE -> BACKUP;
      case OPERATOR_RECOVER, OPERATOR_RESTORE, BOOTSTRAP_VERIFY -> ROOT_KEY;
      case HOLDERS_CHANGE -> SHARD_HOLDERS;
      case TENANT_HOLD_KEY, TENANT_SHARD -> TENANT_SHARDS;
      // Their writes are recorded as puts.
      case TENANT_RESTORE, ACCESS_START -> NOTHING;
      // Its secrets are recorded as reads.
      case OFFLINE_COPY -> NOTHING;
      // They can forge evidence or hide a key, which SecretEvidence allows for.
      case SECRET_METADATA_UPDATE, ROTATION_REPORT, TENANT_DEFAULTS_UPDATE -> NOTHING;
      // They can remove records, which leaves a gap.
      case AUDIT_STORAGE_SET, TENANT_UPDATE, TENANT_ERASE -> NOTHING;
      // A renewal extends a token only as far as its login allowed.
      case TOKEN_CHANGE -> NOTHING;
      // They return names, settings and public keys. A role ID is no credential, and client secrets are redacted.
      case SECRET_SUBKEYS, SECRET_LIST, SECRET_NAMES, SECRET_METADATA, ROTATION_HOLDERS, MOUNT_LIST, POLICY_GET,
          POLICY_HISTORY, POLICY_LIST, POLICY_EXPLAIN, POLICY_LINT, TRANSIT_KEY_GET, TRANSIT_KEY_LIST, TENANT_GET,
          TENANT_LIST, SCOPE_LIST, TENANT_GRANTS, UPGRADE_CHECK, CLUSTER_READ, CHECKPOINT_READ, ENTRY_PROVE, LOG_READ,
          AUDIT_QUERY, INCIDENT_READ, LOGIN_OPTIONS, ISSUER_GET, ISSUER_LIST, SECRET_ID_LIST, CAPABILITIES_READ, WATCH,
          HEALTH_READ, IMPORT_RECEIPTS_GET, HOLDERS_LIST, HOLDERS_CHALLENGE, BLOCKED_ID_LIST ->
        NOTHING;
      // They change state, but return no secret and give access only to those who can still authenticate.
      case SECRET_DELETE, SECRET_UNDELETE, SECRET_DESTROY, MOUNT_CHANGE, POLICY_DELETE, TRANSIT_KEY_CHANGE,
          OPERATOR_SEAL, OPERATOR_UNSEAL, OPERATOR_ROTATE, COMPROMISE_CHECK, COMPROMISE_RECOVER, TENANT_CREATE,
          SCOPE_UPDATE, TENANT_SUSPEND, TENANT_RESUME,
          TENANT_CLOSE, TENANT_OPEN, TENANT_BREAK_GLASS, MEMBERS_CHANGE, OPERATOR_TRANSFER, UPGRADE_FINALIZE,
          BACKUP_DELETE, TENANT_SEAL, TENANT_UNSEAL, TENANT_RETURN_KEY, ISSUER_DELETE, SECRET_ID_REVOKE,
          TOKEN_REVOKE, ID_BLOCK, ID_UNBLOCK, INCIDENT_CHANGE, MOVE_START, MOVE_CANCEL, IMPORT_RECEIPTS_CHANGE ->
        NOTHING;
    };
  }
}
