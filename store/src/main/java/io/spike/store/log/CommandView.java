package io.spike.store.log;

import io.spike.store.codec.EntryCodec;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Entry;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.merkle.MerkleTree;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import io.spike.store.rocks.Rows;
import io.spike.store.segment.SegmentCatalog;
import io.spike.store.segment.Tile;
import io.spike.store.tenant.Tenant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The read-only view of the state against which one command is accepted or rejected. It includes the uncommitted
 * effects of earlier commands in the same batch.
 *
 * @param state the state after the previous command
 * @param transaction the rows after the previous command
 * @param logTime log time of the entry to be appended
 * @param newestLevel the highest feature level that this version supports
 */
record CommandView(LogState state, Transaction transaction, Proposal proposal, EncryptedCommand command, long logTime,
    int newestLevel) implements LogView {

  @Override
  public int tenant() {
    return proposal.tenant();
  }

  @Override
  public int rootEpoch() {
    return proposal.rootEpoch();
  }

  @Override
  public BlindedName stream() {
    return command.stream();
  }

  @Override
  public List<WrappedKey> keys() {
    return command.payload(PayloadType.KEYS)
        .map(keysPayload -> keys(keysPayload.info().commitment(), keysPayload.stored()))
        .orElse(List.of());
  }

  @Override
  public byte @Nullable [] head() {
    return transaction.get(Family.HEADS, RowKeys.head(tenant(), command.command().kind().subject(), command.stream()));
  }

  @Override
  public byte @Nullable [] head(Subject subject, BlindedName stream) {
    return transaction.get(Family.HEADS, RowKeys.head(0, subject, stream));
  }

  @Override
  public long sequence() {
    return state.sequence();
  }

  @Override
  public byte[] stateRoot() {
    return state.root();
  }

  @Override
  public Optional<Entry> entry(long sequence) {
    return Optional.ofNullable(transaction.get(Family.ENTRIES, RowKeys.entry(sequence))).map(EntryCodec::decode);
  }

  @Override
  public Optional<byte[]> payload(PayloadKey payload) {
    return Optional.ofNullable(transaction.get(Family.PAYLOADS, RowKeys.payload(payload.sequence(), payload.type())));
  }

  @Override
  public Optional<List<WrappedKey>> keys(long entry) {
    return Optional.ofNullable(transaction.get(Family.KEYS, RowKeys.payload(entry, PayloadType.KEYS))).map(
        stored -> keys(entry(entry).orElseThrow().header().payload(PayloadType.KEYS).orElseThrow().commitment(),
            stored));
  }

  private static List<WrappedKey> keys(byte[] commitment, byte[] stored) {
    try {
      return WrappedKey.decode(Payload.readUnencrypted(PayloadType.KEYS, commitment, stored));
    } catch (DecryptionException e) {
      throw new IllegalStateException("wrapped keys cannot be read: " + e.getMessage(), e);
    }
  }

  @Override
  public MerkleTree tree() {
    return MerkleTreeWriter.tree(transaction);
  }

  @Override
  public List<Entry> entries(long first, long last, int max) {
    return transaction.entries(first, last, max).stream().map(EntryCodec::decode).toList();
  }

  @Override
  public boolean isCompactionEnabled() {
    return new SegmentCatalog(rows()).state().enabled();
  }

  @Override
  public OptionalLong packedRangeEndTime(long sequence) {
    return new SegmentCatalog(transaction).tile(sequence).filter(tile -> tile.last() == sequence).stream()
        .mapToLong(Tile::time).findFirst();
  }

  @Override
  public OptionalInt keyEpoch(int number) {
    Tenant tenant = state.tenants().get(number);
    return tenant == null || tenant.state() == Tenant.State.ERASED
        ? OptionalInt.empty()
        : OptionalInt.of(tenant.keyEpoch());
  }

  @Override
  public boolean hasCompactedDataUnder(int tenant, int keyEpoch) {
    return new SegmentCatalog(transaction).hasDataUnder(tenant, keyEpoch);
  }

  @Override
  public Rows rows() {
    return transaction;
  }
}
