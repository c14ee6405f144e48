package io.spike.nexus.inspect.value;

import io.spike.nexus.inspect.value.ValueScanner.Finding;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of text as a sequence of named fields, URLs, base64 blocks and other words, whatever its format is. It
 * only decides what is credential-like: a known credential is found in a text wherever it is. For one range.
 */
final class FieldScanner {

  /** A password can look like one unknown field by chance, but hardly like two. */
  private static final int COMPOSITE = 2;
  private static final int MIN_UNASSIGNED_VALUE = 6;
  private static final ByteSet SCHEME = Syntax.NAME.with("+");
  private static final ByteSet NOT_IN_USER = ByteSet.of(":/?#");
  private static final ByteSet AFTER_HOST = ByteSet.of("/?;#");
  private static final ByteSet AFTER_PATH = ByteSet.of("?;#&");
  private static final ByteSet BRACKETS = ByteSet.of("[{");
  private static final ByteSet AFTER_BRACKET = ByteSet.WHITESPACE.with(Syntax.QUOTES).with("[]{}");
  private static final ByteSet BLOCK_MARKERS = ByteSet.of("|>+-");
  private static final ByteSet NOT_PROSE = ByteSet.of("#;[<-/");

  private final ValueScanner scanner;
  private final Text text;
  private final Slice range;
  private final NameKind otherFields;
  private Sensitivity sensitivity = Sensitivity.PLAIN;
  /** The evidence that the range has fields. */
  private int structure;
  /** Of the current line. */
  private boolean isComment;
  private boolean hasField;
  /** The name of the list that is being read. */
  private NameKind listName = NameKind.NONE;
  /** The previous field's value, read as a name, for pairs such as {@code name: DB_PASSWORD, value: ...}. */
  private NameKind describedName = NameKind.OTHER;
  private @Nullable Slice describingValue;
  /** Failed searches are not repeated, which would take quadratic time. */
  private int noQuoteBefore;
  private int noBlockBefore;

  /** @param otherFields what a field counts as if its name says nothing */
  FieldScanner(ValueScanner scanner, Text text, Slice range, NameKind otherFields) {
    this.otherFields = otherFields;
    this.scanner = scanner;
    this.text = text;
    this.range = range;
  }

  Finding scan() {
    boolean hasLines = range.contains("\n");
    for (int at = range.from; at < range.to; at = range.skip(ByteSet.WHITESPACE, at)) {
      int start = at;
      int before = structure;
      hasField = false;
      isComment = range.at(at) == '#' || range.hasAt(at, "//");
      while (!Syntax.LINE_END.has(range.at(at))) {
        at = scanNext(at);
      }
      if (hasLines && structure == before && !hasField && !NOT_PROSE.has(range.at(start))) {
        scanner.addBareLine(text, range.range(start, at));
      }
    }
    return new Finding(sensitivity, hasLines || structure >= COMPOSITE);
  }

  /** Like all methods that scan, returns the index after what it has read. */
  private int scanNext(int at) {
    int close = closingQuote(at);
    if (close >= 0) {
      Slice quoted = range.range(at + 1, close);
      int value = Syntax.afterOperator(range, close + 1, true);
      if (value >= 0 && isName(quoted)) {
        structure += COMPOSITE;
        return scanField(quoted, value);
      }
      add(scanner.scanValue(text, quoted, listName, true));
      return close + 1;
    }
    if (Syntax.DELIMITERS.has(range.at(at))) {
      listName = range.at(at) == ']' ? NameKind.NONE : listName;
      return at + 1;
    }
    int end = scanBlock(at, NameKind.NONE);
    if (end < 0) {
      end = scanNamed(range.range(at, range.skip(Syntax.NAME, at)));
    }
    if (end < 0) {
      Slice word = range.range(at, Syntax.wordEnd(range, at));
      add(scanner.scanSingle(text, word, range.hasAt(at - 1, "</") ? NameKind.PUBLIC : listName));
      end = word.to;
    }
    return end;
  }

  /** -1 if the word is no name. */
  private int scanNamed(Slice name) {
    Slice scheme = range.range(name.from, range.skip(SCHEME, name.to));
    if (range.hasAt(scheme.to, "://")) {
      return scanUrl(scheme);
    }
    if (range.hasAt(name.from, "arn:")) {
      int end = Syntax.addressEnd(range, name.to + 1);
      text.addTerm(range.range(name.from, end), Sensitivity.SETTING);
      return end;
    }
    int next = range.at(name.to);
    if ((next != '=' && next != ':' && next != '>' && !ByteSet.BLANKS.has(next)) || !isName(name)) {
      return -1;
    }
    if (next == '>' && range.at(name.from - 1) == '<') {
      structure += COMPOSITE;
      return scanField(name, name.to + 1);
    }
    int value = Syntax.afterOperator(range, name.to, false);
    if (value >= 0) {
      return isPaddedBase64(name) ? -1 : scanField(name, value);
    }
    int end = next == ':' ? scanUserAndPassword(name) : -1;
    if (end >= 0 || next == '>' || Names.ofField(name) != NameKind.CREDENTIAL) {
      return end;
    }
    return next == ':' ? scanField(name, name.to + 1) : scanWithoutOperator(name);
  }

  /** A token can precede a colon or its padding, and can end like a known name by chance. */
  private static boolean isName(Slice word) {
    if (word.length() > Syntax.MAX_NAME || !word.hasAny(ByteSet.LETTERS) || word.contains("://")) {
      return false;
    }
    if (!Shapes.isRandom(word)) {
      return true;
    }
    boolean isMixed = word.hasAny(ByteSet.LOWER) && word.hasAny(ByteSet.UPPER) && word.hasAny(ByteSet.DIGITS);
    return !isMixed && Names.ofField(word) != NameKind.OTHER;
  }

  private boolean isPaddedBase64(Slice name) {
    return name.length() % 4 == 3 && range.at(name.to) == '=' && Syntax.DELIMITERS.has(range.at(name.to + 1))
        && !Syntax.QUOTES.has(range.at(name.to + 1)) && name.hasAny(ByteSet.LOWER) && name.hasAny(ByteSet.UPPER)
        && Names.ofField(name) == NameKind.OTHER;
  }

  private int scanField(Slice name, int afterOperator) {
    boolean isDescribed = name.length() == "value".length() && name.hasAt(name.from + 1, "alue");
    // Any other value could be a credential, which must not be shown as a name.
    Slice label = isDescribed && describingValue != null && describedName != NameKind.OTHER && isName(describingValue)
        ? describingValue
        : name;
    int end = scanField(name, afterOperator, isDescribed ? describedName : Names.ofField(name));
    text.labels.add(new Text.Label(range.range(afterOperator, end), label));
    return end;
  }

  private int scanField(Slice name, int afterOperator, NameKind kind) {
    structure += name.length() < 3 ? 0 : kind == NameKind.OTHER ? 1 : COMPOSITE;
    hasField = true;
    text.mark(name, Sensitivity.SETTING);
    listName = NameKind.NONE;
    describedName = NameKind.OTHER;
    int start = range.skip(ByteSet.BLANKS, afterOperator);
    if (BRACKETS.has(range.at(start)) && AFTER_BRACKET.has(range.at(start + 1)) && !range.hasAt(start, "{{")) {
      listName = range.at(start) == '[' ? kind : NameKind.NONE;
      return start + 1;
    }
    int marker = range.skip(BLOCK_MARKERS, start);
    if (marker > start && marker - start <= 2 && Syntax.LINE_END.has(range.at(marker))) {
      // YAML has the value on the following lines.
      return kind == NameKind.CREDENTIAL ? scanFieldValue(range.skip(ByteSet.WHITESPACE, marker), kind) : marker;
    }
    return scanFieldValue(start, kind == NameKind.OTHER ? otherFields : kind);
  }

  private int scanFieldValue(int start, NameKind kind) {
    int close = closingQuote(start);
    int end = close >= 0 ? -1 : scanBlock(Syntax.QUOTES.has(range.at(start)) ? start + 1 : start, kind);
    if (end >= 0) {
      return end;
    }
    Slice value = close >= 0 ? range.range(start + 1, close) : range.range(start, Syntax.valueEnd(range, start));
    Finding found = scanner.scanValue(text, value, unlessAbsent(kind, value), close >= 0);
    add(found);
    int blank = value.find(ByteSet.BLANKS, value.from);
    if (kind == NameKind.CREDENTIAL && !found.isComposite() && range.at(start - 1) == '=' && close < 0
        && blank < value.to && value.at(blank - 1) != '\\') {
      // A command line continues after the password.
      add(scanner.scanSingle(text, value.range(value.from, blank), kind));
    }
    if (kind != NameKind.CREDENTIAL && value.length() <= Syntax.MAX_NAME
        && value.skip(Syntax.NAME, value.from) == value.to) {
      describedName = Names.ofField(value);
      describingValue = value;
    }
    return close >= 0 ? close + 1 : value.to;
  }

  private static NameKind unlessAbsent(NameKind kind, Slice value) {
    return kind == NameKind.CREDENTIAL && Shapes.isAbsent(value) ? NameKind.PUBLIC : kind;
  }

  /** As in {@code --password x} or {@code Bearer x}. In the middle of a sentence, the next word is no credential. */
  private int scanWithoutOperator(Slice name) {
    int start = range.skip(ByteSet.BLANKS, name.to);
    int close = closingQuote(start);
    Slice value = close >= 0
        ? range.range(start + 1, close)
        : range.range(start, range.find(ByteSet.WHITESPACE, start));
    boolean isLast = Syntax.LINE_END.has(range.at(range.skip(ByteSet.BLANKS, value.to)));
    if (isComment || value.length() < MIN_UNASSIGNED_VALUE || value.at(value.from) == '-'
        || !(close >= 0 || isLast || name.at(name.from) == '-')) {
      return -1;
    }
    structure += COMPOSITE;
    text.mark(name, Sensitivity.SETTING);
    add(scanner.scanValue(text, value, unlessAbsent(NameKind.CREDENTIAL, value), close >= 0));
    return close >= 0 ? close + 1 : value.to;
  }

  /** {@code user:password@host} without a scheme; -1 if it is something else. */
  private int scanUserAndPassword(Slice user) {
    Slice near = range.range(user.from, Math.min(range.to, user.to + Syntax.MAX_NAME));
    int end = Syntax.passwordEnd(near.range(user.from, Syntax.addressEnd(near, user.to + 1)), user.to);
    if (end - user.to <= 4 || range.at(end - 1) == ':' || range.hasAt(end, "@sha256:")
        || range.hasAt(user.from, "mailto:")) {
      return -1;
    }
    structure += user.length() > 1 ? COMPOSITE : 0;
    add(scanner.scanSingle(text, user, NameKind.SETTING));
    scanPassword(range.range(user.to + 1, end));
    return end + 1;
  }

  private void scanPassword(Slice password) {
    add(scanner.scanSingle(text, password, unlessAbsent(NameKind.CREDENTIAL, password)));
  }

  private int scanUrl(Slice scheme) {
    structure += COMPOSITE;
    int start = scheme.to + "://".length();
    Slice url = range.range(start, Syntax.addressEnd(range, start));
    text.mark(range.range(scheme.from, url.to), Sensitivity.SETTING);
    int colon = url.find(NOT_IN_USER, start);
    int at = url.at(colon) == ':' ? Syntax.passwordEnd(url, colon) : -1;
    if (at >= 0) {
      scanPassword(url.range(colon + 1, at));
    } else {
      colon = url.range(start, colon).contains("@") ? url.indexOf("@", start) : start - 1;
      at = colon;
    }
    if (at >= start) {
      add(scanner.scanSingle(text, url.range(start, colon), NameKind.SETTING));
    }
    int hostEnd = url.find(AFTER_HOST, at + 1);
    text.addTerm(url.range(at + 1, hostEnd), Sensitivity.SETTING);
    int pathEnd = url.find(AFTER_PATH, hostEnd);
    Slice path = url.range(hostEnd, pathEnd);
    for (int segment = hostEnd + 1; segment < pathEnd;) {
      int end = path.indexOf("/", segment);
      add(scanner.scanValue(text, path.range(segment, end), NameKind.SETTING, false));
      segment = end + 1;
    }
    add(scanner.scanFields(text, url.range(pathEnd, url.to), NameKind.SETTING));
    return url.to;
  }

  /** A PEM block or wrapped base64 of text; -1 if there is none. Its lines mean nothing on their own. */
  private int scanBlock(int start, NameKind name) {
    if (range.hasAt(start, "-----BEGIN ")) {
      return scanPem(start);
    }
    int end = start < noBlockBefore ? -1 : Syntax.wrappedEnd(range, start);
    if (end < 0) {
      return -1;
    }
    noBlockBefore = end;
    Finding found = scanner.scanBase64(text, range.range(start, end), name);
    if (found == null) {
      // The last line may be the next field, with an empty value.
      while (range.at(end) != '\n' || end == noBlockBefore) {
        end--;
        if (end == start) {
          return -1;
        }
      }
      found = scanner.scanBase64(text, range.range(start, end), name);
    }
    if (found == null) {
      return -1;
    }
    structure += COMPOSITE;
    text.mark(range.range(start, end), Sensitivity.SETTING);
    add(found);
    return end;
  }

  private int scanPem(int start) {
    int labelEnd = range.indexOf("-----", start + 1);
    int bodyEnd = range.indexOf("-----", labelEnd + "-----".length());
    if (!range.hasAt(bodyEnd, "-----END ")) {
      return -1;
    }
    int end = Math.min(range.to, range.indexOf("-----", bodyEnd + 1) + "-----".length());
    Slice label = range.range(start, labelEnd);
    Sensitivity found = label.contains("CERTIFICATE") || label.contains("PUBLIC") || label.contains("PARAMETERS")
        ? Sensitivity.SETTING
        : Sensitivity.DISTINCTIVE;
    structure += COMPOSITE;
    text.mark(range.range(start, end), Sensitivity.SETTING);
    Text body = scanner.addText(text, range.range(start, end),
        Encodings.joinLines(range.range(labelEnd + "-----".length(), bodyEnd)));
    if (body != null) {
      body.addTerm(body.content, found);
    }
    sensitivity = sensitivity.max(found);
    return end;
  }

  /** -1 unless a quoted string starts here and ends on the same line. */
  private int closingQuote(int open) {
    if (!Syntax.QUOTES.has(range.at(open)) || ByteSet.ALPHANUMERIC.has(range.at(open - 1)) || open < noQuoteBefore) {
      return -1;
    }
    int close = Syntax.closingQuote(range, open);
    if (range.at(close) == range.at(open)) {
      return close;
    }
    noQuoteBefore = close;
    return -1;
  }

  private void add(Finding found) {
    sensitivity = sensitivity.max(found.sensitivity());
    structure += found.isComposite() ? COMPOSITE : 0;
  }
}
