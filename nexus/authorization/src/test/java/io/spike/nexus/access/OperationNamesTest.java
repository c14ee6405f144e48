package io.spike.nexus.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.EntryKind;
import io.spike.store.index.OperationNames;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A query by operation name finds both successful and denied requests. */
class OperationNamesTest {

  private static final Set<EntryKind> INTERNAL_KINDS = EnumSet.of(EntryKind.SHARDS_DISTRIBUTED,
      EntryKind.HOLDER_SHARDS_STORED,
      EntryKind.KEYS_REWRAPPED, EntryKind.ROOT_ROTATION_CLOSED,
      EntryKind.PAYLOADS_ENCRYPTED_ANEW, EntryKind.TENANT_KEY_RETIRED, EntryKind.TENANT_KEYS_ERASED,
      EntryKind.TENANT_PAYLOADS_ERASED, EntryKind.TENANT_ERASURE_CERTIFIED, EntryKind.SECRET_PRUNED,
      EntryKind.ACCESS_DENIED, EntryKind.ACCESS_DENIED_BY_NODE, EntryKind.ACCESS_RECORDED, EntryKind.RECORDS_REMOVED,
      EntryKind.CHECKPOINTED, EntryKind.STATE_ROOT_RECORDED, EntryKind.NODE_ERASED, EntryKind.SCOPE_COUNTED,
      EntryKind.ACCESS_BATCH, EntryKind.LOG_COMPACTED);
  private static final Set<String> WORDS = Arrays.stream(Operation.values()).map(Operation::auditName)
      .collect(Collectors.toSet());

  @ParameterizedTest
  @EnumSource
  void everyNonInternalLogEntryKindMapsToApiOperationName(EntryKind kind) {
    assertThat(WORDS.contains(OperationNames.of(kind))).isEqualTo(!INTERNAL_KINDS.contains(kind));
  }

  private static String changed(TenantSetting setting, long value) {
    return OperationNames.of(new TenantEvent.TenantChanged(1, TenantSettings.of(setting, value)), "acme");
  }

  @Test
  void logEntryKindUsedBySeveralOperationsIsNamedByContent() {
    assertThat(List.of(changed(TenantSetting.SUSPENDED, 1), changed(TenantSetting.SUSPENDED, 0),
        changed(TenantSetting.SEALED, 1), changed(TenantSetting.SEALED, 0),
        changed(TenantSetting.CLOSED_TO_OPERATOR, 1), changed(TenantSetting.CLOSED_TO_OPERATOR, 0),
        changed(TenantSetting.GRANTED_UNTIL, 5), changed(TenantSetting.RECORDING, 1)))
        .containsExactly(Operation.TENANT_SUSPEND.auditName(), Operation.TENANT_RESUME.auditName(),
            Operation.TENANT_SEAL.auditName(),
            Operation.TENANT_UNSEAL.auditName(), Operation.TENANT_CLOSE.auditName(), Operation.TENANT_OPEN.auditName(),
            Operation.TENANT_BREAK_GLASS.auditName(), Operation.TENANT_UPDATE.auditName());
    MetadataEvent metadata = new MetadataEvent.MetadataWritten();
    assertThat(
        List.of(OperationNames.of(metadata, RecordKind.SECRET_METADATA.name("a")),
            OperationNames.of(metadata, RecordKind.TENANT_DEFAULTS.name()),
            OperationNames.of(metadata, RecordKind.TOKEN.name("a"))))
        .containsExactly(Operation.SECRET_METADATA_UPDATE.auditName(), Operation.TENANT_DEFAULTS_UPDATE.auditName(),
            Operation.TOKEN_CHANGE.auditName());
    assertThat(OperationNames.of(metadata, RecordKind.MOUNTS.name())).isEqualTo(Operation.MOUNT_CHANGE.auditName());
    assertThat(List.of(OperationNames.of(moved(2), "acme"), OperationNames.of(moved(0), "acme")))
        .containsExactly(Operation.TENANT_HOLD_KEY.auditName(), Operation.TENANT_RETURN_KEY.auditName());
  }

  private static TenantEvent.TenantKeysMoved moved(int threshold) {
    return new TenantEvent.TenantKeysMoved(1, threshold, new byte[0], List.of(), List.of(3L));
  }
}
