package io.spike.api;

import io.spike.api.secret.MaintenanceWindow;
import io.spike.api.secret.Validation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How and when the rotation controller replaces a secret's values. It names no host, user or program: those are in the
 * controller's own configuration.
 *
 * @param target the name of a database or program in that configuration; empty to only generate values
 * @param keys the keys that get new values; a database takes exactly one, its password
 * @param userKey the key that holds a database's user name
 * @param length the number of characters in a generated value
 * @param everySeconds the time between rotations; 0 to rotate only on request
 * @param maxWaitSeconds how long a scheduled rotation waits for identities that still hold the previous version
 * @param window when a routine rotation may start, as {@code [DAYS] HH:MM-HH:MM [ZONE]}; null for any time. In a request,
 *     null keeps the stored window and an empty string removes it
 * @param derivedKeys the keys that follow the rotated ones. A request adds these to the stored ones, or replaces them
 */
@Json
public record RotationRule(@OmitEmpty String target, List<String> keys, String userKey, long length,
    long everySeconds, long maxWaitSeconds, @OmitEmpty @Nullable String window,
    @OmitEmpty List<DerivedKey> derivedKeys) {

  private static final int MAX_KEYS = 16;
  static final int MAX_KEY_LENGTH = 128;
  private static final int MIN_LENGTH = 16;
  private static final int MAX_LENGTH = 256;
  private static final long MIN_INTERVAL = Duration.ofMinutes(1).toSeconds();
  private static final long MAX_INTERVAL = Duration.ofDays(3650).toSeconds();

  public RotationRule {
    keys = List.copyOf(keys);
    derivedKeys = List.copyOf(derivedKeys);
  }

  /** A rule without a window or derived keys. */
  public RotationRule(String target, List<String> keys, String userKey, long length, long everySeconds,
      long maxWaitSeconds) {
    this(target, keys, userKey, length, everySeconds, maxWaitSeconds, null, List.of());
  }

  /** The rotated keys and, with a target, the user's. */
  public List<String> credentialKeys() {
    return target.isEmpty() ? keys : Stream.concat(keys.stream(), Stream.of(userKey)).toList();
  }

  /** The other secrets that have derived keys, relative to the tenant and sorted. */
  public List<String> derivedPaths() {
    return derivedKeys.stream().map(DerivedKey::path).filter(path -> !path.isEmpty()).distinct().sorted().toList();
  }

  /** @param path as in {@link DerivedKey} */
  public List<DerivedKey> derivedKeysIn(String path) {
    return derivedKeys.stream().filter(each -> each.path().equals(path)).toList();
  }

  /** The first moment from {@code time} on at which the window allows a routine rotation. */
  public Instant nextOpen(Instant time) {
    return window == null || window.isEmpty() ? time : MaintenanceWindow.parse(window).nextOpen(time);
  }

  public static boolean isTargetName(String name) {
    return name.matches("[a-z0-9][a-z0-9-]{0,62}");
  }

  /** Null if the rule is valid. */
  public @Nullable String validationError() {
    if (!target.isEmpty() && !isTargetName(target))
      return "a target's name has up to 63 lowercase letters, digits and hyphens";
    if (keys.isEmpty() || keys.size() > MAX_KEYS || Set.copyOf(keys).size() < keys.size())
      return "a rule needs 1 to " + MAX_KEYS + " different keys to rotate";
    if (Stream.concat(keys.stream(), Stream.of(userKey))
        .anyMatch(key -> key.length() > MAX_KEY_LENGTH || Validation.keyName(key) != null))
      return "a rule's keys must be valid key names of at most " + MAX_KEY_LENGTH + " characters";
    if (!target.isEmpty() && keys.contains(userKey))
      return "the user's key cannot also be a key to rotate";
    if (length < MIN_LENGTH || length > MAX_LENGTH)
      return "the length must be " + MIN_LENGTH + " to " + MAX_LENGTH;
    if (everySeconds != 0 && (everySeconds < MIN_INTERVAL || everySeconds > MAX_INTERVAL))
      return "the time between rotations must be one minute to 3650 days";
    if (maxWaitSeconds < 0 || maxWaitSeconds > MAX_INTERVAL)
      return "the maximum wait must be 0 to 3650 days";
    if (derivedKeys.size() > MAX_KEYS
        || derivedKeys.stream().anyMatch(each -> derivedKeys.stream().filter(each::hasDestinationOf).count() > 1))
      return "a rule can have up to " + MAX_KEYS + " different derived keys";
    try {
      nextOpen(Instant.EPOCH);
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    }
    return derivedKeys.stream().flatMap(each -> Stream.ofNullable(each.validationError(this))).findFirst().orElse(null);
  }
}
