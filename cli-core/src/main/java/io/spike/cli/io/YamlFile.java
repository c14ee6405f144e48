package io.spike.cli.io;

import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.constructor.StandardConstructor;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads the mappings in a YAML or JSON text. Errors name the line and never quote it. */
public final class YamlFile {

  /** One mapping; {@code location} is the file and the line where it starts, for error messages. */
  public record Mapping(String location, Map<?, ?> fields) {}

  private YamlFile() {}

  /**
   * Each document that is a mapping, and each element of a document that is a list; at least one. Empty documents are skipped.
   *
   * @param file the name to use in errors
   * @param what a mapping describes, such as "a policy"
   */
  public static List<Mapping> mappings(String file, String text, String what) throws CommandException {
    TextFile.requireDecrypted(file, text);
    LoadSettings settings = LoadSettings.builder().setAllowDuplicateKeys(false).setCodePointLimit(Integer.MAX_VALUE)
        .build();
    List<Mapping> mappings = new ArrayList<>();
    try {
      for (Node document : new Compose(settings).composeAllFromString(text)) {
        for (Node node : document instanceof SequenceNode list ? list.getValue() : List.of(document)) {
          Object value = new StandardConstructor(settings).constructSingleDocument(Optional.of(node));
          String location = location(file, node.getStartMark());
          if (value instanceof Map<?, ?> fields) {
            mappings.add(new Mapping(location, fields));
          } else if (value != null) {
            throw CommandException.usage(location + ": " + what + " must be a map of fields.");
          }
        }
      }
    } catch (MarkedYamlEngineException e) {
      throw syntaxError(file, e);
    } catch (ReaderException e) {
      throw TextFile.syntaxError(file, text, text.indexOf(e.getCodePoint()),
          "invalid YAML: control characters are not allowed");
    } catch (YamlEngineException e) {
      throw CommandException
          .usage(file + ": invalid YAML: " + String.valueOf(e.getMessage()).lines().findFirst().orElse("") + ".");
    }
    if (mappings.isEmpty())
      throw CommandException.usage(file + ": is empty; expected " + what + ".");
    return mappings;
  }

  /** An unclosed quote or bracket is noticed far below the mistake, so the start of the construct is named too. */
  private static CommandException syntaxError(String file, MarkedYamlEngineException e) {
    int line = e.getProblemMark().map(Mark::getLine).orElse(-1);
    String start = e.getContextMark().filter(mark -> mark.getLine() != line && e.getContext() != null)
        .map(mark -> " (" + e.getContext() + " that starts on line " + (mark.getLine() + 1) + ")").orElse("");
    return CommandException
        .usage(location(file, e.getProblemMark()) + ": invalid YAML: " + e.getProblem() + start + ".");
  }

  private static String location(String file, Optional<Mark> mark) {
    return file + mark.map(at -> ", line " + (at.getLine() + 1)).orElse("");
  }
}
