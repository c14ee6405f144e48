package io.spike.nexus.backup;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A versioned bucket as if nothing had been deleted or overwritten. Nodes never change a backup or an increment, so its
 * oldest version is the one that they wrote. A name must be listed before it is read.
 */
final class OriginalVersions implements BackupTarget {

  private final BucketTarget bucket;
  private final Map<String, String> versionsByName = new ConcurrentHashMap<>();

  OriginalVersions(BucketTarget bucket) {
    this.bucket = bucket;
  }

  @Override
  public Map<String, String> listTags(String prefix, String after) throws IOException, InterruptedException {
    // A move's marker is withdrawn by deleting it.
    if (prefix.startsWith(MoveMarkers.PREFIX)) {
      return bucket.listTags(prefix, after);
    }
    Map<String, String> versions = bucket.listOldestVersions(prefix, after);
    versionsByName.putAll(versions);
    return versions;
  }

  @Override
  public InputStream get(String name) throws IOException, InterruptedException {
    return bucket.get(name, versionsByName.get(name));
  }

  @Override
  public byte[] getBytes(String name, int maxBytes, Duration timeout) throws IOException, InterruptedException {
    return bucket.getBytes(name, versionsByName.get(name), maxBytes, timeout);
  }

  @Override
  public void put(String name, Path file) throws IOException, InterruptedException {
    bucket.put(name, file);
  }

  @Override
  public void putBytes(String name, byte[] content, Duration timeout) throws IOException, InterruptedException {
    bucket.putBytes(name, content, timeout);
  }

  @Override
  public void delete(String name) throws IOException, InterruptedException {
    bucket.delete(name);
  }
}
