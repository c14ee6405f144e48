package io.spike.cli.tree;

import io.spike.api.Limits;
import io.spike.api.text.Utf8;
import io.spike.api.wire.JsonText;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;

/** Walks a JSON file and collects its errors, each with a line and the path of a field, and never with a value. */
final class JsonWalker {

  private static final int MAX_REPORTED = 20;
  private static final int MAX_NAME = 253;
  private static final Pattern PLAIN_NAME = Pattern.compile("[A-Za-z0-9_-]+");

  /** A member of an object; {@code parent} is null for the document itself. */
  record Field(@Nullable Field parent, String name, int line) {

    /** Such as {@code tenants.acme.clusters["eu.1"]}. */
    String path() {
      if (parent == null)
        return "";
      String shown = name.length() > MAX_NAME ? name.substring(0, MAX_NAME) + "..." : name;
      return PLAIN_NAME.matcher(shown).matches()
          ? parent.path() + (parent.parent == null ? "" : ".") + shown
          : parent.path() + "[" + new String(JsonText.string(shown), StandardCharsets.UTF_8) + "]";
    }

    /** A member that is missing, and so has no line of its own. */
    Field child(String member) {
      return new Field(this, member, line);
    }
  }

  private final String file;
  private final char[] text;
  private final boolean isYaml;
  private final JsonParser parser;
  private final List<String> errorMessages = new ArrayList<>();
  private int errorCount;

  /** {@code isYaml} words the errors for a text that was converted from YAML. */
  JsonWalker(String file, String content, boolean isYaml) {
    this.file = file;
    this.text = content.toCharArray();
    this.isYaml = isYaml;
    this.parser = createParser(text);
  }

  private static JsonParser createParser(char[] text) {
    return JsonFactory.builder().disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
        // Whatever fits into a stored value can be in an export.
        .streamReadConstraints(StreamReadConstraints.builder().maxNameLength(Limits.MAX_VALUE_BYTES)
            .maxNumberLength(Limits.MAX_VALUE_BYTES).build())
        .build()
        .createParser(ObjectReadContext.empty(), text, 0, text.length);
  }

  /** The top-level fields up to the first syntax error, each with its string or else an empty one. */
  Map<String, String> peekTopLevelFields() {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser ahead = createParser(text)) {
      ahead.nextToken();
      while (ahead.nextToken() == JsonToken.PROPERTY_NAME) {
        String name = ahead.currentName();
        fields.putIfAbsent(name, ahead.nextToken() == JsonToken.VALUE_STRING ? ahead.getString() : "");
        ahead.skipChildren();
      }
      return fields;
    } catch (JacksonException _) {
      // readDocument reports it.
      return fields;
    }
  }

  /** Calls {@code reader} on the top-level value, then throws if there were errors. */
  void readDocument(Consumer<Field> reader) throws CommandException {
    try (parser) {
      parser.nextToken();
      reader.accept(new Field(null, "", Math.max(1, line())));
      if (parser.nextToken() != null)
        error(line(), "there is more data after the JSON object");
    } catch (StreamConstraintsException _) {
      error(parser.currentLocation().getLineNr(), "a name, string or number is too long, or the nesting is too deep");
    } catch (JacksonException e) {
      // Jackson's message quotes the input.
      var location = e.getLocation() == null ? parser.currentLocation() : e.getLocation();
      error(location.getLineNr(), "invalid JSON at column " + location.getColumnNr());
    }
    if (errorCount > errorMessages.size())
      errorMessages.add("and " + (errorCount - errorMessages.size()) + " more.");
    if (errorCount > 0)
      throw invalidFileError(errorMessages);
  }

  static CommandException invalidFileError(List<String> errors) {
    return new CommandException(ExitCode.USAGE, "Nothing was changed: the file is invalid.", errors);
  }

  /** What the file's syntax calls an object. */
  String objectTerm() {
    return isYaml ? "a mapping" : "a JSON object";
  }

  /** What to add to an error about a number or boolean where a string belongs. */
  String quoteAdvice() {
    return isYaml && (parser.currentToken().isNumeric() || parser.currentToken().isBoolean()) ? "; quote it" : "";
  }

  /** Calls {@code reader} on each member's value, which it must consume; false if the field is not an object. */
  boolean readObject(Field field, Consumer<Field> reader) {
    if (!isAtToken(JsonToken.START_OBJECT)) {
      reject(field, "must be " + objectTerm());
      return false;
    }
    Set<String> names = new HashSet<>();
    while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
      Field member = new Field(field, parser.currentName(), line());
      parser.nextToken();
      if (names.add(member.name)) {
        reader.accept(member);
      } else {
        reject(member, "appears more than once");
      }
    }
    return true;
  }

  /** The current string; null after an error. */
  @Nullable
  String readString(Field field) {
    if (isAtToken(JsonToken.VALUE_STRING))
      return parser.getString();
    reject(field, "must be a string" + quoteAdvice());
    return null;
  }

  /** The current boolean; false after an error. */
  boolean readBoolean(Field field) {
    if (!parser.currentToken().isBoolean())
      reject(field, "must be true or false");
    return isAtToken(JsonToken.VALUE_TRUE);
  }

  /** The current string or object as it is written in the file, in UTF-8. */
  byte[] readRawValue(Field field) {
    int start = (int) parser.currentTokenLocation().getCharOffset();
    skipAndCheckDuplicates(field);
    parser.finishToken();
    return Utf8.encode(text, start, (int) parser.currentLocation().getCharOffset() - start);
  }

  /** Does not name a duplicate, because the names inside a value can be secret too. */
  private void skipAndCheckDuplicates(Field field) {
    if (!isAtToken(JsonToken.START_OBJECT) && !isAtToken(JsonToken.START_ARRAY))
      return;
    Set<String> names = new HashSet<>();
    while (!parser.nextToken().isStructEnd()) {
      if (isAtToken(JsonToken.PROPERTY_NAME) && !names.add(parser.currentName()))
        error(new Field(field.parent, field.name, line()), "has a key that appears more than once");
      skipAndCheckDuplicates(field);
    }
  }

  boolean isAtToken(JsonToken token) {
    return parser.currentToken() == token;
  }

  /** Records an error and skips the current value. */
  void reject(Field field, String reason) {
    error(field, reason);
    skip();
  }

  void skip() {
    parser.skipChildren();
  }

  void error(Field field, String reason) {
    error(field.line, (field.parent == null ? "the file" : field.path()) + " " + reason);
  }

  private void error(int line, String message) {
    if (++errorCount <= MAX_REPORTED)
      errorMessages.add(file + ", line " + line + ": " + message + ".");
  }

  int errorCount() {
    return errorCount;
  }

  private int line() {
    return parser.currentTokenLocation().getLineNr();
  }
}
