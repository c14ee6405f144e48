package io.spike.api.wire;

import io.spike.api.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/**
 * Any JSON value as sent, minus whitespace: numbers keep their digits, and names their order. Its members are views of
 * the same bytes, which {@link #close} wipes. Thread-safe until closed.
 */
public final class RawJson implements AutoCloseable {

  public static final RawJson NULL = new RawJson("null".getBytes(StandardCharsets.US_ASCII), 0, 4);

  private final byte[] json;
  private final int start;
  private final int end;

  private RawJson(byte[] json, int start, int end) {
    this.json = json;
    this.start = start;
    this.end = end;
  }

  /** Parses exactly one value; the caller still owns {@code text}. */
  public static RawJson parse(byte[] text) throws BadMessageException {
    try (JsonInput in = JsonInput.of(text)) {
      in.skip();
      in.finish();
    }
    byte[] repaired = Utf8.repair(text);
    byte[] compact = new byte[repaired.length];
    int size = 0;
    boolean quoted = false;
    for (int i = 0; i < repaired.length; i++) {
      byte b = repaired[i];
      if (quoted || b != ' ' && b != '\t' && b != '\r' && b != '\n') {
        compact[size++] = b;
      }
      if (quoted && b == '\\') {
        compact[size++] = repaired[++i];
      } else if (b == '"') {
        quoted = !quoted;
      }
    }
    if (repaired != text) {
      Arrays.fill(repaired, (byte) 0);
    }
    return new RawJson(compact, 0, size);
  }

  /** Wraps valid JSON without whitespace, such as the result of {@link #bytes}; not copied. */
  public static RawJson of(byte[] json) {
    return new RawJson(json, 0, json.length);
  }

  public boolean isNull() {
    return json[start] == 'n';
  }

  public boolean isObject() {
    return json[start] == '{';
  }

  public boolean isArray() {
    return json[start] == '[';
  }

  public boolean isString() {
    return json[start] == '"';
  }

  /** An object's members in order; for duplicate names, the last wins. */
  public SequencedMap<String, RawJson> members() {
    SequencedMap<String, RawJson> members = new LinkedHashMap<>();
    forEachMember(members::put);
    return members;
  }

  /** The first name that this object gives two different values. */
  public Optional<String> conflictingName() {
    Map<String, RawJson> seen = new HashMap<>();
    List<String> conflicts = new ArrayList<>();
    forEachMember((name, value) -> {
      RawJson earlier = seen.put(name, value);
      if (earlier != null && !Arrays.equals(json, earlier.start, earlier.end, json, value.start, value.end))
        conflicts.add(name);
    });
    return conflicts.stream().findFirst();
  }

  void forEachMember(BiConsumer<String, RawJson> action) {
    for (int at = start + 1; at < end - 1;) {
      int colon = endOf(at);
      int next = endOf(colon + 1);
      action.accept(new RawJson(json, at, colon).text(), new RawJson(json, colon + 1, next));
      at = next + 1;
    }
  }

  /** The elements of an array. */
  public List<RawJson> elements() {
    List<RawJson> elements = new ArrayList<>();
    for (int at = start + 1; at < end - 1;) {
      int next = endOf(at);
      elements.add(new RawJson(json, at, next));
      at = next + 1;
    }
    return elements;
  }

  /** The end of the value that begins at {@code from}. */
  private int endOf(int from) {
    int depth = 0;
    boolean quoted = false;
    for (int i = from; i < end; i++) {
      byte b = json[i];
      if (quoted) {
        if (b == '\\') {
          i++;
        } else if (b == '"') {
          quoted = false;
        }
      } else if (b == '"') {
        quoted = true;
      } else if (b == '{' || b == '[') {
        depth++;
      } else if (depth == 0 && (b == ',' || b == ':' || b == '}' || b == ']')) {
        return i;
      } else if (b == '}' || b == ']') {
        depth--;
      }
    }
    return end;
  }

  /** A string's content, or the JSON text of any other value. */
  public String text() {
    if (!isString()) {
      return new String(json, start, end - start, StandardCharsets.UTF_8);
    }
    // A parser for each name would cost far more than the names of a large object.
    if (!hasEscapes()) {
      return new String(json, start + 1, end - start - 2, StandardCharsets.UTF_8);
    }
    try (JsonInput in = JsonInput.of(bytes())) {
      return in.string("", "");
    } catch (BadMessageException e) {
      throw new IllegalStateException("cannot decode a JSON string that was already validated", e);
    }
  }

  private boolean hasEscapes() {
    for (int i = start; i < end; i++) {
      if (json[i] == '\\')
        return true;
    }
    return false;
  }

  /** Whether both are the same value, whatever the order of names and the escapes in strings. Numbers compare as text. */
  public boolean isEquivalent(RawJson other) {
    if (Arrays.equals(json, start, end, other.json, other.start, other.end))
      return true;
    if (isObject() && other.isObject()) {
      Map<String, RawJson> ours = members();
      Map<String, RawJson> theirs = other.members();
      return ours.size() == theirs.size() && ours.entrySet().stream().allMatch(member -> {
        RawJson value = theirs.get(member.getKey());
        return value != null && member.getValue().isEquivalent(value);
      });
    }
    if (isArray() && other.isArray()) {
      List<RawJson> ours = elements();
      List<RawJson> theirs = other.elements();
      return ours.size() == theirs.size()
          && IntStream.range(0, ours.size()).allMatch(i -> ours.get(i).isEquivalent(theirs.get(i)));
    }
    if (!isString() || !other.isString())
      return false;
    try (RawJson ours = of(canonicalString()); RawJson theirs = of(other.canonicalString())) {
      return Arrays.equals(ours.json, theirs.json);
    }
  }

  /** This string with the escapes that {@link JsonOutput} uses. */
  private byte[] canonicalString() {
    try (RawJson copy = of(bytes()); JsonInput in = JsonInput.of(copy.json)) {
      byte[] content = in.utf8("");
      byte[] canonical = new JsonOutput().utf8(content).finish();
      Arrays.fill(content, (byte) 0);
      return canonical;
    } catch (BadMessageException e) {
      throw new IllegalStateException("cannot decode a JSON string that was already validated", e);
    }
  }

  /** The JSON text in UTF-8, a copy that the caller wipes. */
  public byte[] bytes() {
    return Arrays.copyOfRange(json, start, end);
  }

  /** How many bytes {@link #bytes} gives. */
  public int length() {
    return end - start;
  }

  /** An object of these members. */
  public static byte[] object(Map<String, RawJson> members) {
    JsonOutput out = new JsonOutput().beginObject();
    members.forEach((name, value) -> out.name(name).raw(value));
    return out.endObject().finish();
  }

  /** Applies a merge patch (RFC 7386); the caller must wipe the result. */
  public byte[] patched(RawJson patch) {
    if (!patch.isObject()) {
      return patch.bytes();
    }
    SequencedMap<String, RawJson> members = isObject() ? members() : new LinkedHashMap<>();
    List<RawJson> patchedMembers = new ArrayList<>();
    patch.members().forEach((name, value) -> {
      if (value.isNull()) {
        members.remove(name);
      } else {
        RawJson changed = of(members.getOrDefault(name, NULL).patched(value));
        patchedMembers.add(changed);
        members.put(name, changed);
      }
    });
    byte[] whole = object(members);
    patchedMembers.forEach(RawJson::close);
    return whole;
  }

  void write(JsonOutput out) {
    out.raw(json, start, end);
  }

  /** Overwrites the bytes that this is a view of. */
  @Override
  public void close() {
    if (this != NULL) {
      Arrays.fill(json, (byte) 0);
    }
  }

  /** Shows only the length. */
  @Override
  public String toString() {
    return "RawJson[" + length() + " bytes]";
  }
}
