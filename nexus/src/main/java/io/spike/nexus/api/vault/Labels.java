package io.spike.nexus.api.vault;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.RawJson;
import io.spike.nexus.call.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** What people write on secrets, {@code custom_metadata}, within Vault's limits. */
final class Labels {

  private static final int MAX = 64;
  private static final int LONGEST_NAME = 128;
  private static final int LONGEST_VALUE = 512;
  private static final String PREFIX = "custom_metadata validation failed: ";

  private Labels() {}

  /** Those that are there after {@code sent}: replaced by it, or patched, where null takes one away. */
  static SortedMap<String, String> changed(SortedMap<String, String> old, RawJson sent, boolean patch)
      throws Failure {
    SortedMap<String, String> next = patch && !sent.isNull() ? new TreeMap<>(old) : new TreeMap<>();
    if (sent.isObject()) {
      for (Map.Entry<String, RawJson> each : sent.members().entrySet()) {
        RawJson value = each.getValue();
        if (value.isObject() || value.isArray()) {
          throw VaultRequest.invalid("custom_metadata", "a value is no string");
        }
        if (patch && value.isNull()) {
          next.remove(each.getKey());
        } else {
          next.put(each.getKey(), text(value));
        }
      }
    }
    check(next);
    return next;
  }

  private static String text(RawJson value) {
    return value.isNull()
        ? ""
        : value.isString() ? value.text() : value.text().replace("true", "1").replace("false", "0");
  }

  private static void check(SortedMap<String, String> labels) throws Failure {
    if (labels.size() > MAX) {
      throw Failure.badRequest(VaultFailures
          .several(PREFIX + "payload must contain at most " + MAX + " keys, provided " + labels.size()));
    }
    List<String> faults = new ArrayList<>();
    labels.forEach((name, value) -> {
      length(faults, "length of key \"" + name + "\"", "key", name, LONGEST_NAME);
      length(faults, "length of value for key \"" + name + "\"", "value", value, LONGEST_VALUE);
      if (!isPrintable(name)) {
        faults.add(PREFIX + "a key contains unprintable characters");
      }
      if (!isPrintable(value)) {
        faults.add(PREFIX + "value for key \"" + name + "\" contains unprintable characters");
      }
    });
    if (!faults.isEmpty()) {
      throw Failure.badRequest(VaultFailures.several(faults.toArray(String[]::new)));
    }
  }

  private static void length(List<String> faults, String what, String of, String text, int most) {
    int length = text.getBytes(UTF_8).length;
    if (length == 0 || length > most) {
      faults.add(PREFIX + what + " is " + length + " but must be 0 < len(" + of + ") <= " + most);
    }
  }

  private static boolean isPrintable(String text) {
    return text.codePoints().noneMatch(c -> Character.isISOControl(c) || !Character.isDefined(c)
        || Character.isSpaceChar(c) && c != ' ');
  }
}
