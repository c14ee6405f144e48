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
 * Reconstructs a secret's versions from SPIKE's SQLite backend, which loses version numbers: its metadata shows one
 * arbitrary version, as number 0, per call. Live numbers are found by reading each one. Timestamps are collected from
 * repeated metadata calls and assigned in order, since that backend never drops a version.
 */
final class VersionProbe {

  /** Above this, collecting all timestamps by chance would take too many calls. */
  private static final int MAX_PROBED_VERSIONS = 32;
  private static final int PROBES_PER_VERSION = 24;

  private final SpikeClient source;
  private final String path;
  private final SecretMetadataAnswer first;
  private final List<Long> live = new ArrayList<>();
  private final List<Long> deleted = new ArrayList<>();
  private final TreeSet<Instant> times = new TreeSet<>();

  private VersionProbe(SpikeClient source, String path, SecretMetadataAnswer first) {
    this.source = source;
    this.path = path;
    this.first = first;
  }

  /** Throws {@link SpikeException}. */
  static SourceSecret read(SpikeClient source, String path, SecretMetadataAnswer first) {
    return new VersionProbe(source, path, first).read();
  }

  private SourceSecret read() {
    collectTimes(first);
    for (long number = 1; number <= first.metadata().currentVersion(); number++) {
      if (probe(number)) {
        live.add(number);
      } else {
        deleted.add(number);
      }
    }
    for (int calls = live.size() > MAX_PROBED_VERSIONS ? 0 : PROBES_PER_VERSION * live.size(); calls > 0
        && !isComplete(); calls--) {
      probe(0);
    }
    SortedMap<Long, Instant> found = new TreeMap<>();
    Iterator<Instant> inOrder = times.iterator();
    boolean complete = isComplete();
    for (long number : live) {
      Instant time = complete ? inOrder.next() : first.metadata().createdTime();
      // Versions below the oldest count as pruned, although the server still returns them.
      if (number >= first.metadata().oldestVersion())
        found.put(number, time);
    }
    return new SourceSecret(first.metadata(), found, deleted, complete);
  }

  private boolean isComplete() {
    return times.size() == live.size();
  }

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
