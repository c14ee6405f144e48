package io.spike.cli.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.io.OutputTarget;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.client.SpikeClient;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs {@code spike secret get --typed}: prints secrets with their stored JSON nesting and types, instead of as
 * strings.
 *
 * @param byPath whether to print an object with one member per path
 * @param key the only key to print; null for all
 * @param file empty for standard output
 */
record TypedGet(List<String> paths, boolean byPath, long version, @Nullable String key, Format format, String file,
    Console console) implements ClusterVerb.Call {

  static Format format(String name) throws CommandException {
    return switch (name) {
      case "", "json", "j" -> Format.JSON;
      case "yaml", "y" -> Format.YAML;
      default -> throw CommandException.usage("--typed requires the format json or yaml.");
    };
  }

  @Override
  public int run(SpikeClient client) throws CommandException {
    List<TypedSecret> secrets = new ArrayList<>();
    try {
      Map<String, RawJson> documents = new LinkedHashMap<>();
      for (String path : paths) {
        secrets.add(TypedSecret.read(client, path, version));
        RawJson document = key == null ? secrets.getLast().json() : secrets.getLast().members().get(key);
        if (document == null)
          throw SecretArguments.keyNotFound();
        documents.put(path, document);
      }
      print(byPath ? documents : documents.values().iterator().next());
      return ExitCode.OK;
    } finally {
      secrets.forEach(TypedSecret::close);
    }
  }

  private void print(Object document) throws CommandException {
    try (OutputTarget target = OutputTarget.of(file, console)) {
      // Opens the file, because a PrintStream would hide the cause of a failure.
      target.write(new byte[0]);
      PrintStream out = new PrintStream(target, false, UTF_8);
      new Renderer(out, format, Renderer.Style.SECRET).print(document, () -> {});
      if (out.checkError())
        throw CommandException.usage("the file '" + file + "' cannot be written.");
      target.finish();
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
  }
}
