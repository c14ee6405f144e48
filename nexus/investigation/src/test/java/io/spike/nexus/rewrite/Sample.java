package io.spike.nexus.rewrite;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.inspect.value.KeyedHash;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.inspect.value.VersionValues;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A secret with one key, in which the server's scanner finds the credential. */
record Sample(String key, String text) {

  static final String OLD = "Zq8vK2mXw4Lp9RtY7b";
  private static final KeyedHash HASH = KeyedHash.withRandomKey();

  /** {@code OLD} stands for the credential. */
  Sample {
    text = text.replace("OLD", OLD);
  }

  static String toJson(Map<String, String> members) {
    JsonOutput out = new JsonOutput().beginObject();
    members.forEach((name, value) -> out.name(name).utf8(value.getBytes(UTF_8)));
    return new String(out.endObject().finish(), UTF_8);
  }

  String json() {
    return toJson(Map.of(key, text));
  }

  private Stream<ValueField> fields() {
    return VersionValues.withFields(HASH, each -> each.accept(key, key, text.getBytes(UTF_8)), Set.of()).fields().all()
        .stream();
  }

  Optional<Location> locate(String old) {
    Set<Long> hashes = new Sample("password", old).fields().findFirst().orElseThrow().hashes();
    return fields().filter(field -> !Collections.disjoint(field.hashes(), hashes)).findFirst()
        .flatMap(field -> Location.find(json(), key, 0, field.levels()));
  }

  Optional<String> replace(String old, String value) {
    return locate(old).flatMap(at -> at.write(json(), value)).map(this::textIn);
  }

  String textIn(String json) {
    return Objects.requireNonNull(RawJson.of(json.getBytes(UTF_8)).members().get(key)).text();
  }
}
