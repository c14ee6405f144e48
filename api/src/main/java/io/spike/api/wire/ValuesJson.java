package io.spike.api.wire;

import io.spike.api.ScalarConsumer;
import io.spike.api.SecretValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a secret's values: the JSON text of an object, exactly as a get returns it, or {@code null} for a
 * version without values. Go SPIKE's clients write an object of strings with names in byte order; Vault's may write any
 * object.
 */
public final class ValuesJson {

  private ValuesJson() {}

  /** Canonical: equal values give equal bytes. The caller must wipe the result. */
  public static byte[] encode(@Nullable SecretValues values) {
    return write(new JsonOutput(), values).finish();
  }

  /**
   * Parses a stored form; null for {@code null}. A non-string value written through another API becomes its JSON text;
   * numbers keep all their digits. The caller must close the result.
   */
  public static @Nullable SecretValues decode(byte[] json) throws BadMessageException {
    byte[] strings = strings(json);
    try (JsonInput in = JsonInput.of(strings)) {
      SecretValues values = read(in, "values", null);
      in.finish();
      return values;
    } finally {
      if (strings != json)
        Arrays.fill(strings, (byte) 0);
    }
  }

  /** Gives each string and number of a stored form, at any depth, as UTF-8 text with its top-level key; wipes the text afterwards. */
  public static void forEachScalar(byte[] json, BiConsumer<String, byte[]> each) {
    forEachScalar(json, (key, name, text) -> each.accept(key, text));
  }

  /** The same with the innermost name of each. */
  public static void forEachScalar(byte[] json, ScalarConsumer each) {
    try (JsonInput in = JsonInput.of(json)) {
      if (!in.beginObject("values"))
        return;
      for (String next; (next = in.nextKey()) != null;) {
        String key = next;
        in.forEachScalar(key, (name, text) -> each.accept(key, name, text));
      }
    } catch (BadMessageException ignored) {
      // Without the cause, which may quote the value.
      throw new IllegalArgumentException("a stored value is not a JSON object");
    }
  }

  /** The stored form for clients that support only strings; {@code json} itself if it has no other values. */
  public static byte[] strings(byte[] json) {
    if (hasOnlyStrings(json))
      return json;
    JsonOutput out = new JsonOutput().beginObject();
    RawJson.of(json).members().forEach((name, value) -> {
      out.name(name);
      if (value.isString()) {
        out.raw(value);
      } else {
        byte[] text = value.bytes();
        out.utf8(text);
        Arrays.fill(text, (byte) 0);
      }
    });
    return out.endObject().finish();
  }

  /** Whether this is a valid stored form: a JSON object without whitespace, with values of any type, or null. */
  public static boolean areValues(byte[] json) {
    try (RawJson values = RawJson.parse(json)) {
      byte[] compact = values.bytes();
      boolean same = Arrays.equals(compact, json);
      Arrays.fill(compact, (byte) 0);
      return same && (values.isObject() || values.isNull());
    } catch (BadMessageException ignored) {
      return false;
    }
  }

  /** The top-level keys of a stored form. */
  public static Set<String> names(byte[] json) {
    return members(json).keySet();
  }

  /** The same in the order of {@link SecretValues#names}, without decoding any value. */
  public static List<String> sortedNames(byte[] json) {
    List<String> names = new ArrayList<>();
    RawJson values = RawJson.of(json);
    if (values.isObject())
      values.forEachMember((name, value) -> names.add(name));
    names.sort(SecretValues::compareByBytes);
    return IntStream.range(0, names.size()).filter(i -> i == 0 || !names.get(i).equals(names.get(i - 1)))
        .mapToObj(names::get).toList();
  }

  /** The top-level keys that only one of two stored forms has, or whose values differ. */
  public static Set<String> differingNames(byte[] first, byte[] second) {
    Map<String, RawJson> old = members(first);
    Set<String> names = new LinkedHashSet<>(old.keySet());
    members(second).forEach((name, value) -> {
      RawJson other = old.get(name);
      if (other != null && other.isEquivalent(value)) {
        names.remove(name);
      } else {
        names.add(name);
      }
    });
    return names;
  }

  private static Map<String, RawJson> members(byte[] json) {
    RawJson values = RawJson.of(json);
    return values.isObject() ? values.members() : Map.of();
  }

  /** Whether a stored form is an object of strings, or null. */
  public static boolean hasOnlyStrings(byte[] json) {
    boolean quoted = false;
    for (int i = 0; i < json.length; i++) {
      byte b = json[i];
      if (quoted && b == '\\') {
        i++;
      } else if (b == '"') {
        quoted = !quoted;
      } else if (!quoted && b == ':' && json[i + 1] != '"') {
        return false;
      }
    }
    return true;
  }

  static JsonOutput write(JsonOutput out, @Nullable SecretValues values) {
    if (values == null)
      return out.nullValue();
    out.beginObject();
    for (String name : values.names()) {
      byte[] value = values.utf8(name);
      out.name(name).utf8(value == null ? new byte[0] : value);
    }
    return out.endObject();
  }

  /** The current object, merged into {@code old} as Go decodes twice into one map; null where it is null. */
  static @Nullable SecretValues read(JsonInput in, String field, @Nullable SecretValues old)
      throws BadMessageException {
    if (!in.beginObject(field))
      return null;
    Map<String, byte[]> merged = new HashMap<>();
    if (old != null) {
      for (String name : old.names()) {
        byte[] value = old.utf8(name);
        if (value != null)
          merged.put(name, value);
      }
    }
    try {
      for (String name; (name = in.nextKey()) != null;) {
        byte[] replaced = merged.put(name, in.utf8(field));
        if (replaced != null)
          Arrays.fill(replaced, (byte) 0);
      }
    } catch (BadMessageException e) {
      merged.values().forEach(value -> Arrays.fill(value, (byte) 0));
      throw e;
    }
    return SecretValues.owning(merged);
  }
}
