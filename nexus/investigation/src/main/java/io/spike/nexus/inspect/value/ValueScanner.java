package io.spike.nexus.inspect.value;

import io.spike.store.crypto.Crypto;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the credentials and settings in one value, and in whatever it contains in encoded form. Takes time and memory in
 * proportion to the value. Closing it wipes what it decoded. Not thread-safe.
 */
final class ValueScanner implements AutoCloseable {

  /** Of fields within fields, and of encodings. */
  private static final int MAX_DEPTH = 12;
  private static final int MAX_DECODED_FACTOR = 6;
  /** Shorter pieces of a password would equal those of others by chance. */
  private static final int MIN_PIECE = 8;
  private static final String PASSWORD_OPTION = " -p";
  private static final ByteSet PADDING = ByteSet.of("=");
  private static final ByteSet USER = Syntax.NAME.with("@+$\\");

  private final List<Text> texts = new ArrayList<>();
  private final List<BareLine> bareLines = new ArrayList<>();
  private long decodingBudget;
  private boolean isComplete = true;
  private int depth;

  /** @param isComposite whether it has fields, so that a change to it need not change a credential */
  record Finding(Sensitivity sensitivity, boolean isComposite) {}

  /** A line without fields, which may be a passphrase or a recovery code. */
  private record BareLine(Text text, Slice range) {}

  /** Call it once. The caller keeps and wipes {@code value}. */
  Sensitivity scan(byte[] value, NameKind name) {
    decodingBudget = (long) MAX_DECODED_FACTOR * value.length + 4096;
    Text text = new Text(value);
    texts.add(text);
    Finding found = scanValue(text, text.content, name, false);
    for (Text each : List.copyOf(texts)) {
      addAttachedPasswords(each);
      addUnescapedLines(each, "\\:", Encodings::unescape);
      addUnescapedLines(each, "''", Encodings::undoubleQuotes);
    }
    boolean hasCredential = texts.stream().flatMap(each -> each.terms.stream())
        .anyMatch(term -> term.sensitivity().isSensitive() && !term.isComposite());
    if (hasCredential || bareLines.isEmpty() || name == NameKind.SETTING || name == NameKind.PUBLIC) {
      return found.sensitivity();
    }
    // Something in it is presumably secret, and nothing else qualifies.
    bareLines.forEach(line -> line.text().addTerm(line.range(), Sensitivity.UNKNOWN));
    return found.sensitivity().max(Sensitivity.UNKNOWN);
  }

  /** In {@code mysql -pPASSWORD}, no separator precedes the password. */
  private void addAttachedPasswords(Text text) {
    Slice all = text.content;
    for (int at = all.indexOf(PASSWORD_OPTION, all.from); at < all.to; at = all.indexOf(PASSWORD_OPTION, at + 1)) {
      int start = at + PASSWORD_OPTION.length();
      int end = all.find(ByteSet.WHITESPACE, start);
      if (end - start >= MIN_PIECE) {
        scanDecoded(addText(text, all.range(start, end), Arrays.copyOfRange(all.bytes, start, end)), NameKind.NONE);
      }
    }
  }

  /** In a .pgpass file, YAML or SQL, an escape can be inside a password that also has delimiters, so no field covers it. */
  private void addUnescapedLines(Text text, String escape, Function<Slice, byte @Nullable []> decoder) {
    Slice all = text.content;
    for (int at = all.indexOf(escape, all.from); at < all.to;) {
      int start = at;
      while (start > all.from && all.at(start - 1) != '\n') {
        start--;
      }
      Slice line = all.range(start, all.indexOf("\n", at));
      Text unescaped = addText(text, line, decoder.apply(line));
      if (unescaped != null) {
        // Its fields are unknown, so only a distinctive value may match.
        unescaped.mark(unescaped.content, Sensitivity.SETTING);
      }
      at = all.indexOf(escape, line.to);
    }
  }

  /** The value itself comes first. */
  List<Text> texts() {
    return texts;
  }

  /** False if a limit kept some text from being decoded. */
  boolean isComplete() {
    return isComplete;
  }

  Finding scanValue(Text text, Slice range, NameKind name, boolean isQuoted) {
    Slice value = range.strip(ByteSet.WHITESPACE);
    if (depth >= MAX_DEPTH || !value.strip(PADDING).hasAny(Syntax.DELIMITERS) || isEscaped(value, isQuoted)) {
      return scanSingle(text, value, name);
    }
    int firstTerm = text.terms.size();
    int firstBareLine = bareLines.size();
    Finding fields = scanFields(text, value, NameKind.OTHER);
    if (fields.isComposite() && name != NameKind.CREDENTIAL) {
      return fields;
    }
    if (fields.isComposite()) {
      // It may be a password that only looks as if it had fields.
      text.terms.add(new Text.Term(value, Shapes.classify(value, name), true));
      return new Finding(fields.sensitivity().max(Sensitivity.NAMED), true);
    }
    bareLines.subList(firstBareLine, bareLines.size()).clear();
    Sensitivity pieces = fields.sensitivity();
    List<Text.Term> added = text.terms.subList(firstTerm, text.terms.size());
    added.removeIf(term -> !term.sensitivity().isAtLeast(Sensitivity.NAMED) || term.range().length() < MIN_PIECE);
    if (!added.isEmpty() && (name == NameKind.PUBLIC || Shapes.isOrdinary(value))) {
      added.clear();
    }
    boolean hasPieces = !added.isEmpty();
    Finding whole = scanSingle(text, value, name);
    return hasPieces ? new Finding(whole.sensitivity().max(pieces), whole.isComposite()) : whole;
  }

  Finding scanFields(Text text, Slice range, NameKind otherFields) {
    depth++;
    Finding found = new FieldScanner(this, text, range, otherFields).scan();
    depth--;
    return found;
  }

  /** Whether its fields, if it has any, show only once it is unescaped. */
  private static boolean isEscaped(Slice value, boolean isQuoted) {
    if (!value.contains("\\")) {
      return false;
    }
    int escape = Math.min(value.indexOf("\\n", value.from), value.indexOf("\\\"", value.from));
    return isQuoted || (escape < value.indexOf("\"", value.from) && !value.contains("\n"));
  }

  /** Of a range without fields. */
  Finding scanSingle(Text text, Slice value, NameKind name) {
    Sensitivity own = Shapes.classify(value, name);
    byte[] unescaped = Encodings.unescape(value);
    byte[] decoded = unescaped != null ? unescaped : Encodings.percentDecode(value, false);
    Finding inner = decoded != null ? scanDecoded(addText(text, value, decoded), name) : scanBase64(text, value, name);
    if (unescaped == null && (decoded != null || name == NameKind.CREDENTIAL) && !value.hasAny(ByteSet.WHITESPACE)) {
      Text form = addText(text, value, Encodings.percentDecode(value, true));
      if (form != null) {
        form.addTerm(form.content, inner != null && inner.isComposite() ? Sensitivity.SETTING : own);
      }
    }
    if (inner != null && inner.isComposite()) {
      text.mark(value, Sensitivity.SETTING);
      return inner;
    }
    // An encoding makes any text look random.
    Sensitivity sensitivity = inner == null
        ? own
        : name == NameKind.CREDENTIAL ? own.max(inner.sensitivity()) : inner.sensitivity();
    if (name != NameKind.NONE || sensitivity.isSensitive()) {
      text.addTerm(value, sensitivity);
    }
    return new Finding(sensitivity, false);
  }

  /** Null unless it is base64 of text. */
  @Nullable
  Finding scanBase64(Text outer, Slice encoded, NameKind name) {
    Text text = addText(outer, encoded, Encodings.decodeBase64(encoded));
    if (text == null) {
      return null;
    }
    Slice content = text.content.strip(ByteSet.WHITESPACE);
    depth++;
    Finding found = scanValue(text, content,
        name == NameKind.OTHER || name == NameKind.NONE ? NameKind.ENCODED : name, false);
    int colon = content.skip(USER, content.from);
    // HTTP Basic authentication.
    if (content.at(colon) == ':' && colon > content.from && !content.hasAt(colon, "://") && !content.hasAt(colon, ": ")
        && !content.contains("\n") && !Shapes.isOrdinary(content)) {
      text.isLogin = true;
      scanSingle(text, content.range(content.from, colon), NameKind.SETTING);
      Finding password = scanSingle(text, content.range(colon + 1, content.to), NameKind.CREDENTIAL);
      found = new Finding(found.sensitivity().max(password.sensitivity()), found.isComposite());
    }
    depth--;
    return found;
  }

  private @Nullable Finding scanDecoded(@Nullable Text text, NameKind name) {
    if (text == null) {
      return null;
    }
    depth++;
    Finding found = scanValue(text, text.content, name, false);
    depth--;
    return found;
  }

  /** Takes ownership of the buffer. Null if there is none, or if it exceeds a limit. */
  @Nullable
  Text addText(Text outer, Slice encoded, byte @Nullable [] decoded) {
    if (decoded == null) {
      return null;
    }
    if (depth >= MAX_DEPTH || decoded.length > decodingBudget) {
      isComplete = false;
      Crypto.wipe(decoded);
      return null;
    }
    decodingBudget -= decoded.length;
    Text text = new Text(decoded);
    outer.decoded.add(new Text.Decoded(encoded, text));
    texts.add(text);
    return text;
  }

  boolean hasBareLines() {
    return !bareLines.isEmpty();
  }

  void addBareLine(Text text, Slice range) {
    if (range.hasAny(ByteSet.ALPHANUMERIC) && !Shapes.isOrdinary(range)) {
      bareLines.add(new BareLine(text, range));
    }
  }

  @Override
  public void close() {
    texts.stream().skip(1).forEach(text -> Crypto.wipe(text.content.bytes));
  }
}
