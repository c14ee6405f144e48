package io.spike.api.secret;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies the deletes of one command, so that they can be undone together. Each of them has a request ID of the form
 * {@code deletion-ID-SUFFIX}, where the ID has 12 hexadecimal digits. Servers that do not know the form ignore it.
 */
public record DeletionId(String value) {

  private static final Pattern REQUEST_ID = Pattern.compile("deletion-([0-9a-f]{12})-.+");
  /** The other four digits are a checksum of the folder, too short to reveal its name. */
  private static final int RANDOM_DIGITS = 8;
  private static final String REASON = "deletion ";

  public static DeletionId random() {
    return new DeletionId(UUID.randomUUID().toString().substring(24));
  }

  /** A random ID that {@link #isOfFolder} recognizes. */
  public static DeletionId randomForFolder(String prefix) {
    return forFolder(random().value.substring(0, RANDOM_DIGITS), prefix);
  }

  /** Whether it came from {@link #randomForFolder} with this prefix. */
  public boolean isOfFolder(String prefix) {
    return value.length() > RANDOM_DIGITS && equals(forFolder(value.substring(0, RANDOM_DIGITS), prefix));
  }

  private static DeletionId forFolder(String random, String prefix) {
    return new DeletionId(
        random + UUID.nameUUIDFromBytes((random + prefix).getBytes(StandardCharsets.UTF_8)).toString().substring(32));
  }

  public static Optional<DeletionId> fromRequestId(String requestId) {
    return Optional.of(REQUEST_ID.matcher(requestId)).filter(Matcher::matches).map(id -> new DeletionId(id.group(1)));
  }

  /** Reads {@link #reason}. */
  public static Optional<DeletionId> fromReason(String reason) {
    return reason.startsWith(REASON)
        ? Optional.of(new DeletionId(reason.substring(REASON.length())))
        : Optional.empty();
  }

  public String newRequestId() {
    return "deletion-" + value + "-" + UUID.randomUUID();
  }

  /** The reason that the log records for each delete. */
  public String reason() {
    return REASON + value;
  }
}
