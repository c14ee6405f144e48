package io.spike.cli.importing;

import io.spike.api.wire.GoTime;
import java.time.Instant;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The state of a version in the metadata of Vault's API, from most to least readable. */
enum VersionState {
  LIVE, DELETED, DESTROYED;

  static VersionState of(VaultFields version) {
    if (version.isTrue("destroyed"))
      return DESTROYED;
    String deletionTime = version.text("deletion_time");
    return !deletionTime.isEmpty() && GoTime.parse(deletionTime).isBefore(Instant.now()) ? DELETED : LIVE;
  }

  static NavigableMap<Long, VersionState> ofAll(VaultFields metadata) {
    VaultFields versions = metadata.object("versions");
    NavigableMap<Long, VersionState> states = new TreeMap<>();
    versions.names().forEach(number -> states.put(Long.valueOf(number), of(versions.object(number))));
    return states;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
