package io.spike.dev;

import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.keeper.KeeperClient;
import io.spike.keeper.KeeperException;
import io.spike.keeper.Shard;
import io.spike.keeper.ShardText;
import io.spike.store.crypto.SecretBytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the root key shards that the Keeper servers hold in a file, so that a development cluster can unseal after all
 * Keepers were stopped. Production has no such file. Thread-safe.
 */
final class DevShardFile implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DevShardFile.class);

  /** A newly started Keeper is slow on a busy machine. */
  private static final Duration RESTORE_TIMEOUT = Duration.ofSeconds(60);

  private final Path file;
  private final ClusterLayout layout;
  private final DevIdentities identities;
  private final Roles roles;
  private final SvidSource nexusIdentity;
  private final KeeperClient keepers;
  /** The last known shard of each Keeper as a line of the file, by index. */
  private final SortedMap<Integer, byte[]> shardLines = new TreeMap<>();
  private byte @Nullable [] storedContent;

  /** {@code file} holds one shard per line, in Go SPIKE's recovery file format. */
  DevShardFile(Path file, ClusterLayout layout, DevIdentities identities) {
    this.file = file;
    this.layout = layout;
    this.identities = identities;
    this.roles = Roles.from(Environment.trustRoots(identities.trustRoot()));
    this.nexusIdentity = identities.svidSource("/spike/nexus");
    this.keepers = client(nexusIdentity, KeeperClient.DEFAULT_TIMEOUT);
  }

  /** Whether an earlier run left shards. */
  boolean exists() {
    return Files.isRegularFile(file);
  }

  /** Sends each Keeper its shard, as Bootstrap does. They must be listening and empty. */
  synchronized void restoreShards() throws IOException, DevException {
    byte[] text = Files.readAllBytes(file);
    List<Shard> shards = parse(text);
    try (SvidSource bootstrap = identities.svidSource("/spike/bootstrap");
        KeeperClient restoreClient = client(bootstrap, RESTORE_TIMEOUT)) {
      for (Shard shard : shards) {
        restoreClient.contribute(shard.index(), shard.value(), false);
        shardLines.put(shard.index(), toLine(shard));
      }
      storedContent = text;
    } catch (KeeperException e) {
      throw new DevException("cannot restore the shards to the Keepers: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new DevException("interrupted while restoring the shards to the Keepers", e);
    } finally {
      shards.forEach(Shard::close);
    }
  }

  /**
   * Rewrites the file if the Keepers' shards changed, as after a root key rotation. Keeps the stored shard of a Keeper
   * that is down or empty, provided that a threshold of Keepers responds.
   *
   * @return whether all Keepers returned their shard
   */
  synchronized boolean refresh() throws IOException {
    int responses = fetchShards();
    if (responses < layout.threshold() || shardLines.size() < layout.keepers().size())
      return false;
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    shardLines.values().forEach(text::writeBytes);
    byte[] content = text.toByteArray();
    if (!Arrays.equals(content, storedContent)) {
      write(content);
      storedContent = content;
    }
    return responses == layout.keepers().size();
  }

  /** Refreshes the file, if any, before a Keeper or the cluster stops: the root key may have been rotated. */
  synchronized void refreshBeforeStop() throws DevException {
    try {
      if (exists())
        refresh();
    } catch (IOException e) {
      throw new DevException("the Keepers' shards cannot be written to " + file + ": " + e.getMessage(), e);
    }
  }

  private void write(byte[] text) throws IOException {
    Path temporaryFile = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(temporaryFile);
    Files.createFile(temporaryFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    Files.write(temporaryFile, text);
    Files.move(temporaryFile, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** The number of Keepers that returned a shard. */
  private int fetchShards() {
    int responses = 0;
    try {
      for (int index = 1; index <= keepers.size(); index++) {
        if (fetchShard(index))
          responses++;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return responses;
  }

  private boolean fetchShard(int index) throws InterruptedException {
    try {
      Optional<SecretBytes> value = keepers.fetchShard(index);
      if (value.isEmpty())
        return false;
      try (Shard shard = new Shard(index, value.get())) {
        shardLines.put(index, toLine(shard));
      }
      return true;
    } catch (KeeperException e) {
      LOG.debug("keeping the stored shard of a Keeper: {}", e.getMessage());
      return false;
    }
  }

  private static byte[] toLine(Shard shard) {
    byte[] text = ShardText.print(shard);
    byte[] line = Arrays.copyOf(text, text.length + 1);
    line[text.length] = '\n';
    Arrays.fill(text, (byte) 0);
    return line;
  }

  /** Closes the Keeper connections; keeps the file. */
  @Override
  public void close() {
    keepers.close();
    nexusIdentity.close();
  }

  private KeeperClient client(SvidSource identity, Duration timeout) {
    List<URI> addresses = layout.keepers().stream().map(keeper -> URI.create(keeper.address())).toList();
    return new KeeperClient(identity, roles, addresses, timeout);
  }

  private List<Shard> parse(byte[] text) throws DevException {
    List<Shard> shards = new ArrayList<>();
    int start = 0;
    for (int i = 0; i < text.length; i++) {
      if (text[i] != '\n')
        continue;
      byte[] line = Arrays.copyOfRange(text, start, i);
      start = i + 1;
      try {
        shards.add(ShardText.parse(line));
      } catch (IllegalArgumentException e) {
        shards.forEach(Shard::close);
        throw new DevException(file + " is damaged: " + e.getMessage(), e);
      } finally {
        Arrays.fill(line, (byte) 0);
      }
    }
    return shards;
  }
}
