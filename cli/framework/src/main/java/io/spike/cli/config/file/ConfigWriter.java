package io.spike.cli.config.file;

import io.spike.api.wire.JsonText;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.output.Renderer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a configuration in the format that {@link ConfigReader} reads. */
public final class ConfigWriter {

  private ConfigWriter() {}

  public static String yaml(Configuration configuration) {
    return configuration.objects().stream().map(object -> Renderer.yaml(document(object)))
        .collect(Collectors.joining("---\n"));
  }

  public static String json(Configuration configuration) {
    return indentedJson(configuration.objects().stream().map(ConfigWriter::document).toList());
  }

  static String indentedJson(Object document) {
    return new String(JsonText.indented(Renderer.json(document), 2), StandardCharsets.UTF_8) + "\n";
  }

  private static Map<Object, Object> document(ConfigObject object) {
    Map<Object, Object> document = new LinkedHashMap<>();
    document.put("kind", object.kind().name());
    document.putAll(object.values().map());
    return document;
  }
}
