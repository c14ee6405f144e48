package io.spike.cli.env;

import io.spike.api.secret.Validation;
import io.spike.api.text.Utf8;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the keys of a Kubernetes Secret's manifest, as the API server does. Errors never quote a value. */
final class KubernetesSecret {

  private static final String DATA = "data";
  private static final String STRING_DATA = "stringData";
  private static final Set<String> FIELDS = Set.of("apiVersion", "kind", "metadata", "type", "immutable", DATA,
      STRING_DATA);

  private KubernetesSecret() {}

  /** Of any kind. A kubeconfig, which has no metadata, is an ordinary value. */
  static boolean isManifest(RawJson document) {
    Map<String, RawJson> fields = document.members();
    if (!fields.getOrDefault("kind", RawJson.NULL).isString())
      return false;
    return fields.containsKey("apiVersion")
        && (field(fields, "metadata").isObject() || field(fields, "items").isArray())
        || isSecret(fields) && (field(fields, DATA).isObject() || field(fields, STRING_DATA).isObject());
  }

  static boolean isSecretOrList(RawJson document) {
    return isManifest(document) && (isSecret(document.members()) || document.members().containsKey("items"));
  }

  private static boolean isSecret(Map<String, RawJson> fields) {
    return field(fields, "kind").text().equals("Secret");
  }

  private static RawJson field(Map<String, RawJson> fields, String name) {
    return fields.getOrDefault(name, RawJson.NULL);
  }

  /** Returns at least one key and its UTF-8 value. */
  static Map<String, byte[]> read(String name, RawJson manifest, Console console) throws CommandException {
    Map<String, RawJson> fields = manifest.members();
    if (fields.containsKey("items"))
      throw CommandException.usage(name + ": is a list of Kubernetes objects; give one Secret at a time, "
          + "as 'kubectl get secret NAME -o yaml' prints it.");
    if (!isSecret(fields))
      throw CommandException.usage(name + ": is a Kubernetes " + field(fields, "kind").text()
          + ", not a Secret; to store the whole file under one key, use key=@FILE.");
    for (String field : fields.keySet()) {
      if (!FIELDS.contains(field))
        throw CommandException.usage(name + ": '" + field
            + "' is not a field of a Kubernetes Secret; indent its keys under data or stringData.");
    }
    Map<String, byte[]> values = new LinkedHashMap<>();
    for (String section : List.of(DATA, STRING_DATA)) {
      for (Map.Entry<String, RawJson> entry : entries(name, section, field(fields, section)).entrySet()) {
        String key = entry.getKey();
        String subject = name + ": the value of '" + key + "' in " + section;
        String invalid = Validation.keyName(key);
        if (invalid != null)
          throw CommandException.usage(name + ": " + invalid + ".");
        if (!entry.getValue().isString())
          throw CommandException.usage(subject + " is not a string; quote it.");
        String text = entry.getValue().text();
        byte[] earlier = values.put(key, section.equals(DATA) ? decode(subject, text) : Utf8.encode(text));
        if (earlier != null && !Arrays.equals(earlier, values.get(key)))
          console.notice(name + ": stringData overrides the value of '" + key + "' in data");
      }
    }
    if (values.isEmpty())
      throw CommandException.usage(name + ": the Secret has no keys in data or stringData.");
    return values;
  }

  private static Map<String, RawJson> entries(String name, String section, RawJson json) throws CommandException {
    if (!json.isNull() && !json.isObject())
      throw CommandException.usage(name + ": " + section + " must have keys and values.");
    return json.isNull() ? Map.of() : json.members();
  }

  /** Like Go's decoder, skips line breaks and requires the padding. */
  private static byte[] decode(String subject, String text) throws CommandException {
    String base64 = text.replace("\r", "").replace("\n", "");
    CommandException notBase64 = CommandException.usage(subject + " is not base64; put plain text in stringData.");
    if (base64.length() % 4 != 0)
      throw notBase64;
    try {
      byte[] value = Base64.getDecoder().decode(base64);
      if (Utf8.repair(value) != value)
        throw CommandException.usage(subject + " is not UTF-8 text once decoded; move it to stringData to store it "
            + "as it is written, and read a binary file with 'spike secret get --base64'.");
      return value;
    } catch (IllegalArgumentException _) {
      throw notBase64;
    }
  }
}
