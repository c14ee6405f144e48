package io.spike.nexus.backup;

import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.ShardHolder;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One holder's encrypted shard at the backup target. Nothing deletes these files: they are small, and a backup that was
 * saved or copied elsewhere has no other key.
 *
 * @param keyHash identifies the holder's encryption key
 */
public record HolderShardFile(String cluster, String history, long clusterEpoch, int rootEpoch, int setNumber,
    int threshold, String keyHash, String holder) {

  private static final String FOLDER = "shards/";
  private static final int MAX_BYTES = 16 * 1024;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Pattern FORMAT = Pattern.compile(FOLDER + "([0-9a-f]+)\\.([0-9a-f]+)-(\\d{1,18})"
      + "-root(\\d{1,9})-set(\\d{1,9})-need(\\d{1,2})-([0-9a-f]{8})-(" + ShardHolder.NAME + ")\\.asc");

  public static HolderShardFile of(BackupCatalog catalog, int rootEpoch, HolderRegistration registration,
      ShardHolder holder) {
    return new HolderShardFile(catalog.cluster(), catalog.history(), catalog.epoch(), rootEpoch,
        registration.setNumber(), registration.threshold(), hashOf(holder), holder.name());
  }

  /** Those of all clusters and histories. */
  public static List<HolderShardFile> list(BackupTarget target) throws IOException, InterruptedException {
    return parse(target.list(FOLDER));
  }

  public static List<HolderShardFile> list(BackupCatalog catalog) throws IOException, InterruptedException {
    return parse(catalog.target().list(FOLDER + catalog.cluster() + "." + catalog.history()));
  }

  private static List<HolderShardFile> parse(List<String> names) {
    return names.stream().map(FORMAT::matcher).filter(Matcher::matches)
        .map(name -> new HolderShardFile(name.group(1), name.group(2), Long.parseLong(name.group(3)),
            Integer.parseInt(name.group(4)), Integer.parseInt(name.group(5)), Integer.parseInt(name.group(6)),
            name.group(7), name.group(8)))
        .toList();
  }

  /** Of one history's files, those of the newest share set that has enough of them for a restore; empty for none. */
  public static List<HolderShardFile> newestUsableSet(List<HolderShardFile> files) {
    return files.stream().collect(Collectors.groupingBy(file -> List.of(file.rootEpoch, file.setNumber))).values()
        .stream().filter(set -> set.size() >= set.getFirst().threshold)
        .max(Comparator.comparing(List::getFirst,
            Comparator.comparingInt(HolderShardFile::rootEpoch).thenComparingInt(HolderShardFile::setNumber)))
        .orElse(List.of());
  }

  public String name() {
    return FOLDER + cluster + "." + history + "-" + clusterEpoch + "-root" + rootEpoch + "-set" + setNumber + "-need"
        + threshold + "-" + keyHash + "-" + holder + ".asc";
  }

  public boolean isEncryptedTo(ShardHolder candidate) {
    return keyHash.equals(hashOf(candidate));
  }

  private static String hashOf(ShardHolder holder) {
    return HexFormat.of().formatHex(Crypto.sha256().digest(holder.key().encryptionKey().toByteArray()), 0, 4);
  }

  public byte[] read(BackupTarget target) throws IOException, InterruptedException {
    return target.getBytes(name(), MAX_BYTES, TIMEOUT);
  }

  /** Returns only after the target has returned the same bytes. */
  public void writeAndReadBack(BackupTarget target, byte[] message) throws IOException, InterruptedException {
    target.putBytes(name(), message, TIMEOUT);
    if (!Arrays.equals(read(target), message)) {
      throw new IOException("the target returned other content for " + name());
    }
  }
}
