package io.spike.cli.tree;

import io.spike.api.AttributeRules;
import io.spike.api.Limits;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretLocation;
import io.spike.api.SecretType;
import io.spike.api.Validation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.cli.tree.JsonWalker.Field;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/** Reads and validates one secret in the JSON file of {@code spike apply}. */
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
  Optional<SecretTree.Secret> read(SecretLocation location) {
    int errorsBefore = json.errorCount();
    if (!json.readObject(secret, this::readMember))
      return Optional.empty();
    for (String required : List.of("type", "value")) {
      if (!fields.containsKey(required))
        json.error(secret.child(required), "is required");
    }
    String invalid = Validation.secretPath(location.path());
    if (invalid != null)
      json.error(secret, "is not a valid name: its " + invalid);
    if (json.errorCount() > errorsBefore)
      return Optional.empty();
    SecretAttributes attributes = new SecretAttributes(type, spiffeId, labels, annotations, times.get("notBefore"),
        times.get("expirationDate"));
    reportError(AttributeRules.check(location.path(), attributes));
    // The rule's own message quotes the key, and the names inside a value can be secret too.
    if (AttributeRules.keys(type, data.members().keySet()) != null)
      reportError("value has a key that Kubernetes does not allow: use only letters, digits, '-', '_' and '.'");
    return Optional.of(
        new SecretTree.Secret(location, attributes, data, times.get("creationTimestamp"), times.get("lastUpdated")));
  }

  private void readMember(Field field) {
    fields.put(field.name(), field);
    switch (field.name()) {
      case "type" -> readType(field);
      case "value" -> readValue(field);
      case "metadata" -> {
        if (isSet())
          json.readObject(field, this::readMetadataMember);
      }
      case "spiffeId" -> spiffeId = Objects.requireNonNullElse(isSet() ? json.readString(field) : null, "");
      case "expirationDate", "notBefore" -> readTime(field);
      default -> json.reject(field,
          "is not a known field; expected type, value, metadata, spiffeId, expirationDate or notBefore");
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
      json.reject(field, "must be a string or a JSON object");
      return;
    }
    // A request also nests the data one level deeper, so this finds what the server cannot parse.
    byte[] wrapped = new JsonOutput().beginObject().name(SecretTree.STRING_KEY).raw(json.readRawValue(field))
        .endObject()
        .finish();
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
      // Python's utcnow().isoformat(), for one, leaves out the offset.
      Instant time = OffsetDateTime.parse(text.matches(".*T[0-9:.]+") ? text + "Z" : text).toInstant();
      times.put(field.name(), time);
      reportError(AttributeRules.time(field.name(), time));
    } catch (DateTimeException _) {
      json.error(field, "must be a timestamp such as 2026-01-02T03:04:05Z");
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
