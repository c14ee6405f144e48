package io.spike.api.wire;

import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.SecretMetadata;
import io.spike.api.SecretValues;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * How the generated codecs read and write a JSON field of one Java type.
 *
 * @param absent the value of a missing field
 */
record Kind<V extends @Nullable Object>(V absent, Reader<V> reader, Writer<V> writer) {

  static final Kind<String> TEXT = new Kind<>("", JsonInput::string, JsonOutput::string);
  static final Kind<Long> NUMBER = new Kind<>(0L, JsonInput::integer, JsonOutput::number);
  static final Kind<Boolean> BOOL = new Kind<>(false, JsonInput::bool, JsonOutput::bool);
  static final Kind<Instant> TIME = new Kind<>(SecretMetadata.ZERO_TIME, JsonInput::time, JsonOutput::time);
  static final Kind<Position> POSITION = new Kind<>(new Position(0, 0), Kind::position,
      (out, position) -> out.string(position.toString()));
  /** The empty string means no error. */
  static final Kind<@Nullable ErrorCode> ERR = new Kind<>(null, Kind::err,
      (out, err) -> out.string(err == null ? "" : err.wire()));
  static final Kind<@Nullable SecretValues> VALUES = new Kind<>(null, ValuesJson::read, ValuesJson::write);
  /** The version that a check-and-set write expects; empty for no check. */
  static final Kind<OptionalLong> CAS = new Kind<>(OptionalLong.empty(), Kind::cas,
      (out, cas) -> out.number(cas.orElseThrow()));
  /** Go's {@code []byte}. */
  static final Kind<byte @Nullable []> BYTES = new Kind<>(null, (in, field, unused) -> in.bytes(field),
      JsonOutput::base64);

  /** Reads the current value. {@code old} is the field's previous value, which is kept for types that ignore null. */
  @FunctionalInterface
  interface Reader<V extends @Nullable Object> {
    V read(JsonInput in, String field, V old) throws BadMessageException;
  }

  @FunctionalInterface
  interface Writer<V extends @Nullable Object> {
    void write(JsonOutput out, V value);
  }

  /** Returns a copy with another value for a missing field. */
  Kind<V> absent(V other) {
    return new Kind<>(other, reader, writer);
  }

  /** A Go pointer: null is a distinct value, and the value of a missing field. */
  static <E> Kind<@Nullable E> orNull(Kind<E> kind) {
    return new Kind<>(null,
        (in, field, old) -> in.isNull() ? null : kind.reader.read(in, field, old == null ? kind.absent : old),
        (out, value) -> {
          if (value == null) {
            out.nullValue();
          } else {
            kind.writer.write(out, value);
          }
        });
  }

  /** One of a few words; {@code parse} throws {@link IllegalArgumentException} for any other. */
  static <E> Kind<E> word(E absent, Function<E, String> word, Function<String, E> parse) {
    return new Kind<>(absent, (in, field, old) -> {
      try {
        return in.isNull() ? old : parse.apply(in.string(field, ""));
      } catch (IllegalArgumentException ignored) {
        throw new BadMessageException("field '" + field + "' has an unknown value");
      }
    }, (out, value) -> out.string(word.apply(value)));
  }

  /** An array, empty where it is null or absent. Its elements are read as fields are, null as absent ones. */
  static <E> Kind<List<E>> list(Kind<E> element) {
    return new Kind<>(List.of(), (in, field, unused) -> {
      List<E> list = new ArrayList<>();
      if (in.beginArray(field)) {
        while (in.nextElement()) {
          list.add(element.reader.read(in, field, element.absent));
        }
      }
      return list;
    }, (out, list) -> {
      out.beginArray();
      list.forEach(each -> element.writer.write(out, each));
      out.endArray();
    });
  }

  /** An object with arbitrary field names; empty if it is null or missing. */
  static <E> Kind<Map<String, E>> map(Kind<E> value) {
    return new Kind<>(Map.of(), (in, field, unused) -> {
      Map<String, E> map = new TreeMap<>();
      if (in.beginObject(field)) {
        for (String key; (key = in.nextKey()) != null;) {
          map.put(key, value.reader.read(in, field, value.absent));
        }
      }
      return map;
    }, (out, map) -> {
      out.beginObject();
      map.forEach((key, each) -> value.writer.write(out.name(key), each));
      out.endObject();
    });
  }

  private static @Nullable ErrorCode err(JsonInput in, String field, @Nullable ErrorCode old)
      throws BadMessageException {
    return in.isNull() ? old : ErrorCode.fromWire(in.string(field, ""));
  }

  private static Position position(JsonInput in, String field, Position old) throws BadMessageException {
    try {
      return in.isNull() ? old : Position.parse(in.string(field, ""));
    } catch (IllegalArgumentException ignored) {
      throw new BadMessageException("field '" + field + "' is not of the form <epoch>.<sequence>");
    }
  }

  private static OptionalLong cas(JsonInput in, String field, OptionalLong old) throws BadMessageException {
    if (in.isNull())
      return old;
    long version = in.integer(field, 0);
    if (version < 0)
      throw new BadMessageException("field '" + field + "' must not be negative");
    return OptionalLong.of(version);
  }
}
