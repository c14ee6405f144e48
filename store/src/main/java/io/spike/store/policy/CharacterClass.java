package io.spike.store.policy;

/**
 * Finds the end of a bracketed character class in a policy's regular expression as RE2 does, so that no analysis
 * mistakes syntax for a member of a class.
 */
final class CharacterClass {

  private CharacterClass() {}

  /** The index after the class that opens at {@code start}; the pattern's length if it is not closed. */
  static int end(String pattern, int start) {
    int first = start + (pattern.startsWith("[^", start) ? 2 : 1);
    int at = first;
    while (at < pattern.length() && (at == first || pattern.charAt(at) != ']')) {
      int named = pattern.startsWith("[:", at) ? pattern.indexOf(":]", at) : -1;
      if (named >= 0) {
        at = named + 2;
        continue;
      }
      boolean isSet = pattern.charAt(at) == '\\' && at + 1 < pattern.length()
          && "dDsSwWpP".indexOf(pattern.charAt(at + 1)) >= 0;
      at = afterMember(pattern, at);
      // A range can end with '[', which then does not open a named class.
      if (!isSet && pattern.startsWith("-", at) && !pattern.startsWith("-]", at)) {
        at = afterMember(pattern, at + 1);
      }
    }
    return Math.min(pattern.length(), at + 1);
  }

  /** The index after the character or escape that starts here. */
  static int afterMember(String pattern, int at) {
    if (at + 1 >= pattern.length()) {
      return pattern.length();
    }
    if (pattern.charAt(at) != '\\') {
      return at + Character.charCount(pattern.codePointAt(at));
    }
    char escaped = pattern.charAt(at + 1);
    if (escaped == 'p' || escaped == 'P' || escaped == 'x') {
      return pattern.startsWith("{", at + 2)
          ? Math.max(at + 2, pattern.indexOf('}', at) + 1)
          : at + (escaped == 'x' ? 4 : 3);
    }
    int end = at + 2;
    while (isOctal(escaped) && end < Math.min(pattern.length(), at + 4) && isOctal(pattern.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isOctal(char c) {
    return c >= '0' && c <= '7';
  }
}
