package io.spike.nexus.inspect.value;

import java.util.regex.Pattern;

/** Classifies a single value by its name and its form. */
final class Shapes {

  /** Longer values are no settings. This also bounds the time of a pattern. */
  private static final int MAX_SETTING = 256;
  private static final int MIN_RANDOM = 8;
  private static final int MIN_RANDOM_PIECE = 12;
  private static final ByteSet VOWELS = ByteSet.of("aeiouyAEIOUY");
  private static final ByteSet HEX = ByteSet.DIGITS.with("abcdefABCDEF");
  private static final ByteSet IDENTIFIER = ByteSet.ALPHANUMERIC.with("-_. ");
  /** Passwords have these, and names, paths and addresses do not. */
  private static final ByteSet RARE_SYMBOLS = ByteSet.of("!$^*#~");

  private static final String HOST = "(?:[a-z0-9_*-]++\\.)+[a-z]{2,13}\\.?(?::\\d{1,5})?";
  /** These often contain generated names. */
  private static final Pattern ADDRESS = Pattern
      .compile("(?:" + HOST + ",? ?)++|[\\w.+-]++@" + HOST + "|arn:[\\w-]++:\\S++|\\S+@sha256:\\p{XDigit}{64}");
  private static final Pattern ORDINARY = Pattern.compile(String.join("|",
      "(?i:true|false|yes|no|on|off|null|nil|none|enabled?|disabled?|auto|default|always|never|required?|optional)",
      "(?i:trace|debug|info|notice|warn|warning|error|fatal|critical|verbose|json|text|utf-?8|utc|https?|tcp|udp)",
      "(?i:prod|production|stage|staging|dev|development|test|qa|local|localhost|latest|main)",
      "-?\\d{1,5}(?:\\.\\d{1,5})?(?i: ?(?:[nmu]?s|[mhd%]|[kmgt]i?b?))?",
      "v?\\d{1,4}(?:\\.\\d{1,4}){1,3}(?:[/:]\\d{1,5}|-[A-Za-z]++[.\\d]*+)?",
      "[a-z][a-z0-9-]*+:\\d{2,5}",
      "\\d{4}-\\d\\d-\\d\\d(?:[T ][\\d:.+Z-]++)?",
      "[a-z]{2}(?:-gov)?-[a-z]++-\\d[a-z]?|[a-z]++-(?:north|south|east|west|central)++\\d(?:-[a-z])?",
      "[a-z]{2}[-_][A-Z]{2}(?:\\.UTF-8)?|(?:Africa|America|Asia|Australia|Europe|Pacific|Etc)/\\w++",
      "(?:application|text|image)/[a-z.+-]++",
      "(?:\\.{0,2}|~)(?:/[\\w.-]++)++/?|[a-z./-]*/\\*{1,2}"));
  private static final ByteSet PLACEHOLDER_START = ByteSet.of("${<");
  private static final Pattern PLACEHOLDER = Pattern
      .compile("\\$\\{[\\w.-]++:?}|\\$\\(?[A-Z]++(?:_[A-Z0-9]++)++\\)?|\\$?\\{\\{[^{}]++}}|<[A-Za-z_ -]++>");
  private static final Pattern ABSENT = Pattern.compile("(?i)true|false|null|nil|none|~");
  private static final Pattern PASSPHRASE = Pattern.compile("[A-Za-z]{3,}+(?:[ -][A-Za-z]{3,}+){2,}+");
  private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private Shapes() {}

  static Sensitivity classify(Slice value, NameKind name) {
    if (name == NameKind.CREDENTIAL) {
      return isDistinctive(value) ? Sensitivity.DISTINCTIVE : Sensitivity.NAMED;
    }
    if (name == NameKind.PUBLIC || isAbsent(value)) {
      return Sensitivity.SETTING;
    }
    if (isRandom(value) && !matches(ADDRESS, value)) {
      return Sensitivity.DISTINCTIVE;
    }
    if (name == NameKind.SETTING) {
      return Sensitivity.SETTING;
    }
    if (name == NameKind.NONE || isOrdinary(value)) {
      return Sensitivity.PLAIN;
    }
    return name == NameKind.ENCODED || isPasswordLike(value) ? Sensitivity.UNKNOWN : Sensitivity.DOUBTFUL;
  }

  static boolean isOrdinary(Slice value) {
    return matches(ORDINARY, value) || matches(ADDRESS, value);
  }

  /** Whether a field of a text says that it has no value, or that the value is elsewhere. */
  static boolean isAbsent(Slice value) {
    Slice word = value.strip(Words.SEPARATORS);
    return (word.length() <= "false".length() && matches(ABSENT, word))
        || (PLACEHOLDER_START.has(value.at(value.from)) && matches(PLACEHOLDER, value));
  }

  private static boolean matches(Pattern pattern, Slice value) {
    return value.length() <= MAX_SETTING && pattern.matcher(value).matches();
  }

  /** Whether a password is unlikely to be also a user name, a database name or the like. */
  private static boolean isDistinctive(Slice password) {
    return password.length() >= 2 * MIN_RANDOM
        || (password.length() >= MIN_RANDOM && (password.skip(IDENTIFIER, password.from) < password.to
            || (password.hasAny(ByteSet.DIGITS) && password.hasAny(ByteSet.LETTERS))))
        || isRandom(password);
  }

  private static boolean isPasswordLike(Slice value) {
    if ((value.length() > MAX_SETTING && !value.contains(","))
        || (value.length() >= 20 && matches(PASSPHRASE, value))) {
      return true;
    }
    return value.length() >= 6 && value.hasAny(ByteSet.LETTERS) && !value.hasAny(ByteSet.WHITESPACE)
        && (value.skip(ByteSet.ALPHANUMERIC, value.from) == value.to
            ? value.hasAny(ByteSet.DIGITS)
            : value.hasAny(RARE_SYMBOLS) || value.contains("@"));
  }

  static boolean isRandom(Slice value) {
    if (value.length() < MIN_RANDOM) {
      return false;
    }
    int runs = 0;
    int segments = 0;
    for (int start = value.find(ByteSet.ALPHANUMERIC, value.from); start < value.to; runs++) {
      Slice run = value.range(start, value.skip(ByteSet.ALPHANUMERIC, start));
      int count = countSegments(run);
      // Short identifiers, such as the name of an option or an account, look random too.
      boolean isLongEnough = run.length() >= MIN_RANDOM_PIECE
          || (run.length() == value.length() && run.hasAny(ByteSet.LOWER) && run.hasAny(ByteSet.UPPER));
      if ((isLongEnough && isRandomRun(run, count)) || (run.length() == 8 && value.at(run.to) == '-'
          && matches(UUID, value.range(start, Math.min(value.to, start + 36))))) {
        return true;
      }
      segments += count;
      start = value.find(ByteSet.ALPHANUMERIC, run.to);
    }
    if (value.hasAny(ByteSet.WHITESPACE) || !value.hasAny(ByteSet.LETTERS)) {
      return false;
    }
    boolean hasMixedCase = value.hasAny(ByteSet.UPPER) && value.hasAny(ByteSet.LOWER);
    boolean hasDigit = value.hasAny(ByteSet.DIGITS);
    // Symbols cut a generated password into runs that are too short to decide on.
    return (value.hasAny(RARE_SYMBOLS) && (hasMixedCase || hasDigit))
        || (hasMixedCase && value.length() >= 12 && segments >= runs + 4 && 3 * segments > value.length());
  }

  private static boolean isRandomRun(Slice run, int segments) {
    int length = run.length();
    if (!run.hasAny(ByteSet.LETTERS)) {
      // Longer than a time in milliseconds.
      return length > 13;
    }
    boolean hasDigit = run.hasAny(ByteSet.DIGITS);
    boolean isLong = length >= 2 * MIN_RANDOM;
    // The longer a name is, the less likely all its words are short.
    int wordLength = !isLong ? 3 : hasDigit ? 6 : 4;
    // Abbreviations make a short name in camel case unpronounceable too.
    boolean needsVowels = length >= 20 || run.hasAny(ByteSet.LOWER) != run.hasAny(ByteSet.UPPER);
    return (segments >= 4 && wordLength * segments > length)
        || (hasDigit && length >= MIN_RANDOM_PIECE && run.skip(HEX, run.from) == run.to)
        || (hasDigit && length >= 24 && segments >= 3) || (needsVowels && isUnpronounceable(run));
  }

  /** Counts the words of camel case and the numbers. Random text has many short ones. */
  private static int countSegments(Slice run) {
    int count = 0;
    for (int at = run.from; at < run.to; count++) {
      int capitals = run.skip(ByteSet.UPPER, at);
      at = ByteSet.DIGITS.has(run.at(at))
          ? run.skip(ByteSet.DIGITS, at)
          : capitals - at > 1 && ByteSet.LOWER.has(run.at(capitals)) ? capitals - 1 : run.skip(ByteSet.LOWER, capitals);
    }
    return count;
  }

  private static boolean isUnpronounceable(Slice run) {
    int vowels = 0;
    int letters = 0;
    int consonantsInRow = 0;
    for (int i = run.from; i < run.to; i++) {
      boolean isLetter = ByteSet.LETTERS.has(run.at(i));
      boolean isVowel = VOWELS.has(run.at(i));
      letters += isLetter ? 1 : 0;
      vowels += isVowel ? 1 : 0;
      consonantsInRow = isLetter && !isVowel ? consonantsInRow + 1 : 0;
      if (consonantsInRow == 7) {
        return true;
      }
    }
    return (letters >= 10 && 5 * vowels < letters) || (letters >= 24 && 10 * vowels < 3 * letters);
  }
}
