package io.spike.store.segment;

import io.spike.store.audit.StorageSettings;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.Subject;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/** Turns log compaction on, with the values of {@link StorageSettings}. Also its own command. */
public record StorageConfigured(long sizeLimit, boolean archives) implements SegmentEvent, Command {

  @Override
  public EntryKind kind() {
    return EntryKind.STORAGE_CONFIGURED;
  }

  @Override
  public Optional<BlindedName> fixedStream() {
    return Optional.of(StorageSettings.STREAM);
  }

  @Override
  public Command.RequestFingerprint fingerprint() {
    return Command.RequestFingerprint.of(kind(), List.of(sizeLimit, archives ? 1L : 0L));
  }

  @Override
  public Decision decide(LogView log) {
    // A node that turns compaction on must not undo the choice that an operator has just made.
    boolean replacesChoice = sizeLimit == StorageSettings.LIMIT_NOT_CHOSEN && log.tenant() == 0
        && Cluster.of(log).featureLevel() >= FeatureLevel.DEFAULT_COMPACTION && StorageSettings.of(log::head).enabled();
    return Decision.accept(this, log.tenant() == 0 && sizeLimit >= 0 && !replacesChoice);
  }

  @Override
  public byte[] encodeData() {
    return ByteBuffer.allocate(8 + 1).putLong(sizeLimit).put((byte) (archives ? 1 : 0)).array();
  }

  @Override
  public void writeTo(io.spike.store.proto.Command.Builder out) {
    out.getConfigureStorageBuilder().setSizeLimit(sizeLimit).setArchives(archives);
  }

  @Override
  public void evolve(Header header, MutableState state) {
    state.putHead(Subject.LOG, StorageSettings.STREAM, new StorageSettings(true, sizeLimit, archives).encode());
  }
}
