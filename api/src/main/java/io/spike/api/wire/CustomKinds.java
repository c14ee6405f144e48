package io.spike.api.wire;

import io.spike.api.PutPolicyRequest;
import io.spike.api.SecretVersion;
import io.spike.api.text.Utf8;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Readers and writers for JSON value formats that only a few messages use. {@link io.spike.api.JsonField#kind} selects
 * one by name.
 */
final class CustomKinds {

  static final Kind<Integer> INT = new Kind<Integer>(0, (in, field, old) -> (int) in.integer(field, old),
      JsonOutput::number);
  /** Go's {@code byte}. */
  static final Kind<Integer> OCTET = range(0, "0 to 255");
  /** The number of a payload in a log entry. */
  static final Kind<Integer> PART_NUMBER = range(1, "a number from 1 to 255");
  /** Accepts only one encoding of each value, so that a proof cannot be altered without changing its bytes. */
  static final Kind<byte[]> CANONICAL_BASE64 = new Kind<>(new byte[0],
      (in, field, unused) -> canonicalBase64(in, field),
      JsonOutput::base64);
  /** Go's decryption returns null for an empty plaintext. */
  static final Kind<byte @Nullable []> PLAINTEXT = new Kind<>(null, Kind.BYTES.reader(),
      (out, bytes) -> out.base64(bytes == null || bytes.length == 0 ? null : bytes));
  /** The UTF-8 text of an object with values of any type, which appears in the message as that object. */
  static final Kind<byte @Nullable []> JSON_OBJECT = new Kind<>(null, (in, field, unused) -> in.object(field),
      CustomKinds::writeObject);

  /** Go's {@code *[32]byte}. */
  static final Kind<byte @Nullable []> SHARD = new Kind<>(null, (in, field, unused) -> in.byteArray(field, 32),
      JsonOutput::byteArray);
  /** Shards by index. */
  static final Kind<@Nullable SortedMap<Integer, byte[]>> SHARDS = new Kind<>(null,
      (in, field, unused) -> readShards(in, field), CustomKinds::writeShards);
  /** Versions by number. */
  static final Kind<SortedMap<Long, SecretVersion>> VERSIONS = new Kind<>(Collections.emptySortedMap(),
      CustomKinds::readVersions, CustomKinds::writeVersions);
  /** Policies that may have been copied from a response, where Go SPIKE misspells a field. */
  static final Kind<List<PutPolicyRequest>> COPIED_POLICIES = Kind
      .list(PutPolicyRequestCodec.INSTANCE.withAlias("spiffeidPattern", "spiffiedPattern").kind());

  private CustomKinds() {}

  /** An array that must not be null. */
  static <E> Kind<List<E>> nonNullList(Kind<E> element) {
    Kind<List<E>> list = Kind.list(element);
    return new Kind<>(List.of(), (in, field, old) -> {
      if (in.isNull())
        throw new BadMessageException("field '" + field + "' is not an array");
      return list.reader().read(in, field, old);
    }, list.writer());
  }

  /** Validates the text, which could otherwise add fields to the message around it. */
  @SuppressWarnings("ReferenceEquality") // repair returns its argument if that is valid
  private static void writeObject(JsonOutput out, byte @Nullable [] text) {
    if (text == null) {
      out.nullValue();
      return;
    }
    try (RawJson json = RawJson.parse(text)) {
      if (!json.isObject() || Utf8.repair(text) != text)
        throw new IllegalArgumentException("the data is not a JSON object in UTF-8");
      out.raw(json);
    } catch (BadMessageException e) {
      throw new IllegalArgumentException("the data cannot be sent as JSON: " + e.getMessage(), e);
    }
  }

  private static Kind<Integer> range(int min, String expected) {
    return new Kind<Integer>(0, (in, field, old) -> {
      long value = in.integer(field, old);
      if (value < min || value > 255)
        throw new BadMessageException("field '" + field + "' is not " + expected);
      return (int) value;
    }, JsonOutput::number);
  }

  private static byte[] canonicalBase64(JsonInput in, String field) throws BadMessageException {
    String text = in.string(field, "");
    try {
      byte[] bytes = Base64.getDecoder().decode(text);
      if (Base64.getEncoder().encodeToString(bytes).equals(text))
        return bytes;
    } catch (IllegalArgumentException ignored) {
      // Reported below, without the input.
    }
    throw new BadMessageException("field '" + field + "' is not padded base64");
  }

  private static @Nullable SortedMap<Integer, byte[]> readShards(JsonInput in, String field)
      throws BadMessageException {
    if (!in.beginObject(field))
      return null;
    SortedMap<Integer, byte[]> shards = new TreeMap<>();
    for (String index; (index = in.nextField()) != null;) {
      byte[] shard = SHARD.reader().read(in, field, null);
      if (shard == null || !index.matches("[1-9][0-9]{0,2}"))
        throw new BadMessageException("field 'shards' does not hold shards by their index");
      shards.put(Integer.valueOf(index), shard);
    }
    return shards;
  }

  private static void writeShards(JsonOutput out, @Nullable SortedMap<Integer, byte[]> shards) {
    if (shards == null) {
      out.nullValue();
    } else {
      writeInTextOrder(out, shards, JsonOutput::byteArray);
    }
  }

  private static SortedMap<Long, SecretVersion> readVersions(JsonInput in, String field,
      SortedMap<Long, SecretVersion> old) throws BadMessageException {
    if (!in.beginObject(field))
      return Collections.emptySortedMap();
    SortedMap<Long, SecretVersion> versions = new TreeMap<>(old);
    for (String number; (number = in.nextKey()) != null;) {
      try {
        versions.put(Long.parseLong(number), SecretVersionCodec.INSTANCE.read(in, field, null));
      } catch (NumberFormatException ignored) {
        throw new BadMessageException("field 'versions' has a name that is not a whole number");
      }
    }
    return versions;
  }

  private static void writeVersions(JsonOutput out, SortedMap<Long, SecretVersion> versions) {
    writeInTextOrder(out, versions, SecretVersionCodec.INSTANCE::write);
  }

  /** Go sorts map keys as text, so 10 comes before 2. */
  private static <V> void writeInTextOrder(JsonOutput out, SortedMap<? extends Number, V> map, Kind.Writer<V> writer) {
    SortedMap<String, V> byText = new TreeMap<>();
    map.forEach((key, value) -> byText.put(key.toString(), value));
    out.beginObject();
    byText.forEach((key, value) -> writer.write(out.name(key), value));
    out.endObject();
  }
}
