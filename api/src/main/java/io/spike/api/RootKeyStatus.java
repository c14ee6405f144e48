package io.spike.api;

import org.jspecify.annotations.Nullable;

/**
 * The root key's status in a {@link ClusterAnswer}.
 *
 * @param epoch the current root epoch, from 1
 * @param recovery the root epoch whose recovery shards were last exported or stored for holders; 0 for none
 * @param rotation a rotation's progress and what it is waiting for, as a clause; null if none is in progress
 * @param holders null if none was ever registered, or the responding node is sealed
 */
@Json
public record RootKeyStatus(long epoch, long recovery, @OmitEmpty @Nullable String rotation,
    @OmitEmpty @Nullable HoldersResponse holders) {

  /** Whether holders receive new root keys, so that nobody needs to export shards. */
  public boolean hasReadyHolders() {
    return holders != null && holders.ready();
  }
}
