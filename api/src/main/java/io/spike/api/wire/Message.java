package io.spike.api.wire;

import io.spike.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The codec of a JSON object that is declared by its fields, once for both directions, in the order in which they are written:
 *
 * <pre>{@code
 * new Message<GetSecretRequest>() {
 *   final Field<String> path = text("path", GetSecretRequest::path);
 *   final Field<Long> version = number("version", GetSecretRequest::version).optional();
 *
 *   GetSecretRequest make(Found found) {
 *     return new GetSecretRequest(found.get(path), found.get(version));
 *   }
 * };
 * }</pre>
 *
 * <p>It is read as the package says. Immutable once constructed.
 */
abstract class Message<T> implements Codec<T> {

  private final List<Field<?>> fields = new ArrayList<>();
  private final @Nullable String evidence;

  Message() {
    this(null);
  }

  /**
   * A message that is read strictly: one with a field that is unknown, missing, twice there or written in another case is refused.
   *
   * @param evidence what it is called then, such as {@code a bundle}
   */
  Message(@Nullable String evidence) {
    this.evidence = evidence;
  }

  /** The message of these values. */
  abstract T make(Found found);

  /** One field. */
  final class Field<V extends @Nullable Object> {

    private final int index = fields.size();
    private final String name;
    private final Kind<V> kind;
    private final Function<T, V> getter;
    private final String key;
    private @Nullable String alias;
    private boolean optional;

    private Field(String name, Kind<V> kind, Function<T, V> getter) {
      this.name = name;
      this.key = evidence == null ? JsonInput.fold(name) : name;
      this.kind = kind;
      this.getter = getter;
    }

    /** Has it left out where it has the value of an absent one: Go's {@code omitempty}. */
    Field<V> optional() {
      optional = true;
      return this;
    }

    /** Has it read under a second name, too. */
    Field<V> alias(String other) {
      alias = JsonInput.fold(other);
      return this;
    }

    private void read(JsonInput in, Found found) throws BadMessageException {
      found.values[index] = kind.reader().read(in, name, found.get(this));
    }

    private void write(JsonOutput out, T message) {
      V value = getter.apply(message);
      if (!optional || value != null && !value.equals(kind.absent()))
        kind.writer().write(out.name(name), value);
    }
  }

  /** The values of all fields of one message. */
  final class Found {

    private final @Nullable Object[] values = new @Nullable Object[fields.size()];

    private Found(@Nullable T old) {
      for (Field<?> field : fields) {
        values[field.index] = old == null ? field.kind.absent() : field.getter.apply(old);
      }
    }

    /** What was read, or what stands for an absent field. */
    @SuppressWarnings({"unchecked", "NullAway"}) // a field's place holds what its kind reads
    <V extends @Nullable Object> V get(Field<V> field) {
      return (V) values[field.index];
    }
  }

  /** Declares a field. */
  final <V extends @Nullable Object> Field<V> field(String name, Kind<V> kind, Function<T, V> getter) {
    Field<V> field = new Field<>(name, kind, getter);
    fields.add(field);
    return field;
  }

  /** A string. */
  final Field<String> text(String name, Function<T, String> getter) {
    return field(name, Kind.TEXT, getter);
  }

  /** A string or null. */
  final Field<@Nullable String> textOrNull(String name, Function<T, @Nullable String> getter) {
    return field(name, Kind.orNull(Kind.TEXT), getter);
  }

  /** A whole number. */
  final Field<Long> number(String name, Function<T, Long> getter) {
    return field(name, Kind.NUMBER, getter);
  }

  /** True or false. */
  final Field<Boolean> bool(String name, Function<T, Boolean> getter) {
    return field(name, Kind.BOOL, getter);
  }

  /** Base64 or null. */
  final Field<byte @Nullable []> bytes(String name, Function<T, byte @Nullable []> getter) {
    return field(name, Kind.BYTES, getter);
  }

  /** An array. */
  final <E> Field<List<E>> list(String name, Kind<E> element, Function<T, List<E>> getter) {
    return field(name, Kind.list(element), getter);
  }

  /** The end of an answer: {@code err}, left out when there is no error. */
  final Field<@Nullable ErrorCode> err(Function<T, @Nullable ErrorCode> getter) {
    return field("err", Kind.ERR, getter).optional();
  }

  /** This message as the value of a field; null leaves it as it is. */
  final Kind<T> kind() {
    return new Kind<>(make(new Found(null)), this::read, this::write);
  }

  @Override
  public final T decode(byte[] json) throws BadMessageException {
    try (JsonInput in = JsonInput.of(json)) {
      T message = read(in, "", null);
      in.finish();
      return message;
    }
  }

  @Override
  public final byte[] encode(T message) {
    JsonOutput out = new JsonOutput();
    write(out, message);
    return out.finish();
  }

  /** Writes the object. */
  final void write(JsonOutput out, T message) {
    writeFields(out.beginObject(), message);
    out.endObject();
  }

  /** Writes its fields into the object that was begun. */
  final void writeFields(JsonOutput out, T message) {
    for (Field<?> field : fields) {
      field.write(out, message);
    }
  }

  /** Reads the current object; what it does not mention stays as in {@code old}, and so does all where it is null. */
  final T read(JsonInput in, String name, @Nullable T old) throws BadMessageException {
    Found found = new Found(old);
    if (evidence != null) {
      readStrictly(in, name, found, evidence);
    } else if (in.beginObject(name)) {
      for (String key; (key = in.nextField()) != null;) {
        Field<?> field = field(key);
        if (field == null) {
          in.skip();
        } else {
          field.read(in, found);
        }
      }
    }
    return make(found);
  }

  private void readStrictly(JsonInput in, String name, Found found, String what) throws BadMessageException {
    Set<String> seen = new HashSet<>();
    boolean entered = in.beginObject(name);
    for (String key; entered && (key = in.nextKey()) != null;) {
      Field<?> field = field(key);
      if (!seen.add(key))
        throw new BadMessageException("field '" + key + "' is there twice");
      if (field == null)
        throw new BadMessageException(what + " has no field '" + key + "'");
      field.read(in, found);
    }
    if (fields.stream().anyMatch(field -> !field.optional && !seen.contains(field.key)))
      throw new BadMessageException(what + " has more fields than these: " + String.join(", ", seen));
  }

  private @Nullable Field<?> field(String key) {
    for (Field<?> field : fields) {
      if (key.equals(field.key) || key.equals(field.alias))
        return field;
    }
    return null;
  }
}
