package io.spike.cli.secret;

import io.spike.api.SecretValues;
import io.spike.cli.line.CommandException;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Prints secret values in the requested format. */
record ValuePrinter(Format format, PrintStream out) {

  void print(byte[] value) {
    printSingle(value, () -> printValue(value));
  }

  void print(SecretValues values) throws CommandException {
    if (format == Format.HUMAN && values.isEmpty())
      throw SecretArguments.keyNotFound();
    printSingle(values, () -> printPairs(values));
  }

  /** Go SPIKE ends this YAML with an empty line. */
  private void printSingle(Object document, Runnable text) {
    renderer().print(document, text);
    if (format == Format.YAML)
      out.write('\n');
  }

  /**
   * Prints several secrets: keyed by path in JSON and YAML, otherwise in sequence.
   *
   * @param key the only key to print, one value per line in the human format; null for all
   */
  void print(SecretsByPath secrets, @Nullable String key) throws CommandException {
    if (key == null) {
      renderer().print(secrets.byPath(), () -> secrets.byPath().forEach((path, all) -> {
        out.print(path + ":\n");
        printPairs(all);
        out.print("\n");
      }));
      return;
    }
    Map<String, byte[]> values = new LinkedHashMap<>();
    for (Map.Entry<String, SecretValues> secret : secrets.byPath().entrySet()) {
      values.put(secret.getKey(), SecretsByPath.requireValue(secret.getValue(), key));
    }
    renderer().print(values, () -> values.values().forEach(this::printValue));
  }

  private Renderer renderer() {
    return new Renderer(out, format, Renderer.Style.SECRET);
  }

  private void printPairs(SecretValues values) {
    for (String name : values.names()) {
      out.print(name + ": ");
      printValue(Objects.requireNonNull(values.utf8(name)));
    }
  }

  /** Adds a newline unless the value ends in one. */
  private void printValue(byte[] value) {
    out.write(value, 0, value.length);
    if (value.length == 0 || value[value.length - 1] != '\n')
      out.write('\n');
  }
}
