package io.spike.store.rocks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keys from one to another, both included; null for no bound. Arrays are not copied. */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record KeyRange(byte @Nullable [] from, byte @Nullable [] to) {

  public static final KeyRange ALL = new KeyRange(null, null);

  /** Ranges that together cover this one, each with the start of about {@code bytes} of these files. */
  List<KeyRange> split(List<SmallFiles.TableFile> files, long bytes) {
    List<KeyRange> slices = new ArrayList<>();
    byte[] start = from;
    long sliceBytes = 0;
    for (SmallFiles.TableFile file : files.stream().filter(each -> contains(each.firstKey()))
        .sorted(Comparator.comparing(SmallFiles.TableFile::firstKey, Arrays::compareUnsigned)).toList()) {
      if (sliceBytes >= bytes) {
        slices.add(new KeyRange(start, file.firstKey()));
        start = file.firstKey();
        sliceBytes = 0;
      }
      sliceBytes += file.bytes();
    }
    slices.add(new KeyRange(start, to));
    return slices;
  }

  private boolean contains(byte[] key) {
    return (from == null || Arrays.compareUnsigned(key, from) >= 0)
        && (to == null || Arrays.compareUnsigned(key, to) <= 0);
  }
}
