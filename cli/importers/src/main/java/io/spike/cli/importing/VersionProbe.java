package io.spike.cli.importing;

import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretVersion;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Reconstructs a secret's versions from Go SPIKE's SQLite backend, which loses version numbers: its metadata shows one
 * arbitrary version, as number 0, per call. Live numbers are found by reading each one. Timestamps are collected from
 * repeated metadata calls and assigned in order, since that backend never drops a version.
 */
final class VersionProbe {

  /** Above this, collecting all timestamps by chance would take too many calls. */
  private static final int MAX_PROBED_VERSIONS = 32;
  private static final int PROBES_PER_VERSION = 24;

  private final SpikeClient source;
  private final String path;
  private final SecretMetadataAnswer initialResponse;
  private final List<Long> liveVersions = new ArrayList<>();
  private final List<Long> deletedVersions = new ArrayList<>();
  private final TreeSet<Instant> times = new TreeSet<>();

  private VersionProbe(SpikeClient source, String path, SecretMetadataAnswer initialResponse) {
    this.source = source;
    this.path = path;
    this.initialResponse = initialResponse;
  }

  /** Throws {@link SpikeException}. */
  static SourceSecret read(SpikeClient source, String path, SecretMetadataAnswer initialResponse) {
    return new VersionProbe(source, path, initialResponse).read();
  }

  private SourceSecret read() {
    collectTimes(initialResponse);
    for (long number = 1; number <= initialResponse.metadata().currentVersion(); number++) {
      if (probe(number)) {
        liveVersions.add(number);
      } else {
        deletedVersions.add(number);
      }
    }
    for (int calls = liveVersions.size() > MAX_PROBED_VERSIONS ? 0 : PROBES_PER_VERSION * liveVersions.size(); calls > 0
        && !hasAllTimestamps(); calls--) {
      probe(0);
    }
    SortedMap<Long, Instant> found = new TreeMap<>();
    Iterator<Instant> inOrder = times.iterator();
    boolean complete = hasAllTimestamps();
    for (long number : liveVersions) {
      Instant time = complete ? inOrder.next() : initialResponse.metadata().createdTime();
      // Versions below the oldest count as pruned, although the server still returns them.
      if (number >= initialResponse.metadata().oldestVersion())
        found.put(number, time);
    }
    return new SourceSecret(initialResponse.metadata(), found, deletedVersions, complete);
  }

  private boolean hasAllTimestamps() {
    return times.size() == liveVersions.size();
  }

  /** Whether the version is readable. Also collects the timestamp that the response happens to show. */
  private boolean probe(long number) {
    try {
      collectTimes(source.metadata(path, number));
      return true;
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_FOUND)
        throw e;
      return false;
    }
  }

  private void collectTimes(SecretMetadataAnswer response) {
    for (SecretVersion version : response.versions().values()) {
      if (version.deletedTime() == null)
        times.add(version.createdTime());
    }
  }
}
