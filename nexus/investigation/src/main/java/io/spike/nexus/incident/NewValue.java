package io.spike.nexus.incident;

import io.spike.nexus.rewrite.Location;
import java.util.regex.Pattern;

/** Checks the value that a person gives in place of a credential. */
final class NewValue {

  /** Why a plan has no writes. It is reported in a successful response, so that the reads behind it are recorded. */
  static final class RejectedException extends Exception {
    private static final long serialVersionUID = 1L;

    final String reason;
    final boolean isConflict;

    RejectedException(String reason, boolean isConflict) {
      super(null, null, false, false);
      this.reason = reason;
      this.isConflict = isConflict;
    }
  }

  /** A shorter value can occur in a new one by chance. */
  private static final int MIN_DISTINCTIVE_LENGTH = 8;
  private static final Pattern QUOTED = Pattern.compile("([\"']).+\\1");

  private NewValue() {}

  static String normalize(String text) throws RejectedException {
    String value = text.replace("\r\n", "\n").replaceFirst("\\n++\\z", "");
    if (value.isEmpty()) {
      throw rejected("is empty");
    }
    if (!value.equals(value.strip()) || value.chars().anyMatch(c -> c != '\n' && Character.isISOControl(c))) {
      throw rejected("starts or ends with white space, or has a control character; remove that");
    }
    if (value.codePoints().anyMatch(c -> Character.getType(c) == Character.FORMAT)) {
      throw rejected("has an invisible character, such as a zero-width space; type it, or copy it from its provider");
    }
    return value;
  }

  /** Catches a whole file that is given for a credential inside one. */
  static void requireReplacementFor(String old, String value) throws RejectedException {
    if (value.equals(old)) {
      throw rejected("is the old one; create a new one at its provider");
    }
    if (old.length() >= MIN_DISTINCTIVE_LENGTH && value.contains(old)) {
      throw rejected("contains the old one; create a new one at its provider");
    }
    if (QUOTED.matcher(value).matches() && !QUOTED.matcher(old).matches()) {
      throw rejected("is in quotes, which would become part of it; remove them");
    }
    if (old.startsWith("-----BEGIN ") && !Location.isPemBlock(value)) {
      throw rejected("must be one PEM block, like the old one");
    }
    if (value.contains("\n") && !old.contains("\n")) {
      throw rejected("has several lines, but the old one has one; give only the credential");
    }
    if (old.matches("[\\w.+-]++@[\\w-]++\\.[\\w./-]++:\\S++") && !value.contains(":")) {
      throw rejected("must be USER:PASSWORD, like the old one, which starts with an email address");
    }
  }

  static RejectedException rejected(String reason) {
    return new RejectedException("the new value " + reason, false);
  }
}
