package io.spike.store.log;

import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Revision;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads in bulk the rows that a batch of proposals will certainly need: its request deduplication records, and the
 * heads (stored current state) of the objects that it changes. Other rows are read on demand. Serves one batch on one
 * thread.
 */
final class Prefetch implements BiFunction<Family, byte[], byte @Nullable []> {

  private final BiFunction<Family, byte[], byte @Nullable []> readOne;
  private final Map<ByteBuffer, byte @Nullable []> requests;
  private final Map<ByteBuffer, byte @Nullable []> heads;

  /**
   * Reads the rows immediately.
   *
   * @param readOne reads a row as it was before the batch
   * @param readMany reads several rows of one family, in order
   * @param heads keys of heads, in any order, possibly with duplicates
   */
  Prefetch(BiFunction<Family, byte[], byte @Nullable []> readOne,
      BiFunction<Family, List<byte[]>, List<byte @Nullable []>> readMany, List<byte[]> heads) {
    this(readOne, Map.of(), read(Family.HEADS, heads, readMany));
  }

  private Prefetch(BiFunction<Family, byte[], byte @Nullable []> readOne, Map<ByteBuffer, byte @Nullable []> requests,
      Map<ByteBuffer, byte @Nullable []> heads) {
    this.readOne = readOne;
    this.requests = requests;
    this.heads = heads;
  }

  /**
   * Prefetches the rows needed to decide these proposals.
   *
   * @param isNew whether there is definitely no request record under a key, so that the lookup can be skipped
   */
  static Prefetch of(List<Optional<Proposal>> proposals, Predicate<byte[]> isNew,
      BiFunction<Family, byte[], byte @Nullable []> readOne,
      BiFunction<Family, List<byte[]>, List<byte @Nullable []>> readMany) {
    List<byte[]> newRequests = new ArrayList<>(proposals.size());
    List<byte[]> requests = new ArrayList<>();
    List<byte[]> heads = new ArrayList<>(proposals.size());
    for (Optional<Proposal> each : proposals) {
      if (each.isPresent()) {
        Proposal proposal = each.get();
        byte[] request = RowKeys.request(proposal.tenant(), proposal.actor(), proposal.request());
        (isNew.test(request) ? newRequests : requests).add(request);
        for (EncryptedCommand command : proposal.commands()) {
          heads.add(RowKeys.head(proposal.tenant(), command.command().kind().subject(), command.stream()));
        }
        for (Revision revision : proposal.precondition()) {
          heads.add(RowKeys.head(revision.tenant(), revision.subject(), revision.stream()));
        }
      }
    }
    Map<ByteBuffer, byte @Nullable []> records = read(Family.REQUESTS, requests, readMany);
    newRequests.forEach(request -> records.put(ByteBuffer.wrap(request), null));
    return new Prefetch(readOne, records, read(Family.HEADS, heads, readMany));
  }

  private static Map<ByteBuffer, byte @Nullable []> read(Family family, List<byte[]> requested,
      BiFunction<Family, List<byte[]>, List<byte @Nullable []>> readMany) {
    List<byte[]> sorted = new ArrayList<>(requested);
    sorted.sort(Arrays::compareUnsigned);
    List<byte[]> keys = new ArrayList<>(sorted.size());
    for (byte[] key : sorted) {
      if (keys.isEmpty() || !Arrays.equals(keys.getLast(), key)) {
        keys.add(key);
      }
    }
    Map<ByteBuffer, byte @Nullable []> rows = HashMap.newHashMap(keys.size());
    List<byte @Nullable []> values = keys.isEmpty() ? List.of() : readMany.apply(family, keys);
    for (int i = 0; i < keys.size(); i++) {
      rows.put(ByteBuffer.wrap(keys.get(i)), values.get(i));
    }
    return rows;
  }

  @Override
  public byte @Nullable [] apply(Family family, byte[] key) {
    Map<ByteBuffer, byte @Nullable []> prefetched = switch (family) {
      case REQUESTS -> requests;
      case HEADS -> heads;
      default -> Map.of();
    };
    if (prefetched.isEmpty()) {
      return readOne.apply(family, key);
    }
    ByteBuffer row = ByteBuffer.wrap(key);
    byte[] value = prefetched.get(row);
    return value != null || prefetched.containsKey(row) ? value : readOne.apply(family, key);
  }
}
