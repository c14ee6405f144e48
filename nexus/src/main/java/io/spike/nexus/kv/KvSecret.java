package io.spike.nexus.kv;

import io.spike.nexus.secret.MetadataReader;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.secret.Secret;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A secret as KV version 2 has it, without values. Immutable. Times are nanoseconds since 1970.
 *
 * @param secret null while no version was ever written
 * @param note sequence of the entry that holds its terms, 0 for none
 * @param own its terms
 * @param all those of all secrets of its tenant
 * @param now when this was asked
 */
public record KvSecret(@Nullable Secret secret, long note, MetadataFields own, MetadataFields all, long now) {

  /**
   * One version.
   *
   * @param state as it is stored
   * @param ends when its readers lost it, or will lose it; 0 for never
   * @param gone whether readers do not get it, for whatever reason
   */
  public record Version(Secret.Version state, long ends, boolean gone) {

    /** From 1. */
    public long number() {
      return state.number();
    }

    /** Whether its value is gone for good. */
    public boolean destroyed() {
      return state.destroyed() != 0;
    }
  }

  /** Whether there is anything: versions, or terms alone. */
  public boolean exists() {
    return newest() != 0 || own.created() != 0;
  }

  /** The highest version, live or not; 0 where there is none since all were removed. */
  public long newest() {
    return secret == null || secret.highest() <= own.removed() ? 0 : secret.highest();
  }

  /** The highest number ever given that a write expects which expects {@code newest}. */
  long expected(long newest) {
    return newest == 0 && secret != null ? Math.min(secret.highest(), own.removed()) : newest;
  }

  /** Whether the log has this version as the one that readers get. */
  boolean isCurrent(long number) {
    return secret != null && secret.isLive() && secret.current() == number;
  }

  /** A version that was not removed; 0 means the newest. */
  public Optional<Version> version(long number) {
    long wanted = number <= 0 ? newest() : number;
    return versions().stream().filter(version -> version.number() == wanted).findFirst();
  }

  /** All that were not removed, ascending. */
  public List<Version> versions() {
    return secret == null
        ? List.of()
        : secret.versions().stream().filter(version -> version.number() > own.removed()).map(this::of).toList();
  }

  private Version of(Secret.Version version) {
    long ends = version.deleted() != 0 ? version.deleted() : MetadataReader.end(version, own, all);
    return new Version(version, ends, version.destroyed() != 0 || ends != 0 && ends <= now);
  }

  /** A version that was just written, as its writer is told of it, though it may be gone already. */
  Version written(Secret.Version version) {
    return new Version(version, MetadataReader.end(version, own, all), false);
  }

  /** How many versions it keeps by its terms; {@code usual} where they say nothing. */
  public int kept(int usual) {
    int most = Math.max(own.maxVersions(), all.maxVersions());
    return most == 0 ? usual : most;
  }

  /** Whether a write must say what it expects. */
  public boolean casRequired() {
    return own.casRequired() || all.casRequired();
  }
}
