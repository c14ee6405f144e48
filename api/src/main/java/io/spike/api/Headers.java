package io.spike.api;

/**
 * The HTTP headers that this implementation adds to the API of the original Go SPIKE, whose clients neither send nor
 * read them.
 */
public final class Headers {

  /**
   * Request header: the idempotency key, so that a retry through any node takes effect once; see {@link
   * Validation#requestId}. The node generates one if it is absent, and every response carries it. On the routes that
   * Go SPIKE has too, it also selects the native rules for versions and new paths.
   */
  public static final String REQUEST_ID = "X-Spike-Request-Id";

  /** With the value 2, makes {@code secret/} KV version 2 for one request, although an alias serves version 1 there. */
  public static final String KV_VERSION = "X-Spike-Kv-Version";

  /**
   * Request header on secret reads (get, list, metadata): an {@link AsOf}, the point in time to read. Current
   * permissions apply.
   */
  public static final String AS_OF = "X-Spike-As-Of";

  /** Request header on reads: a {@link Consistency}. Ignored by writes. */
  public static final String CONSISTENCY = "X-Spike-Consistency";

  /**
   * Request header on secret writes: with the value {@code true}, the write is refused with {@link
   * ErrorCause#MANAGED_KEYS} if a rotation rule manages any key of the secret.
   */
  public static final String UNLESS_MANAGED = "X-Spike-Unless-Managed";

  /** On every response that reflects data: the {@link Position} that it reflects. */
  public static final String POSITION = "X-Spike-Position";

  /** The leader's HTTPS URL, if the responding node knows it. */
  public static final String LEADER = "X-Spike-Leader";

  /**
   * The comma-separated HTTPS URLs of all members that the responding node knows, each followed by {@code ;zone=NAME}
   * if it has a zone.
   */
  public static final String MEMBERS = "X-Spike-Members";

  /** The name of the responding node. */
  public static final String NODE = "X-Spike-Node";

  /** A {@link Reason}, on 503 responses. */
  public static final String REASON = "X-Spike-Reason";

  /** An {@link ErrorCause}, on error responses. */
  public static final String CAUSE = "X-Spike-Cause";

  /** An error or warning in printable ASCII, if there is one; never contains a secret value. */
  public static final String MESSAGE = "X-Spike-Message";

  /** On a 409 for a failed check-and-set: the current version, 0 for none. */
  public static final String CURRENT_VERSION = "X-Spike-Current-Version";

  /** On a 404 for a secret: the form-encoded path of an existing, visible secret that differs only in slashes. */
  public static final String NEIGHBOUR = "X-Spike-Neighbour";

  private static final int MAX_TEXT_LENGTH = 500;

  private Headers() {}

  /**
   * Makes text safe for a header: replaces anything but printable ASCII with a question mark, and truncates it to 500
   * characters.
   */
  public static String printable(String text) {
    int printableLength = 0;
    while (printableLength < text.length() && printableLength < MAX_TEXT_LENGTH
        && isPrintable(text.charAt(printableLength))) {
      printableLength++;
    }
    if (printableLength == text.length()) {
      return text;
    }
    StringBuilder out = new StringBuilder(Math.min(text.length(), MAX_TEXT_LENGTH)).append(text, 0, printableLength);
    for (int i = printableLength; i < text.length() && i < MAX_TEXT_LENGTH; i++) {
      out.append(isPrintable(text.charAt(i)) ? text.charAt(i) : '?');
    }
    return out.toString();
  }

  private static boolean isPrintable(char c) {
    return c >= ' ' && c <= '~';
  }
}
