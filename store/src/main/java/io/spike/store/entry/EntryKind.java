package io.spike.store.entry;

import java.util.Locale;

/**
 * The kinds of log entries. A control entry is one that a node proposes to run the cluster, for itself or for an
 * operator (see {@link #isControl}); a Keeper is a server that holds one Shamir shard of the root key. Codes are part
 * of the storage format, and a kind's meaning and data layout never change. A new layout needs a new kind, which
 * decodes to the same {@link Event} and is not written until the log reaches its feature level
 * (docs/contributing/changing-the-log.md).
 */
public enum EntryKind {
  /** The cluster was initialized with its identity and keys. Control entry. */
  INITIALIZED(1, Subject.CLUSTER, PayloadLayout.KEYS, true),
  /** Every Keeper holds its shard of the current share set. Control entry. */
  SHARDS_DISTRIBUTED(2, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true),
  /** Later entries may be unreadable by older versions. Control entry. */
  FEATURE_LEVEL_RAISED(3, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true),
  /** An operator sealed the cluster: all nodes wipe their keys and none unseals automatically. Control entry. */
  SEALED(4, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true),
  /** An operator allowed nodes to hold keys again. Control entry. */
  UNSEALED(5, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true),
  /** Recovery shards of the current share set were issued to an operator. Control entry. */
  RECOVERY_SHARDS_GIVEN(6, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true),
  /** A new root key is current; the old one also unseals the store until the rotation is closed. Control entry. */
  ROOT_ROTATION_STARTED(7, Subject.CLUSTER, PayloadLayout.KEYS, true),
  /** Keys were rewrapped with the new root key. Control entry. */
  KEYS_REWRAPPED(8, Subject.CLUSTER, PayloadLayout.KEYS, true),
  /** The old root key no longer decrypts anything. Control entry. */
  ROOT_ROTATION_CLOSED(9, Subject.CLUSTER, PayloadLayout.KEYS, true),
  /** An operator adds or removes a voting member. Control entry. */
  MEMBER_CHANGED(10, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true, 3),
  /** The log continues from a backup; earlier positions are valid up to the last entry kept. Control entry. */
  EPOCH_STARTED(12, Subject.CLUSTER, PayloadLayout.NOTHING, true, 3),
  /** An operator stopped all changes for a planned move; see {@link #isAcceptedWhileFrozen}. Control entry. */
  FROZEN(13, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true, 6),
  /** An operator canceled a planned move. Control entry. */
  UNFROZEN(14, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true, 6),
  /** The holders' encrypted shards were read back from the backup target. Control entry. */
  HOLDER_SHARDS_STORED(15, Subject.CLUSTER, PayloadLayout.DESCRIPTOR, true, 7),
  /** A tenant was created with its first keys. */
  TENANT_CREATED(16, Subject.TENANT, PayloadLayout.KEYS, false),
  /** A new key encrypts the tenant's writes from now on. */
  TENANT_KEY_ROTATED(17, Subject.TENANT, PayloadLayout.KEYS, false),
  /** A tenant can decrypt what another deployment encrypted. */
  CIPHER_KEY_IMPORTED(18, Subject.TENANT, PayloadLayout.KEYS, false),
  /** A tenant's payloads were re-encrypted with its current key; their content is unchanged. Control entry. */
  PAYLOADS_ENCRYPTED_ANEW(19, Subject.TENANT, PayloadLayout.DESCRIPTOR, true),
  /** An unused tenant key was removed. Control entry. */
  TENANT_KEY_RETIRED(20, Subject.TENANT, PayloadLayout.KEYS_IF_ANY, true),
  /** The tenant's cipher encrypts with a new key; older keys still decrypt. */
  CIPHER_KEY_ROTATED(21, Subject.TENANT, PayloadLayout.KEYS, false),
  /** Settings or the description of a tenant changed: its state, its limits, its labels. */
  TENANT_CHANGED(22, Subject.TENANT, PayloadLayout.VALUE_IF_ANY, false, 3),
  /** A tenant was erased: it serves no requests, and its keys and payloads will be removed. */
  TENANT_ERASED(23, Subject.TENANT, PayloadLayout.DESCRIPTOR, false, 3),
  /** Keys of an erased tenant are gone. Control entry. */
  TENANT_KEYS_ERASED(24, Subject.TENANT, PayloadLayout.KEYS_IF_ANY, true, 3),
  /** Payloads of an erased tenant are gone. Control entry. */
  TENANT_PAYLOADS_ERASED(25, Subject.TENANT, PayloadLayout.DESCRIPTOR, true, 3),
  /** No node's files hold data of the erased tenant. Control entry, whose proof is the erasure certificate. */
  TENANT_ERASURE_CERTIFIED(26, Subject.TENANT, PayloadLayout.DESCRIPTOR, true, 3),
  /** A tenant switched to a tenant-held key, or back to only the root key. */
  TENANT_KEYS_MOVED(27, Subject.TENANT, PayloadLayout.KEYS, false, 3),
  /** A secret has a new version. */
  SECRET_WRITTEN(32, Subject.SECRET, PayloadLayout.VALUE, false),
  /** Versions of a secret were soft-deleted; they can be undeleted. */
  SECRET_DELETED(33, Subject.SECRET, PayloadLayout.DESCRIPTOR, false),
  /** Soft-deleted versions were restored. */
  SECRET_UNDELETED(34, Subject.SECRET, PayloadLayout.DESCRIPTOR, false),
  /** The values of versions were permanently removed; the versions remain. */
  SECRET_DESTROYED(35, Subject.SECRET, PayloadLayout.DESCRIPTOR, false),
  /** A version was imported from another deployment, with its original number and time. */
  SECRET_IMPORTED(36, Subject.SECRET, PayloadLayout.VALUE, false),
  /** Values that were unreadable for the history period were permanently removed; the versions remain. */
  SECRET_PRUNED(37, Subject.SECRET, PayloadLayout.DESCRIPTOR, false),
  /**
   * As {@link #SECRET_DESTROYED}, but the event also names entries, so that values of dropped versions are removed too.
   */
  SECRET_DESTROYED_BY_ENTRY(38, Subject.SECRET, PayloadLayout.DESCRIPTOR, false),
  /** A metadata record was written: a secret's metadata or a token's expiry. */
  NOTE_WRITTEN(39, Subject.NOTE, PayloadLayout.VALUE, false, 3),
  /** As {@link #NOTE_WRITTEN}, and it counts as a change of its tenant's permissions. */
  PERMISSION_NOTE_WRITTEN(40, Subject.NOTE, PayloadLayout.VALUE, false, 7),
  /** A policy is active with this text. */
  POLICY_WRITTEN(48, Subject.POLICY, PayloadLayout.VALUE, false),
  /** A policy is no longer active. */
  POLICY_DELETED(49, Subject.POLICY, PayloadLayout.DESCRIPTOR, false),
  /** Requests were denied for lack of permission; the event does not name the node. */
  ACCESS_DENIED(64, Subject.AUDIT, PayloadLayout.DESCRIPTOR, false),
  /** Requests were denied for lack of permission by the node named in the event. */
  ACCESS_DENIED_BY_NODE(65, Subject.AUDIT, PayloadLayout.DESCRIPTOR, false, 2),
  /** A batch of one node's access records for a tenant. Control entry in that tenant. */
  ACCESS_RECORDED(66, Subject.AUDIT, PayloadLayout.VALUE, true),
  /** One node's access records for several tenants. Control entry. */
  ACCESS_BATCH(67, Subject.AUDIT, PayloadLayout.NOTHING, true, 5),
  /** The retention of a tenant's access and denial records changed. */
  RETENTION_CHANGED(76, Subject.AUDIT, PayloadLayout.DESCRIPTOR, false, 3),
  /** A tenant's expired records were removed. Control entry in that tenant. */
  RECORDS_REMOVED(77, Subject.AUDIT, PayloadLayout.DESCRIPTOR, true, 3),
  /** As {@link #RETENTION_CHANGED}, and the summary of reads outlives the records. */
  RETENTION_CHANGED_KEEPING_SUMMARY(78, Subject.AUDIT, PayloadLayout.DESCRIPTOR, false, 5),
  /** Compaction is on, with this size limit and archive setting. */
  STORAGE_CONFIGURED(79, Subject.AUDIT, PayloadLayout.DESCRIPTOR, false, 5),
  /** The head of the Merkle tree was signed. Control entry. */
  CHECKPOINTED(80, Subject.LOG, PayloadLayout.DESCRIPTOR, true),
  /** All nodes compare their state at this point. Control entry. */
  STATE_ROOT_RECORDED(81, Subject.LOG, PayloadLayout.NOTHING, true),
  /** Audit entries were packed, archived or removed. Control entry. */
  LOG_COMPACTED(82, Subject.LOG, PayloadLayout.NOTHING, true, 5),
  /** A node's files no longer hold destroyed data. Control entry. */
  NODE_ERASED(96, Subject.NODE, PayloadLayout.NOTHING, true),
  /** A scope's limits changed. */
  SCOPE_LIMITED(112, Subject.SCOPE, PayloadLayout.DESCRIPTOR, false, 3),
  /** The usage that a scope had before it got limits was counted. */
  SCOPE_COUNTED(113, Subject.SCOPE, PayloadLayout.DESCRIPTOR, false, 3),
  /** A trusted issuer was created or replaced. */
  ISSUER_WRITTEN(128, Subject.ISSUER, PayloadLayout.VALUE, false, 4),
  /** A trusted issuer was deleted, which invalidates its tokens. */
  ISSUER_DELETED(129, Subject.ISSUER, PayloadLayout.DESCRIPTOR, false, 4);

  private final int code;
  private final Subject subject;
  private final PayloadLayout payloadLayout;
  private final boolean control;
  private final int minFeatureLevel;

  EntryKind(int code, Subject subject, PayloadLayout payloadLayout, boolean control) {
    this(code, subject, payloadLayout, control, 1);
  }

  EntryKind(int code, Subject subject, PayloadLayout payloadLayout, boolean control, int minFeatureLevel) {
    this.code = code;
    this.subject = subject;
    this.payloadLayout = payloadLayout;
    this.control = control;
    this.minFeatureLevel = minFeatureLevel;
  }

  /**
   * The name in docs/reference/verify.md: {@code SECRET_WRITTEN} is {@code SecretWritten}; layouts of one event share it. Never
   * changes.
   */
  public String label() {
    if (this == ACCESS_DENIED_BY_NODE) {
      return ACCESS_DENIED.label();
    }
    if (this == RETENTION_CHANGED_KEEPING_SUMMARY) {
      return RETENTION_CHANGED.label();
    }
    if (this == PERMISSION_NOTE_WRITTEN) {
      return NOTE_WRITTEN.label();
    }
    if (this == SECRET_DESTROYED_BY_ENTRY) {
      return SECRET_DESTROYED.label();
    }
    if (this == PAYLOADS_ENCRYPTED_ANEW) {
      return "PayloadsResealed"; // As users have known it since the first release.
    }
    StringBuilder label = new StringBuilder();
    for (String word : name().split("_")) {
      label.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
    }
    return label.toString();
  }

  /** The stored code, 1 to 65535. */
  public int code() {
    return code;
  }

  public Subject subject() {
    return subject;
  }

  public PayloadLayout payloadLayout() {
    return payloadLayout;
  }

  /**
   * Whether entries of this kind have no expiry and no authorization sequence, and are accepted during initialization.
   */
  public boolean isControl() {
    return control;
  }

  /**
   * Whether a frozen cluster accepts this kind. Its successor may never see such entries, so they change no data, key or
   * setting. Retention and compaction stop too, because they delete archive objects that the successor needs.
   */
  public boolean isAcceptedWhileFrozen() {
    return switch (this) {
      case ACCESS_DENIED, ACCESS_DENIED_BY_NODE, ACCESS_RECORDED, ACCESS_BATCH, CHECKPOINTED, STATE_ROOT_RECORDED,
          NODE_ERASED, SEALED, UNSEALED, MEMBER_CHANGED, RECOVERY_SHARDS_GIVEN, FROZEN, UNFROZEN ->
        true;
      case INITIALIZED, SHARDS_DISTRIBUTED, FEATURE_LEVEL_RAISED, ROOT_ROTATION_STARTED, KEYS_REWRAPPED,
          ROOT_ROTATION_CLOSED, EPOCH_STARTED, HOLDER_SHARDS_STORED, TENANT_CREATED, TENANT_KEY_ROTATED,
          CIPHER_KEY_IMPORTED,
          PAYLOADS_ENCRYPTED_ANEW, TENANT_KEY_RETIRED, CIPHER_KEY_ROTATED, TENANT_CHANGED, TENANT_ERASED,
          TENANT_KEYS_ERASED, TENANT_PAYLOADS_ERASED, TENANT_ERASURE_CERTIFIED, TENANT_KEYS_MOVED, SECRET_WRITTEN,
          SECRET_DELETED, SECRET_UNDELETED, SECRET_DESTROYED, SECRET_IMPORTED, SECRET_PRUNED, SECRET_DESTROYED_BY_ENTRY,
          NOTE_WRITTEN, PERMISSION_NOTE_WRITTEN, POLICY_WRITTEN, POLICY_DELETED, RETENTION_CHANGED, RECORDS_REMOVED,
          RETENTION_CHANGED_KEEPING_SUMMARY, STORAGE_CONFIGURED, LOG_COMPACTED, SCOPE_LIMITED, SCOPE_COUNTED,
          ISSUER_WRITTEN, ISSUER_DELETED ->
        false;
    };
  }

  /** The feature level that a log must have reached before an entry of this kind may be written. */
  public int minFeatureLevel() {
    return minFeatureLevel;
  }

  /** The kind of a stored code; throws {@link IllegalArgumentException} for an unknown one. */
  public static EntryKind of(int code) {
    for (EntryKind kind : values()) {
      if (kind.code == code) {
        return kind;
      }
    }
    throw new IllegalArgumentException("entry kind " + code + " is unknown");
  }
}
