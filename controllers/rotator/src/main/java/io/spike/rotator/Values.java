package io.spike.rotator;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.ReadJsonResponse;
import io.spike.api.RotationRule;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Keys and values of a secret, as text. A value that is not a string appears as its JSON text. */
record Values(Map<String, String> byKey) {

  static final Values NONE = new Values(Map.of());

  private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  private static final SecureRandom RANDOM = new SecureRandom();

  Values {
    byKey = Map.copyOf(byKey);
  }

  static Values of(RawJson object) {
    Map<String, String> values = new HashMap<>();
    if (object.isObject()) {
      object.members()
          .forEach((key, value) -> values.put(key, value.isString() ? value.text() : new String(value.bytes(), UTF_8)));
    }
    return new Values(values);
  }

  static Values of(ReadJsonResponse response) {
    byte[] data = response.data();
    return data == null ? NONE : of(RawJson.of(data));
  }

  static Values generate(RotationRule rule) {
    return new Values(rule.keys().stream().collect(Collectors.toMap(key -> key, _ -> randomText(rule.length()))));
  }

  static String randomText(long length) {
    StringBuilder text = new StringBuilder();
    RANDOM.ints(length, 0, ALPHABET.length()).forEach(index -> text.append(ALPHABET.charAt(index)));
    return text.toString();
  }

  /** Empty if the key is missing. */
  String get(String key) {
    return byKey.getOrDefault(key, "");
  }

  Values with(Map<String, String> changes) {
    Map<String, String> all = new HashMap<>(byKey);
    all.putAll(changes);
    return new Values(all);
  }

  boolean containsAll(Values other) {
    return byKey.entrySet().containsAll(other.byKey.entrySet());
  }

  JsonOutput writeTo(JsonOutput json) {
    json.beginObject();
    new TreeMap<>(byKey).forEach((key, value) -> json.name(key).string(value));
    return json.endObject();
  }

  /** Omits the values. */
  @Override
  public String toString() {
    return "Values" + byKey.keySet();
  }
}
