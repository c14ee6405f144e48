package io.spike.store.log;

import com.google.protobuf.ByteString;
import io.spike.store.codec.ProposalReader;
import io.spike.store.entry.EntryKind;
import io.spike.store.proto.AppliedBatch;
import io.spike.store.proto.Batch;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Classifies entries by what their loss would mean. */
public final class BatchContent {

  private BatchContent() {}

  /** A kind that is not listed counts as a change, which is the safe side. */
  static AppliedBatch.Content of(EntryKind kind) {
    return switch (kind) {
      case CHECKPOINTED, STATE_ROOT_RECORDED, LOG_COMPACTED, NODE_ERASED -> AppliedBatch.Content.MAINTENANCE;
      case ACCESS_DENIED, ACCESS_DENIED_BY_NODE, ACCESS_RECORDED, ACCESS_BATCH -> AppliedBatch.Content.AUDIT_RECORDS;
      case ROOT_ROTATION_STARTED -> AppliedBatch.Content.ROOT_ROTATION_START;
      default -> AppliedBatch.Content.CHANGES;
    };
  }

  public static boolean isChange(EntryKind kind) {
    return of(kind).compareTo(AppliedBatch.Content.CHANGES) >= 0;
  }

  public static boolean contains(AppliedBatch batch, EntryKind kind) {
    return kindsOf(batch).anyMatch(kind::equals);
  }

  static Stream<EntryKind> kindsOf(AppliedBatch batch) {
    return batch.getBatch().getProposalsList().stream().flatMap(bytes -> ProposalReader.decode(bytes).stream())
        .flatMap(proposal -> proposal.commands().stream()).map(each -> each.command().kind());
  }

  /** @param accepted the proposals that produced {@code entries} */
  static AppliedBatch describe(Batch.Builder accepted, List<AppliedEntry> entries, LogState after) {
    return AppliedBatch.newBuilder().setAfter(after.sequence() - entries.size()).setLast(after.sequence())
        .setTime(after.logTime()).setStateRoot(ByteString.copyFrom(after.root())).setBatch(accepted)
        .setContent(entries.stream().map(each -> of(each.entry().header().kind())).max(Comparator.naturalOrder())
            .orElseThrow())
        .build();
  }
}
