package io.spike.nexus.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.entry.EntryKind;
import io.spike.store.index.OperationNames;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.TokenExpiry;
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
class OperationWordsTest {

  private static final Set<EntryKind> INTERNAL_KINDS = EnumSet.of(EntryKind.SHARDS_DISTRIBUTED,
      EntryKind.FEATURE_LEVEL_RAISED, EntryKind.KEYS_REWRAPPED, EntryKind.ROOT_ROTATION_CLOSED,
      EntryKind.PAYLOADS_ENCRYPTED_ANEW, EntryKind.TENANT_KEY_RETIRED, EntryKind.TENANT_KEYS_ERASED,
      EntryKind.TENANT_PAYLOADS_ERASED, EntryKind.TENANT_ERASURE_CERTIFIED, EntryKind.SECRET_PRUNED,
      EntryKind.ACCESS_DENIED, EntryKind.ACCESS_DENIED_BY_NODE, EntryKind.ACCESS_RECORDED, EntryKind.RECORDS_REMOVED,
      EntryKind.CHECKPOINTED, EntryKind.STATE_ROOT_RECORDED, EntryKind.NODE_ERASED, EntryKind.SCOPE_COUNTED);
  private static final Set<String> WORDS = Arrays.stream(Operation.values()).map(Operation::word)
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
        .containsExactly(Operation.TENANT_SUSPEND.word(), Operation.TENANT_RESUME.word(), Operation.TENANT_SEAL.word(),
            Operation.TENANT_UNSEAL.word(), Operation.TENANT_CLOSE.word(), Operation.TENANT_OPEN.word(),
            Operation.TENANT_BREAK_GLASS.word(), Operation.TENANT_UPDATE.word());
    MetadataEvent metadata = new MetadataEvent.MetadataWritten();
    assertThat(
        List.of(OperationNames.of(metadata, MetadataFields.name("a")), OperationNames.of(metadata, MetadataFields.ALL),
            OperationNames.of(metadata, TokenExpiry.name("a"))))
        .containsExactly(Operation.SECRET_METADATA_UPDATE.word(), Operation.TENANT_DEFAULTS_UPDATE.word(),
            Operation.TOKEN_CHANGE.word());
    assertThat(OperationNames.of(metadata, MountTable.NAME)).isEqualTo(Operation.MOUNT_CHANGE.word());
    assertThat(List.of(OperationNames.of(moved(2), "acme"), OperationNames.of(moved(0), "acme")))
        .containsExactly(Operation.TENANT_HOLD_KEY.word(), Operation.TENANT_RETURN_KEY.word());
  }

  private static TenantEvent.TenantKeysMoved moved(int threshold) {
    return new TenantEvent.TenantKeysMoved(1, threshold, new byte[0], List.of(), List.of(3L));
  }
}
