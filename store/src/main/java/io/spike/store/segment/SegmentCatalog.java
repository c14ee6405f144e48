package io.spike.store.segment;

import io.spike.store.proto.BlockInfo;
import io.spike.store.proto.BlockTable;
import io.spike.store.proto.SectionList;
import io.spike.store.proto.SegmentInfo;
import io.spike.store.proto.StoredSection;
import io.spike.store.proto.TemporaryEntries;
import io.spike.store.rocks.Database;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.Rows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads the rows of {@link SegmentKeys}. Needs no key. */
public record SegmentCatalog(Rows rows) {

  public StorageState state() {
    return new StorageState(rows);
  }

  public Optional<byte[]> row(byte[] key) {
    return Optional.ofNullable(rows.get(Family.PAYLOADS, key));
  }

  public void scan(byte[] prefix, byte[] from, Database.RowVisitor row) {
    rows.scan(Family.PAYLOADS, prefix, from, row);
  }

  public void scanEach(List<byte[]> prefixes, Database.RowVisitor row) {
    rows.scanEach(Family.PAYLOADS, prefixes, row);
  }

  /** The tile of the packed range that includes {@code sequence}. */
  public Optional<Tile> tile(long sequence) {
    List<Tile> found = new ArrayList<>(1);
    rows.scan(Family.MERKLE, SegmentKeys.prefix(SegmentKeys.TILE), SegmentKeys.tile(sequence),
        (_, row) -> !found.add(Tile.decode(row)));
    return found.stream().findFirst();
  }

  /** The end of the newest packed range whose log time is at most {@code time}; 0 if there is none. */
  public long packedUpToTime(long time) {
    long low = 0;
    for (long high = state().packedUpTo(); low < high;) {
      Tile tile = tile((low + high + 1) >>> 1).orElseThrow();
      if (tile.time() <= time) {
        low = tile.last();
      } else {
        high = tile.first() - 1;
      }
    }
    return low;
  }

  public Optional<SegmentInfo> segment(long first) {
    return row(SegmentKeys.info(first)).map(row -> SegmentCodec.parse(SegmentInfo.parser(), row));
  }

  /** The first matching segment that begins at or after {@code from}. */
  public Optional<SegmentInfo> findSegment(long from, Predicate<SegmentInfo> matches) {
    return segments(from, matches, 1).stream().findFirst();
  }

  /** The matching segments, oldest first. */
  public List<SegmentInfo> segments(Predicate<SegmentInfo> matches) {
    return segments(0, matches, Integer.MAX_VALUE);
  }

  private List<SegmentInfo> segments(long from, Predicate<SegmentInfo> matches, int max) {
    List<SegmentInfo> found = new ArrayList<>();
    scan(SegmentKeys.prefix(SegmentKeys.INFO), SegmentKeys.info(from), (_, row) -> {
      SegmentInfo segment = SegmentCodec.parse(SegmentInfo.parser(), row);
      if (matches.test(segment)) {
        found.add(segment);
      }
      return found.size() < max;
    });
    return found;
  }

  public Optional<TemporaryEntries> temporaryEntries(long segment) {
    return row(SegmentKeys.temporary(segment)).map(row -> SegmentCodec.parse(TemporaryEntries.parser(), row));
  }

  /** The first sequences, from {@code from} on, of the packed ranges that still have temporary entries. */
  public List<Long> rangesWithTemporaryEntries(long from) {
    List<Long> ranges = new ArrayList<>();
    scan(SegmentKeys.prefix(SegmentKeys.TEMPORARY), SegmentKeys.temporary(from),
        (key, _) -> ranges.add(SegmentKeys.fields(key).getLong()));
    return ranges;
  }

  public List<BlockInfo> blocks(long segment) {
    return row(SegmentKeys.blockTable(segment)).map(row -> SegmentCodec.parse(BlockTable.parser(), row).getBlocksList())
        .orElse(List.of());
  }

  /** The sections of an {@link AccessBatch}; empty once it is packed. */
  public List<StoredSection> sections(long sequence) {
    return row(SegmentKeys.sections(sequence))
        .map(row -> SegmentCodec.parse(SectionList.parser(), row).getSectionsList()).orElse(List.of());
  }

  /** By tenant, the segments that were packed without its keys. Its summary lacks their records. */
  public Map<Integer, List<Long>> unsummarized() {
    Map<Integer, List<Long>> segments = new TreeMap<>();
    byte[] prefix = SegmentKeys.prefix(SegmentKeys.UNSUMMARIZED);
    scan(prefix, prefix, (key, _) -> {
      ByteBuffer fields = SegmentKeys.fields(key);
      long segment = fields.getLong();
      return segments.computeIfAbsent(fields.getInt(), _ -> new ArrayList<>()).add(segment);
    });
    return segments;
  }

  /** Whether sections, segments or the summary may still hold data under this key epoch of a tenant. */
  public boolean hasDataUnder(int tenant, int keyEpoch) {
    return row(SegmentKeys.oldestEpoch(tenant)).map(row -> ByteBuffer.wrap(row).getInt()).orElse(1) <= keyEpoch
        && state().enabled();
  }

  /** The sequence up to which a tenant's records are gone although its retention head does not say so; usually 0. */
  public long expiredBeforeRestore(int tenant) {
    return row(SegmentKeys.expiredBeforeRestore(tenant)).map(row -> ByteBuffer.wrap(row).getLong()).orElse(0L);
  }
}
