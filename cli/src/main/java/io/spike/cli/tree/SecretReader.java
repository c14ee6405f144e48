package io.spike.cli.tree;

import io.spike.api.Limits;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.secret.AttributeRules;
import io.spike.api.secret.Validation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Timestamp;
import io.spike.cli.tree.JsonWalker.Field;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/** Reads and validates one secret in the file of {@code spike apply}. */
final class SecretReader {

  private final JsonWalker json;
  private final Field secret;
  private final Map<String, Field> fields = new HashMap<>();
  private final Map<String, Instant> times = new HashMap<>();
  private final Map<String, String> labels = new HashMap<>();
  private final Map<String, String> annotations = new HashMap<>();
  private SecretType type = SecretType.RAW;
  private String spiffeId = "";
  private RawJson data = RawJson.NULL;

  SecretReader(JsonWalker json, Field secret) {
    this.json = json;
    this.secret = secret;
  }

  /** Empty if it is invalid. */
  Optional<SecretTree.Secret> read(String path, boolean requireType) {
    int errorsBefore = json.errorCount();
    if (!json.readObject(secret, this::readMember))
      return Optional.empty();
    boolean hasType = fields.containsKey("type");
    if (requireType && !hasType)
      json.error(secret.child("type"), "is required");
    if (fields.containsKey("value") == fields.containsKey(SecretTree.VALUE_JSON))
      reportError(fields.containsKey("value") ? "value cannot be combined with valueJson" : "value is required");
    String invalid = Validation.secretPath(path);
    if (invalid != null)
      json.error(secret, "is not a valid name: its " + invalid);
    if (json.errorCount() > errorsBefore)
      return Optional.empty();
    SecretAttributes attributes = new SecretAttributes(type, spiffeId, labels, annotations, times.get("notBefore"),
        times.get("expirationDate"));
    reportError(AttributeRules.check(path, attributes));
    // The rule's own message quotes the key, and the names inside a value can be secret too.
    if (AttributeRules.keys(type, data.members().keySet()) != null)
      reportError("value has a key that Kubernetes does not allow: use only letters, digits, '-', '_' and '.'");
    return Optional.of(
        new SecretTree.Secret(path, attributes, hasType, data, times.get("creationTimestamp"),
            times.get("lastUpdated")));
  }

  private void readMember(Field field) {
    fields.put(field.name(), field);
    switch (field.name()) {
      case "type" -> readType(field);
      case "value" -> readValue(field);
      case SecretTree.VALUE_JSON -> readValueJson(field);
      case "metadata" -> {
        if (isSet())
          json.readObject(field, this::readMetadataMember);
      }
      case "spiffeId" -> spiffeId = Objects.requireNonNullElse(isSet() ? json.readString(field) : null, "");
      case "expirationDate", "notBefore" -> readTime(field);
      default -> json.reject(field,
          "is not a known field; expected type, value, valueJson, metadata, spiffeId, expirationDate or notBefore");
    }
  }

  private void readMetadataMember(Field field) {
    fields.putIfAbsent(field.name(), field);
    switch (field.name()) {
      case "labels" -> readStringMap(field, labels);
      case "annotations" -> readStringMap(field, annotations);
      case "creationTimestamp", "lastUpdated" -> readTime(field);
      default -> json.reject(field,
          "is not a known field; expected labels, annotations, creationTimestamp or lastUpdated");
    }
  }

  /** An optional field can be null. */
  private boolean isSet() {
    return !json.isAtToken(JsonToken.VALUE_NULL);
  }

  private void readType(Field field) {
    String name = json.readString(field);
    try {
      if (name != null)
        type = SecretType.fromWire(name);
    } catch (IllegalArgumentException e) {
      reportError(e.getMessage());
    }
  }

  private void readValue(Field field) {
    boolean isString = json.isAtToken(JsonToken.VALUE_STRING);
    if (!isString && !json.isAtToken(JsonToken.START_OBJECT)) {
      json.reject(field, "must be a string or " + json.objectTerm() + json.quoteAdvice());
      return;
    }
    setData(field, json.readRawValue(field), isString);
  }

  private void readValueJson(Field field) {
    String text = json.readString(field);
    if (text == null)
      return;
    try (RawJson object = RawJson.parse(text.getBytes(StandardCharsets.UTF_8))) {
      if (!object.isObject() || !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
        json.error(field, "must hold a JSON object");
      } else if (object.conflictingName().isPresent()) {
        json.error(field, "has a key that appears more than once");
      } else {
        setData(field, object.bytes(), /* isString= */ false);
      }
    } catch (BadMessageException _) {
      json.error(field, "must hold a JSON object");
    }
  }

  private void setData(Field field, byte[] value, boolean isString) {
    // A request also nests the data one level deeper, so this finds what the server cannot parse.
    byte[] wrapped = new JsonOutput().beginObject().name(SecretTree.STRING_KEY).raw(value).endObject().finish();
    try {
      RawJson parsed = RawJson.parse(wrapped);
      data = isString ? parsed : parsed.members().firstEntry().getValue();
    } catch (BadMessageException _) {
      json.error(field, "is nested too deeply or is too large");
    }
    if (data.length() > Limits.MAX_VALUE_BYTES)
      json.error(field, "must be at most " + Limits.MAX_VALUE_BYTES + " bytes as JSON, not " + data.length());
  }

  private void readStringMap(Field object, Map<String, String> entries) {
    if (isSet())
      json.readObject(object,
          entry -> entries.put(entry.name(), Objects.requireNonNullElse(json.readString(entry), "")));
  }

  private void readTime(Field field) {
    String text = isSet() ? json.readString(field) : null;
    if (text == null)
      return;
    try {
      // As in YAML, a time without an offset is in UTC.
      Instant time = Timestamp.parse(text).start();
      times.put(field.name(), time);
      reportError(AttributeRules.time(field.name(), time));
    } catch (DateTimeException _) {
      json.error(field, "must be a timestamp such as 2026-01-02T03:04:05Z, or a date such as 2026-01-02");
    }
  }

  /** Records a message that starts with the name of a field, at that field. */
  private void reportError(@Nullable String message) {
    if (message == null)
      return;
    String[] parts = message.split(" ", 2);
    json.error(fields.getOrDefault(parts[0], secret.child(parts[0])), parts[1]);
  }
}
