package io.spike.api.wire;

import io.spike.api.ErrorCode;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes a JSON object by a table of its fields. A subclass is generated for each {@link io.spike.api.Json} record. */
abstract class Message<T> implements Codec<T> {

  private final @Nullable String strictName;
  private final Field[] fields;

  /** @param strictName see {@link io.spike.api.Json#strict}; null for lenient reading, as in Go */
  Message(@Nullable String strictName, Field... fields) {
    this.strictName = strictName;
    this.fields = fields;
  }

  /** Creates the message from one value per field. */
  abstract T create(@Nullable Object[] values);

  /** Returns one value per field. */
  abstract @Nullable Object[] values(T message);

  /** One field of the object. */
  static final class Field {

    private final String name;
    private final String foldedName;
    private final @Nullable String foldedAlias;
    private final Kind<@Nullable Object> kind;
    private final boolean omitEmpty;

    /** @param alias empty for none */
    @SuppressWarnings({"unchecked", "NullAway"}) // The generator pairs each kind with a component of its type.
    Field(String name, String alias, Kind<?> kind, boolean omitEmpty) {
      this.name = name;
      this.foldedName = JsonInput.foldCase(name);
      this.foldedAlias = alias.isEmpty() ? null : JsonInput.foldCase(alias);
      this.kind = (Kind<@Nullable Object>) kind;
      this.omitEmpty = omitEmpty;
    }
  }

  /** This message as the value of a field. */
  final Kind<T> kind() {
    return new Kind<>(create(defaults()), this::read, this::write);
  }

  /** The same codec, but it also reads the field {@code name} under {@code alias}. */
  final Message<T> withAlias(String name, String alias) {
    Message<T> plain = this;
    return new Message<>(strictName, Arrays.stream(fields)
        .map(field -> field.name.equals(name) ? new Field(name, alias, field.kind, field.omitEmpty) : field)
        .toArray(Field[]::new)) {
      @Override
      T create(@Nullable Object[] values) {
        return plain.create(values);
      }

      @Override
      @Nullable
      Object[] values(T message) {
        return plain.values(message);
      }
    };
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

  @Override
  public final @Nullable ErrorCode errorOf(T message) {
    int index = indexOf("err");
    return index < 0 ? null : (ErrorCode) values(message)[index];
  }

  final void write(JsonOutput out, T message) {
    writeFields(out.beginObject(), message);
    out.endObject();
  }

  /** Writes the fields into an object that is already open. */
  final void writeFields(JsonOutput out, T message) {
    @Nullable
    Object[] values = values(message);
    for (int i = 0; i < fields.length; i++) {
      Field field = fields[i];
      Object value = values[i];
      if (!field.omitEmpty || (value != null && !value.equals(field.kind.absent())))
        field.kind.writer().write(out.name(field.name), value);
    }
  }

  /** Reads the current object. Fields that it does not mention keep their values from {@code old}, as in Go. */
  final T read(JsonInput in, String name, @Nullable T old) throws BadMessageException {
    @Nullable
    Object[] values = old == null ? defaults() : values(old);
    if (strictName != null) {
      readStrictly(in, name, values);
    } else if (in.beginObject(name)) {
      for (String key; (key = in.nextField()) != null;) {
        int index = indexOf(key);
        if (index < 0) {
          in.skip();
        } else {
          readField(in, index, values);
        }
      }
    }
    return create(values);
  }

  private void readStrictly(JsonInput in, String name, @Nullable Object[] values) throws BadMessageException {
    Set<String> seen = new HashSet<>();
    boolean entered = in.beginObject(name);
    for (String key; entered && (key = in.nextKey()) != null;) {
      int index = indexOf(key);
      if (!seen.add(key))
        throw new BadMessageException("duplicate field '" + key + "'");
      if (index < 0)
        throw new BadMessageException(strictName + " contains unknown field '" + key + "'");
      readField(in, index, values);
    }
    if (Arrays.stream(fields).anyMatch(field -> !field.omitEmpty && !seen.contains(field.name)))
      throw new BadMessageException(
          strictName + " is missing required fields; it has only: " + String.join(", ", seen));
  }

  private void readField(JsonInput in, int index, @Nullable Object[] values) throws BadMessageException {
    values[index] = fields[index].kind.reader().read(in, fields[index].name, values[index]);
  }

  private @Nullable Object[] defaults() {
    @Nullable
    Object[] values = new @Nullable Object[fields.length];
    for (int i = 0; i < fields.length; i++) {
      values[i] = fields[i].kind.absent();
    }
    return values;
  }

  private int indexOf(String key) {
    for (int i = 0; i < fields.length; i++) {
      if (key.equals(strictName == null ? fields[i].foldedName : fields[i].name) || key.equals(fields[i].foldedAlias))
        return i;
    }
    return -1;
  }
}
