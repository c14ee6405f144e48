package io.spike.cli.importing;

import io.spike.api.SecretMetadata;
import io.spike.api.SecretMetadataAnswer;
import io.spike.client.SpikeClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A secret's metadata in the SPIKE deployment that is being imported from (the source).
 *
 * @param metadata of the whole secret
 * @param liveVersions the readable versions with their timestamps, ascending
 * @param deletedVersions the versions whose values are not returned
 * @param hasVersionTimestamps whether the timestamps are per version; otherwise all are the secret's
 */
record SourceSecret(SecretMetadata metadata, SortedMap<Long, Instant> liveVersions, List<Long> deletedVersions,
    boolean hasVersionTimestamps) {

  /** Throws {@link io.spike.client.SpikeException}; "not found" if no version is live. */
  static SourceSecret read(SpikeClient source, String path) {
    SecretMetadataAnswer response = source.metadata(path, 0);
    if (response.versions().keySet().stream().anyMatch(number -> number < 1))
      return VersionProbe.read(source, path, response);
    SortedMap<Long, Instant> liveVersions = new TreeMap<>();
    List<Long> deletedVersions = new ArrayList<>();
    response.versions().forEach((number, version) -> {
      if (version.deletedTime() == null) {
        liveVersions.put(number, version.createdTime());
      } else {
        deletedVersions.add(number);
      }
    });
    return new SourceSecret(response.metadata(), liveVersions, deletedVersions, true);
  }

  /** The secret's version limit; 0 if it is out of range. */
  long maxVersions() {
    long reported = metadata.maxVersions();
    return reported < 1 || reported > 10_000 ? 0 : reported;
  }
}
