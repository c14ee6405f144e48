package io.spike.rotator;

import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The minimum length of a password, and its minimum number of characters of each class. */
record PasswordPolicy(int length, int lettersOfEachCase, int digits, int symbols) {

  static final PasswordPolicy NONE = new PasswordPolicy(0, 0, 0, 0);

  private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
  private static final String DIGITS = "0123456789";
  /** No URL encoder changes these, and no shell expands them. */
  private static final String SYMBOLS = "-._";
  private static final SecureRandom RANDOM = new SecureRandom();

  PasswordPolicy withSymbol() {
    return new PasswordPolicy(length, lettersOfEachCase, digits, Math.max(1, symbols));
  }

  /** Always has both cases and a digit, for validators that the server does not report. */
  String generate(long size) throws RotationException {
    List<String> alphabets = new ArrayList<>();
    alphabets.addAll(Collections.nCopies(Math.max(1, lettersOfEachCase), UPPER));
    alphabets.addAll(Collections.nCopies(Math.max(1, lettersOfEachCase), LOWER));
    alphabets.addAll(Collections.nCopies(Math.max(1, digits), DIGITS));
    alphabets.addAll(Collections.nCopies(symbols, SYMBOLS));
    int minimum = Math.max(length, alphabets.size());
    if (size < minimum) {
      throw new RotationException(
          "the server requires passwords of at least " + minimum + " characters; raise the rule's --length");
    }
    alphabets.addAll(Collections.nCopies((int) size - alphabets.size(), UPPER + LOWER + DIGITS));
    // A leading hyphen would look like a flag.
    do {
      Collections.shuffle(alphabets, RANDOM);
    } while (alphabets.getFirst().equals(SYMBOLS));
    StringBuilder password = new StringBuilder();
    alphabets.forEach(alphabet -> password.append(alphabet.charAt(RANDOM.nextInt(alphabet.length()))));
    return password.toString();
  }

  boolean isMetBy(String password) {
    return password.length() >= length && count(password, UPPER) >= lettersOfEachCase
        && count(password, LOWER) >= lettersOfEachCase && count(password, DIGITS) >= digits
        && count(password, SYMBOLS) >= symbols;
  }

  private static long count(String password, String alphabet) {
    return password.chars().filter(character -> alphabet.indexOf(character) >= 0).count();
  }
}
