package io.spike.cli.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.DocumentStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.MappingStartEvent;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Converts YAML to JSON that has every key on its original line, so that one reader validates both. It works
 * on the parser's events, which keep the digits of numbers. The library's messages quote the input and are never shown.
 */
public final class YamlToJson {

  private static final int MAX_DEPTH = 200;
  private static final int MAX_COPIED_MIB = 64;
  /** The library copies the scalar that it is scanning each time it refills its buffer. */
  private static final int MAX_BUFFER_CHARS = 1 << 20;
  private static final String STANDARD_TAG = "tag:yaml.org,2002:";
  /** Go programs write the string {@code <<} with the merge tag. */
  private static final Set<String> STRING_TAGS = Set.of(STANDARD_TAG + "str", STANDARD_TAG + "timestamp",
      STANDARD_TAG + "merge");
  /** Line breaks in YAML 1.1, which sops writes, but text in YAML 1.2. */
  private static final Pattern AMBIGUOUS_BREAK = Pattern.compile("[\\x85\\u2028\\u2029]");
  private static final String QUOTE_ADVICE = "quote text that starts with ";
  /** Text from a web page or a chat has them in place of spaces, but YAML takes them for part of a word. */
  private static final Pattern NO_BREAK_SPACE_AROUND_KEY = Pattern
      .compile("^ *+(?:- )?(?:\\xa0|[^\\s:\\xa0]++(?::\\xa0|\\xa0++(?::|$)))");
  private static final String NO_BREAK_SPACE_ADVICE = "replace the no-break space (U+00A0) next to the key with a space";
  private static final Pattern NUMBER = Pattern.compile("-?(?:0|[1-9][0-9]*+)(?:\\.[0-9]++)?(?:[eE][-+]?[0-9]++)?");

  private final String file;
  private final String text;
  private final boolean holdsSecrets;
  private final Iterator<Event> events;
  private final StringBuilder json = new StringBuilder();
  /** The JSON of each anchored node, on one line. */
  private final Map<String, String> anchors = new HashMap<>();
  /** Of the latest event. */
  private int line = 1;
  private int jsonLine = 1;
  private long copiedChars;

  private YamlToJson(String file, String text, boolean holdsSecrets) {
    this.file = file;
    this.text = text;
    this.holdsSecrets = holdsSecrets;
    this.events = new Parse(LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE)
        .setBufferSize(Math.min(text.length() + 2, MAX_BUFFER_CHARS)).build()).parseString(text).iterator();
  }

  /**
   * Converts at most one document, in which every key has a value. Throws at the first error, calling the text
   * {@code file}.
   */
  public static String convertSecrets(String file, String text) throws CommandException {
    return new YamlToJson(file, text, true).convertStream();
  }

  /** Returns one JSON value for each document that is not empty. A missing value is null. */
  static String convertSettings(String file, String text) throws CommandException {
    return new YamlToJson(file, text, false).convertStream();
  }

  private String convertStream() throws CommandException {
    Matcher ambiguous = AMBIGUOUS_BREAK.matcher(text);
    if (ambiguous.find())
      throw errorAt(ambiguous.start(),
          "YAML versions disagree on a Unicode line separator; write it as an escape in double quotes, or use JSON");
    try {
      while (events.hasNext()) {
        if (next() instanceof DocumentStartEvent)
          writeDocument(next());
      }
      return json.toString();
    } catch (MarkedYamlEngineException e) {
      throw syntaxError(e);
    } catch (ReaderException e) {
      throw errorAt(text.indexOf(e.getCodePoint()),
          "invalid YAML: a control character must be written as an escape in double quotes");
    } catch (YamlEngineException | IllegalArgumentException _) {
      throw error("invalid YAML on this line or the next");
    }
  }

  private void writeDocument(Event root) throws CommandException {
    if (root instanceof ScalarEvent scalar && isMissing(scalar))
      return;
    if (holdsSecrets && !json.isEmpty())
      throw error("a second YAML document starts here; use a file for each document");
    advanceLine();
    writeNode(root, 0);
  }

  private void writeNode(Event event, int depth) throws CommandException {
    if (depth > MAX_DEPTH)
      throw error("the nesting is too deep");
    if (event instanceof AliasEvent alias) {
      String anchored = anchors.get(alias.getAlias().getValue());
      if (anchored == null)
        throw error("an alias refers to no complete anchor above it; " + QUOTE_ADVICE + "'*'");
      json.append(countCopy(anchored));
      return;
    }
    int start = json.length();
    if (event instanceof CollectionStartEvent collection) {
      writeCollection(collection, depth);
    } else {
      writeScalar((ScalarEvent) event);
    }
    rememberAnchor((NodeEvent) event, start);
  }

  private void rememberAnchor(NodeEvent node, int start) throws CommandException {
    if (node.getAnchor().isPresent())
      anchors.put(node.getAnchor().get().getValue(), countCopy(json.substring(start).replace("\n", "")));
  }

  /** A few lines of nested aliases can expand to gigabytes. */
  private String countCopy(String copy) throws CommandException {
    copiedChars += copy.length();
    if (copiedChars > MAX_COPIED_MIB << 20)
      throw error("anchors and aliases expand to more than " + MAX_COPIED_MIB + " MiB");
    return copy;
  }

  private void writeCollection(CollectionStartEvent start, int depth) throws CommandException {
    boolean isMapping = start instanceof MappingStartEvent;
    if (start.getTag().filter(tag -> !tag.equals(STANDARD_TAG + (isMapping ? "map" : "seq"))).isPresent())
      throw unsupportedTagError();
    if (isMapping) {
      writeMapping(depth);
      return;
    }
    json.append('[');
    String separator = "";
    for (Event element = next(); !(element instanceof CollectionEndEvent); element = next()) {
      json.append(separator);
      separator = ",";
      advanceLine();
      writeNode(element, depth + 1);
    }
    json.append(']');
  }

  /** Duplicate keys are kept, for the reader to report. */
  private void writeMapping(int depth) throws CommandException {
    json.append('{');
    Set<String> names = new HashSet<>();
    List<RawJson> merged = List.of();
    for (Event event = next(); !(event instanceof CollectionEndEvent); event = next()) {
      if (!(event instanceof ScalarEvent key) || isMissing(key))
        throw error("a key must be text; " + QUOTE_ADVICE + "'{', '[', '*', '?' or ':'");
      requireOrdinarySpaces(key);
      advanceLine();
      if (isMergeKey(key)) {
        if (!merged.isEmpty())
          throw error("'<<' appears more than once; merge several mappings with '<<: [*first, *second]'");
        merged = readMergedMappings(depth);
        continue;
      }
      if (key.getTag().filter(tag -> !tag.equals(STANDARD_TAG + "str")).isPresent())
        throw unsupportedTagError();
      json.append(names.isEmpty() ? "" : ",");
      names.add(key.getValue());
      int start = json.length();
      writeString(key.getValue());
      rememberAnchor(key, start);
      json.append(':');
      writeNode(next(), depth + 1);
    }
    writeMergedMembers(merged, names);
    json.append('}');
  }

  private static boolean isMergeKey(ScalarEvent key) {
    return key.getValue().equals("<<")
        && key.getTag().map(tag -> tag.equals(STANDARD_TAG + "merge")).orElse(key.isPlain());
  }

  private List<RawJson> readMergedMappings(int depth) throws CommandException {
    int start = json.length();
    int startLine = jsonLine;
    writeNode(next(), depth + 1);
    String source = countCopy(json.substring(start));
    json.setLength(start);
    jsonLine = startLine;
    try {
      RawJson value = RawJson.parse(source.getBytes(UTF_8));
      List<RawJson> mappings = value.isArray() ? value.elements() : List.of(value);
      if (!mappings.stream().allMatch(mapping -> mapping.isObject() && mapping.conflictingName().isEmpty()))
        throw error("'<<' must merge mappings that have no duplicate keys; quote it if it is an ordinary key");
      return mappings;
    } catch (BadMessageException _) {
      throw error("the merged mapping is nested too deeply or is too large");
    }
  }

  /** A mapping's own keys take precedence, then those of the earlier merged mappings. */
  private void writeMergedMembers(List<RawJson> mappings, Set<String> names) throws CommandException {
    for (RawJson mapping : mappings) {
      for (Map.Entry<String, RawJson> member : mapping.members().entrySet()) {
        if (names.add(member.getKey())) {
          json.append(names.size() == 1 ? "" : ",");
          writeString(member.getKey());
          json.append(':').append(new String(member.getValue().bytes(), UTF_8));
        }
      }
    }
  }

  private void writeScalar(ScalarEvent scalar) throws CommandException {
    // YAML reads it as null, but it is usually a password that was taken for a comment or an anchor.
    if (holdsSecrets && isMissing(scalar))
      throw error("a value is missing; write \"\", {} or null, and " + QUOTE_ADVICE + "'#' or '&'");
    // On a line of its own, it may be meant as a key and its value.
    if (line > jsonLine || json.isEmpty())
      requireOrdinarySpaces(scalar);
    String value = isMissing(scalar) ? "null" : scalar.getValue();
    String type = scalar.isPlain() || scalar.getTag().isPresent() ? typeOf(value) : "str";
    String tag = scalar.getTag().orElse(STANDARD_TAG + type);
    if (STRING_TAGS.contains(tag)) {
      writeString(value);
    } else if (tag.equals(STANDARD_TAG + type) || (type.equals("float") && tag.equals(STANDARD_TAG + "int"))) {
      json.append(switch (type) {
        case "null" -> "null";
        case "bool" -> Boolean.toString(Boolean.parseBoolean(value));
        default -> value;
      });
    } else {
      throw unsupportedTagError();
    }
  }

  private void requireOrdinarySpaces(ScalarEvent scalar) throws CommandException {
    if (scalar.isPlain() && NO_BREAK_SPACE_AROUND_KEY.matcher(scalar.getValue()).find())
      throw error(NO_BREAK_SPACE_ADVICE);
  }

  /**
   * Only what JSON can spell is a number, so {@code 0123} and {@code 0x1F} keep their characters. Go programs such as sops
   * do not quote a string like {@code 123e4567}, because it overflows a double.
   */
  private static String typeOf(String plain) {
    return switch (plain) {
      case "null", "Null", "NULL", "~" -> "null";
      case "true", "True", "TRUE", "false", "False", "FALSE" -> "bool";
      default -> NUMBER.matcher(plain).matches() && Double.isFinite(Double.parseDouble(plain)) ? "float" : "str";
    };
  }

  private static boolean isMissing(ScalarEvent scalar) {
    return scalar.isPlain() && scalar.getValue().isEmpty() && scalar.getTag().isEmpty();
  }

  private void writeString(String value) throws CommandException {
    if (value.codePoints().anyMatch(c -> Character.getType(c) == Character.SURROGATE))
      throw error("a string is not well-formed Unicode text");
    json.append('"');
    JsonStringEncoder.getInstance().quoteAsString(value, json);
    json.append('"');
  }

  private Event next() {
    Event event = events.next();
    event.getStartMark().ifPresent(mark -> line = mark.getLine() + 1);
    return event;
  }

  private void advanceLine() {
    for (; jsonLine < line; jsonLine++) {
      json.append('\n');
    }
  }

  private CommandException unsupportedTagError() {
    return error("a tag is not supported or does not fit its value; " + QUOTE_ADVICE + "'!'");
  }

  /** An unclosed quote or bracket is noticed far below the mistake, so the start of the construct is named too. */
  private CommandException syntaxError(MarkedYamlEngineException e) {
    int lastValidLine = line;
    line = e.getProblemMark().map(mark -> mark.getLine() + 1).orElse(line);
    List<String> lines = text.lines().limit(line).toList();
    for (int suspect = lastValidLine; suspect <= lines.size(); suspect++) {
      if (NO_BREAK_SPACE_AROUND_KEY.matcher(lines.get(suspect - 1)).find()) {
        line = suspect;
        return error(NO_BREAK_SPACE_ADVICE);
      }
    }
    int column = e.getProblemMark().map(Mark::getColumn).orElse(0) + 1;
    String start = e.getContextMark().map(mark -> mark.getLine() + 1).filter(first -> first != line)
        .map(first -> ", in what starts on line " + first).orElse("");
    return error("invalid YAML at column " + column + start + "; "
        + adviceFor(text.lines().skip(line - 1L).findFirst().orElse("")));
  }

  private static String adviceFor(String invalidLine) {
    if (invalidLine.strip().startsWith("```"))
      return "remove the Markdown code fence (```)";
    if (invalidLine.contains("\t"))
      return "use spaces instead of tabs";
    // The library lacks these two escapes, which PyYAML writes.
    if (invalidLine.contains("\\L") || invalidLine.contains("\\P"))
      return "put text with a backslash in single quotes, and write the escapes \\L and \\P as \\u2028 and \\u2029";
    return invalidLine.contains("\\")
        ? "check the indentation, and put text with a backslash in single quotes"
        : "check the indentation, and quote text with special characters";
  }

  private CommandException errorAt(int position, String message) {
    line = (int) text.substring(0, position + 1).lines().count();
    return error(message);
  }

  private CommandException error(String message) {
    return CommandException.usage(file + ", line " + line + ": " + message + ".");
  }
}
