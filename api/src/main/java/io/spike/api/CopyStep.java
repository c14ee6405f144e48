package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to copy one secret: read the source, write the settings, and write the values with check-and-set.
 *
 * @param source as planned; the copy must stop if its attributes have changed
 * @param destination as planned; its version is 0 if the copy creates it
 * @param version the source's version to read
 * @param overwrites whether it replaces other values, or metadata that was set on a path without a version
 * @param write what to write; null if the destination already has the result, as after an interrupted run
 * @param keys what happens to the destination's keys
 * @param replacesOlderVersion whether the destination has live versions, but not its newest
 * @param omitsNonSecretKeys whether the source has keys marked as not secret, which the caller may not mark at the destination
 * @param missingPermission what the caller would be denied when it carries out the step; empty if nothing
 */
@Json
public record CopyStep(SecretInfo source, SecretInfo destination, long version, boolean overwrites,
    @OmitEmpty @Nullable Write write, Keys keys, @OmitEmpty boolean replacesOlderVersion,
    @OmitEmpty boolean omitsNonSecretKeys, @OmitEmpty String missingPermission) {

  /**
   * The writes of a step.
   *
   * @param settings to send first, because a lifetime applies only to later versions; null if they stay
   * @param attributes to write atomically with the values, so that those are never readable without their binding and
   *     validity period; null for a plain write
   * @param renewBy the renewal date to write with the attributes; null for none
   */
  @Json
  public record Write(@OmitEmpty @Nullable WriteMetadataRequest settings,
      @OmitEmpty @Nullable SecretAttributes attributes, @OmitEmpty @Nullable Instant renewBy) {}

  /**
   * The keys that a step affects.
   *
   * @param copied for a copy of chosen keys, those that the destination lacks or has with another value
   * @param replaced those of them that it has with another value
   * @param missing the chosen keys that the source lacks
   * @param dropped the keys that the destination loses, as far as the caller may see them
   * @param managed the keys that a rotation rule writes, and that the copy may change
   */
  @Json
  public record Keys(@OmitEmpty List<String> copied, @OmitEmpty List<String> replaced, @OmitEmpty List<String> missing,
      @OmitEmpty List<String> dropped, @OmitEmpty List<String> managed) {}
}
