package io.spike.store.history;

import io.spike.store.audit.RetentionState;
import io.spike.store.entry.Header;
import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.BlockKind;
import java.util.Optional;

/** Identifies a block within a segment. */
public record BlockId(int tenant, BlockKind kind) {

  public static BlockId of(BlockInfo block) {
    return new BlockId(block.getTenant(), block.getKind());
  }

  public static BlockId ofRecords(int tenant) {
    return new BlockId(tenant, BlockKind.ACCESS_RECORDS);
  }

  public static BlockId ofDescriptor(Header header) {
    return new BlockId(header.tenant(),
        RetentionState.AuditKind.DENIALS.isStoredIn(header.kind()) ? BlockKind.DENIALS : BlockKind.DESCRIPTORS);
  }

  /** The retention period that applies; empty for descriptors, which stay as long as their entries. */
  public Optional<RetentionState.AuditKind> recordKind() {
    return switch (kind) {
      case ACCESS_RECORDS -> Optional.of(RetentionState.AuditKind.ANSWERS);
      case DENIALS -> Optional.of(RetentionState.AuditKind.DENIALS);
      default -> Optional.empty();
    };
  }
}
