package io.spike.api.text;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and prints sizes such as {@code 2GiB}. */
public final class ByteSize {

  private static final Pattern SIZE = Pattern.compile("([0-9]{1,19}(?:\\.[0-9]{1,9})?) ?(?:([KMGT])(i?))?B?");
  private static final int UNIT_FACTOR = 1024;

  private ByteSize() {}

  /**
   * Parses bytes with an optional binary ({@code GiB}, {@code Gi}) or decimal ({@code GB}, {@code G}) unit.
   *
   * @throws IllegalArgumentException with a clause that quotes the text
   */
  public static long parse(String text) {
    Matcher size = SIZE.matcher(text);
    if (size.matches()) {
      BigDecimal unit = BigDecimal.valueOf("i".equals(size.group(3)) ? UNIT_FACTOR : 1000)
          .pow(size.group(2) == null ? 0 : "KMGT".indexOf(size.group(2)) + 1);
      // Rounded up, because 0 often means unlimited.
      BigInteger bytes = new BigDecimal(size.group(1)).multiply(unit).setScale(0, RoundingMode.UP).toBigInteger();
      if (bytes.bitLength() < Long.SIZE)
        return bytes.longValue();
    }
    throw new IllegalArgumentException("'" + text + "' is not a size such as 500MiB or 2GiB");
  }

  /** Rounds to a binary unit. */
  public static String format(long bytes) {
    double number = bytes;
    for (String unit : new String[]{"bytes", "KiB", "MiB", "GiB"}) {
      if (number < UNIT_FACTOR)
        return String.format(Locale.ROOT, number < 10 && !unit.equals("bytes") ? "%.1f %s" : "%.0f %s", number, unit);
      number /= UNIT_FACTOR;
    }
    return String.format(Locale.ROOT, "%.1f TiB", number);
  }
}
