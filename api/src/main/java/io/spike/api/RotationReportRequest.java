package io.spike.api;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A controller's report on a rotation.
 *
 * @param path the secret's path
 * @param event what happened
 * @param id that of the rotation in progress, as the controller last saw it; empty if there was none
 * @param version for {@code start}, the current version; for {@code finish}, the published one
 * @param leaseSeconds for {@code start}, how long no other controller may start; at most an hour
 * @param keepsPrevious for {@code finish}, whether the replaced credential still works
 * @param error for {@code fail}, the cause, which everyone who may read the secret's metadata sees
 * @param observes for {@code start}, whether the controller writes derived keys and will report an observation
 * @param observation for {@code finish}, what it found; null if the status has no {@code verification}
 * @param affectedUsers for {@code start}, the users whose credentials this attempt may end; an empty name stands for
 *     the credentials of a program
 */
@Json(required = {"path", "event"})
public record RotationReportRequest(String path, @JsonField(absent = "FAIL") Event event, @OmitEmpty String id,
    @OmitEmpty long version, @OmitEmpty long leaseSeconds, @OmitEmpty boolean keepsPrevious, @OmitEmpty String error,
    @OmitEmpty boolean observes, @OmitEmpty @Nullable RotationObservation observation,
    @OmitEmpty List<String> affectedUsers) {

  /** From a controller that reports no affected users. */
  public RotationReportRequest(String path, Event event, String id, long version, long leaseSeconds,
      boolean keepsPrevious, String error, boolean observes, @Nullable RotationObservation observation) {
    this(path, event, id, version, leaseSeconds, keepsPrevious, error, observes, observation, List.of());
  }
  /** From a controller that reports no observations. */
  public RotationReportRequest(String path, Event event, String id, long version, long leaseSeconds,
      boolean keepsPrevious, String error) {
    this(path, event, id, version, leaseSeconds, keepsPrevious, error, false, null);
  }

  /** The same report from a controller that reports observations. */
  public RotationReportRequest observing(@Nullable RotationObservation found) {
    return new RotationReportRequest(path, event, id, version, leaseSeconds, keepsPrevious, error, true, found,
        affectedUsers);
  }

  public RotationReportRequest withAffectedUsers(List<String> users) {
    return new RotationReportRequest(path, event, id, version, leaseSeconds, keepsPrevious, error, observes,
        observation, users);
  }

  public static RotationReportRequest start(Rotation seen, long currentVersion, Duration lease) {
    return new RotationReportRequest(seen.path(), Event.START, seen.id(), currentVersion, lease.toSeconds(), false, "");
  }

  public static RotationReportRequest finish(Rotation started, long version, boolean keepsPrevious) {
    return new RotationReportRequest(started.path(), Event.FINISH, started.id(), version, 0, keepsPrevious, "");
  }

  public static RotationReportRequest fail(Rotation seen, String error) {
    return new RotationReportRequest(seen.path(), Event.FAIL, seen.id(), 0, 0, false, error);
  }

  /** What a controller reports. */
  public enum Event {
    /** It starts or resumes a rotation. */
    START,
    /** It has published the new version. */
    FINISH,
    /** An attempt has failed. */
    FAIL;

    /** The string used in requests. */
    public String wire() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Parses a wire string; throws {@link IllegalArgumentException} if it is not recognized. */
    public static Event fromWire(String word) {
      return valueOf(word.toUpperCase(Locale.ROOT));
    }
  }
}
