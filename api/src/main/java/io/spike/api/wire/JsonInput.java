package io.spike.api.wire;

import io.spike.api.text.Utf8;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Base64;
import java.util.Deque;
import java.util.Locale;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.util.JsonRecyclerPools;

/**
 * Reads JSON as Go's decoder does, for compatibility with Go SPIKE; see the package documentation. If
 * {@link #beginObject} returns true, call {@link #nextField} until it returns null, consuming or {@link #skip}ping each
 * value, then call {@link #finish}. For one message; not thread-safe.
 */
final class JsonInput implements AutoCloseable {

  private static final int MAX_NESTING = 100;
  private static final int MAX_NUMBER = 1000;
  private static final int MAX_STRING = 64 * 1024 * 1024;

  /** Buffers and names are not reused across messages, because they may hold secrets. */
  private static final JsonFactory FACTORY = JsonFactory.builder()
      .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_NESTING).maxNumberLength(MAX_NUMBER)
          .maxStringLength(MAX_STRING).maxNameLength(MAX_STRING).build())
      .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
      .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
      .build();

  private final char[] text;
  private final JsonParser parser;

  /** Jackson reads characters in place, whereas it would allocate 8 KiB buffers for each message to read bytes. */
  private JsonInput(CharBuffer text) {
    this.text = text.array();
    this.parser = FACTORY.createParser(ObjectReadContext.empty(), this.text, text.arrayOffset(), text.remaining());
  }

  /** Positions before the first value; refuses an empty body. */
  static JsonInput of(byte[] json) throws BadMessageException {
    // Jackson would guess UTF-16 or UTF-32 from these; Go reads only UTF-8.
    boolean otherEncoding = json.length > 1 && (json[0] == 0 || json[1] == 0)
        || json.length > 2 && json[0] == (byte) 0xef && json[1] == (byte) 0xbb && json[2] == (byte) 0xbf;
    if (otherEncoding)
      throw new BadMessageException("the body must be JSON in UTF-8 without a byte order mark");
    byte[] repaired = Utf8.repair(json);
    JsonInput input = new JsonInput(StandardCharsets.UTF_8.decode(ByteBuffer.wrap(repaired)));
    if (repaired != json)
      Arrays.fill(repaired, (byte) 0);
    try {
      if (input.next() != null)
        return input;
    } catch (BadMessageException e) {
      input.close();
      throw e;
    }
    throw new BadMessageException("the body is empty; expected JSON");
  }

  /** Whether the current value is an object, now entered; false for null. Anything else is refused. */
  boolean beginObject(String field) throws BadMessageException {
    return begin(JsonToken.START_OBJECT, field, "an object");
  }

  /** The next field's name in lower case, positioned on its value; null at the end of the object. */
  @Nullable
  String nextField() throws BadMessageException {
    String name = nextKey();
    return name == null ? null : foldCase(name);
  }

  /** As {@link #nextField} for a Go map: the name as it is, without lone surrogates. */
  @Nullable
  String nextKey() throws BadMessageException {
    if (next() == JsonToken.END_OBJECT)
      return null;
    try {
      String name = parser.currentName();
      next();
      return Utf8.wellFormed(name);
    } catch (JacksonException e) {
      throw syntaxError(e);
    }
  }

  /** Skips the current value, whatever it is. */
  void skip() throws BadMessageException {
    try {
      parser.skipChildren();
    } catch (JacksonException e) {
      throw syntaxError(e);
    }
  }

  /** The current value, or {@code old} where it is null. */
  String string(String field, String old) throws BadMessageException {
    if (isNull())
      return old;
    expect(JsonToken.VALUE_STRING, field, "a string");
    try {
      return Utf8.wellFormed(parser.getString());
    } catch (JacksonException e) {
      throw syntaxError(e);
    }
  }

  /** The current value as UTF-8, never through a {@code String}; empty where it is null, as for values of a Go map. */
  byte[] utf8(String field) throws BadMessageException {
    if (isNull())
      return new byte[0];
    expect(JsonToken.VALUE_STRING, field, "a string");
    try {
      return Utf8.encode(parser.getStringCharacters(), parser.getStringOffset(), parser.getStringLength());
    } catch (JacksonException e) {
      throw syntaxError(e);
    }
  }

  /** The current object as UTF-8 text without whitespace, which the caller wipes; null where it is null. */
  byte @Nullable [] object(String field) throws BadMessageException {
    if (!beginObject(field))
      return null;
    int start = (int) parser.currentTokenLocation().getCharOffset();
    skip();
    byte[] sent = Utf8.encode(text, start, (int) parser.currentTokenLocation().getCharOffset() + 1 - start);
    try (RawJson compact = RawJson.parse(sent)) {
      return compact.bytes();
    } finally {
      Arrays.fill(sent, (byte) 0);
    }
  }

  /** The current value, or {@code old} where it is null; fractions, exponents and strings are refused. */
  long integer(String field, long old) throws BadMessageException {
    if (isNull())
      return old;
    expect(JsonToken.VALUE_NUMBER_INT, field, "an integer");
    try {
      return parser.getLongValue();
    } catch (InputCoercionException e) {
      throw new BadMessageException("field '" + field + "' does not fit in 64 bits");
    } catch (JacksonException e) {
      throw syntaxError(e);
    }
  }

  /** The current value, or {@code old} where it is null. */
  boolean bool(String field, boolean old) throws BadMessageException {
    if (isNull())
      return old;
    if (parser.currentToken() != JsonToken.VALUE_TRUE)
      expect(JsonToken.VALUE_FALSE, field, "true or false");
    return parser.currentToken() == JsonToken.VALUE_TRUE;
  }

  /** The current value, or {@code old} where it is null. */
  Instant time(String field, Instant old) throws BadMessageException {
    if (isNull())
      return old;
    try {
      return GoTime.parse(string(field, ""));
    } catch (DateTimeException ignored) {
      throw new BadMessageException("field '" + field + "' is not an RFC 3339 timestamp");
    }
  }

  /** Enters the current array of objects; false where it is null. Then {@link #nextElement} until false. */
  boolean beginArray(String field) throws BadMessageException {
    return begin(JsonToken.START_ARRAY, field, "an array");
  }

  /** Moves to the array's next element; false at its end. */
  boolean nextElement() throws BadMessageException {
    return next() != JsonToken.END_ARRAY;
  }

  /** Go's {@code []byte}: padded base64, in which line ends are ignored, or an array of 0 to 255; null where it is null. */
  byte @Nullable [] bytes(String field) throws BadMessageException {
    if (parser.currentToken() == JsonToken.START_ARRAY)
      return octets(field);
    if (isNull())
      return null;
    expect(JsonToken.VALUE_STRING, field, "base64");
    byte[] text = utf8(field);
    int length = removeLineEnds(text);
    byte[] digits = Arrays.copyOf(text, length);
    try {
      if (length % 4 == 0)
        return Base64.getDecoder().decode(digits);
      throw new BadMessageException("field '" + field + "' is not padded base64");
    } catch (IllegalArgumentException ignored) {
      throw new BadMessageException("field '" + field + "' is not padded base64");
    } finally {
      Arrays.fill(text, (byte) 0);
      Arrays.fill(digits, (byte) 0);
    }
  }

  /** Removes line ends in place and returns the new length. */
  private static int removeLineEnds(byte[] text) {
    int kept = 0;
    for (byte b : text) {
      if (b != '\r' && b != '\n')
        text[kept++] = b;
    }
    return kept;
  }

  /** Go's {@code *[n]byte}: an array of 0 to 255, zero-padded or truncated; null for JSON null. */
  byte @Nullable [] byteArray(String field, int length) throws BadMessageException {
    if (!begin(JsonToken.START_ARRAY, field, "an array of numbers"))
      return null;
    byte[] result = new byte[length];
    for (int i = 0; next() != JsonToken.END_ARRAY; i++) {
      if (i < length) {
        result[i] = octet(field);
      } else {
        skip();
      }
    }
    return result;
  }

  /** Rejects trailing data. */
  void finish() throws BadMessageException {
    if (next() != null)
      throw new BadMessageException("the body has trailing data after its JSON value",
          parser.currentTokenLocation().getLineNr());
  }

  @Override
  public void close() {
    parser.close();
    Arrays.fill(text, '\0');
  }

  private byte[] octets(String field) throws BadMessageException {
    byte[] octets = new byte[32];
    int count = 0;
    try {
      while (next() != JsonToken.END_ARRAY) {
        if (count == octets.length)
          octets = resize(octets, count * 2);
        octets[count++] = octet(field);
      }
      return Arrays.copyOf(octets, count);
    } finally {
      Arrays.fill(octets, (byte) 0);
    }
  }

  private static byte[] resize(byte[] bytes, int length) {
    byte[] larger = Arrays.copyOf(bytes, length);
    Arrays.fill(bytes, (byte) 0);
    return larger;
  }

  private byte octet(String field) throws BadMessageException {
    long value = integer(field, 0);
    if (value < 0 || value > 255)
      throw new BadMessageException("field '" + field + "' has a number outside 0 to 255");
    return (byte) value;
  }

  private boolean begin(JsonToken start, String field, String expected) throws BadMessageException {
    if (isNull())
      return false;
    expect(start, field, expected);
    return true;
  }

  boolean isNull() {
    return parser.currentToken() == JsonToken.VALUE_NULL;
  }

  private void expect(JsonToken token, String field, String expected) throws BadMessageException {
    if (parser.currentToken() != token) {
      throw new BadMessageException((field.isEmpty() ? "the body" : "field '" + field + "'") + " is not " + expected);
    }
  }

  private @Nullable JsonToken next() throws BadMessageException {
    try {
      return parser.nextToken();
    } catch (JacksonException e) {
      throw syntaxError(e);
    }
  }

  /** Reports only the location, because Jackson's message quotes the input. */
  private static BadMessageException syntaxError(JacksonException e) {
    if (e instanceof StreamConstraintsException)
      return new BadMessageException("the body exceeds a limit for JSON: " + MAX_NESTING + " levels of nesting, or "
          + MAX_NUMBER + " digits in a number");
    var location = e.getLocation();
    return new BadMessageException(location == null
        ? "the body is not valid JSON"
        : "the body is not valid JSON at line " + location.getLineNr() + ", column " + location.getColumnNr(),
        location == null ? 0 : location.getLineNr());
  }

  /** As Go folds names: ASCII letters, the Kelvin sign and the long s. */
  static String foldCase(String name) {
    String folded = name;
    if (folded.indexOf('\u212a') >= 0 || folded.indexOf('\u017f') >= 0) {
      folded = folded.replace('\u212a', 'k').replace('\u017f', 's');
    }
    return folded.toLowerCase(Locale.ROOT);
  }

  /**
   * Gives the UTF-8 text of each string and number in the current value, at any depth, and wipes it afterwards. Each has
   * the name of the innermost member that contains it, which is {@code name} at the top.
   */
  void forEachScalar(String name, BiConsumer<String, byte[]> each) throws BadMessageException {
    Deque<String> outerNames = new ArrayDeque<>();
    String innermost = name;
    for (JsonToken token = parser.currentToken(); token != null; token = outerNames.isEmpty() ? null : next()) {
      if (token.isStructStart()) {
        outerNames.push(innermost);
      } else if (token.isStructEnd()) {
        innermost = outerNames.pop();
      } else if (token == JsonToken.PROPERTY_NAME) {
        innermost = parser.currentName();
      } else if (token == JsonToken.VALUE_STRING || token.isNumeric()) {
        byte[] utf8 = token.isNumeric()
            ? Utf8.encode(parser.getStringCharacters(), parser.getStringOffset(), parser.getStringLength())
            : utf8("");
        try {
          each.accept(innermost, utf8);
        } finally {
          Arrays.fill(utf8, (byte) 0);
        }
      }
    }
  }
}
