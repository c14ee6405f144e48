package io.spike.cli.tree;

import io.spike.cli.io.TextFile;
import io.spike.cli.io.YamlToJson;
import io.spike.cli.line.CommandException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the file of {@code spike apply}. Its content tells JSON from YAML, and a folder from the hierarchy. */
final class SecretFile {

  private static final Pattern JSON_START = Pattern.compile("\\s*+(?:[{\\[]|\\z)");

  private SecretFile() {}

  /** Throws with the errors, calling the file {@code name}. */
  static SecretTree read(String name, String content) throws CommandException {
    if (content.isBlank())
      throw CommandException.usage("Nothing was changed: " + name + " is empty; check the command that produced it.");
    boolean isYaml = !JSON_START.matcher(content).lookingAt();
    String text = isYaml ? toJson(name, content) : content;
    // In JSON, a value that is itself a sops file cannot be taken for this file's metadata. A dotenv file is a scalar.
    TextFile.requireDecrypted(name, JSON_START.matcher(text).lookingAt() ? text : content);
    JsonWalker json = new JsonWalker(name, text, isYaml);
    Map<String, String> fields = json.peekTopLevelFields();
    if (fields.containsKey("apiVersion") && fields.containsKey("kind"))
      throw CommandException.usage("Nothing was changed: " + name + " is a Kubernetes manifest; store a Secret's keys "
          + "with 'spike secret put PATH --file FILE'.");
    boolean isFolder = !fields.containsKey("tenants")
        && (fields.containsKey(SecretTree.FOLDER) || fields.containsKey(SecretTree.SECRETS));
    return isFolder
        ? new FolderReader(json, fields.getOrDefault(SecretTree.FOLDER, "")).read()
        : new TreeReader(json).read();
  }

  private static String toJson(String name, String yaml) throws CommandException {
    try {
      return YamlToJson.convertSecrets(name, yaml);
    } catch (CommandException e) {
      throw JsonWalker.invalidFileError(List.of(String.valueOf(e.getMessage())));
    }
  }
}
