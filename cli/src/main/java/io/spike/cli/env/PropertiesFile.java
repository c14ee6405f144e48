package io.spike.cli.env;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.file.FileFormat;
import io.spike.api.file.FileText;
import io.spike.api.secret.Validation;
import io.spike.api.text.Utf8;
import io.spike.cli.command.Console;
import io.spike.cli.io.TextFile;
import io.spike.cli.line.CommandException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes {@code .properties} files with {@link Properties}. Errors never quote a value. */
final class PropertiesFile {

  /** Java accepts any text, and would make keys of the lines of a shell script, Markdown, XML, JSON, YAML or INI. */
  private static final Pattern OTHER_FORMAT = Pattern
      .compile("export \\w+=.*|(```|<\\?xml|\\{).*|(---|\\[.*]) |- .*", Pattern.DOTALL);
  /** Spring starts the settings of another profile here. */
  private static final Pattern DOCUMENT_SEPARATOR = Pattern.compile("(?m)^[#!]---$");
  private static final Pattern QUOTED = Pattern.compile("([\"']).*\\1");

  private PropertiesFile() {}

  /** Returns at least one key and its UTF-8 value, in file order. */
  static Map<String, byte[]> read(String name, Console console) throws CommandException {
    String text = TextFile.requireDecrypted(name, TextFile.read(name, console));
    Matcher separator = DOCUMENT_SEPARATOR.matcher(text);
    if (separator.find())
      throw TextFile.usageError(FileText.syntaxError(name, text, separator.start(),
          "a second document starts here; use a file for each document"));
    Map<String, byte[]> values = new LinkedHashMap<>();
    for (Map.Entry<String, String> entry : load(name, text)) {
      String key = entry.getKey();
      String line = key + " " + entry.getValue();
      if (OTHER_FORMAT.matcher(line).matches())
        throw CommandException.usage(name + ": is not a .properties file, because a line starts with 'export', '-', a "
            + "bracket or a code fence; remove that, or name the format with " + FileFormat.FORMAT_FLAG + ".");
      if (!UTF_8.newEncoder().canEncode(line))
        throw CommandException.usage(name + ": a \\u escape is only half of a character; complete the pair.");
      String invalid = Validation.keyName(key);
      if (invalid != null)
        throw CommandException.usage(name + ": " + invalid + ".");
      if (QUOTED.matcher(entry.getValue()).matches())
        console.notice(name + ": the quotes around the value of '" + key + "' are part of it, as in Java");
      byte[] earlier = values.put(key, Utf8.encode(entry.getValue()));
      if (earlier != null && !Arrays.equals(earlier, values.get(key)))
        console.notice(name + ": a later line overrides the value of '" + key + "'");
    }
    if (values.isEmpty())
      throw CommandException.usage(name + ": contains no keys.");
    return values;
  }

  /** Keeps the order and the duplicates, which {@link Properties} itself loses. */
  private static List<Map.Entry<String, String>> load(String name, String text) throws CommandException {
    List<Map.Entry<String, String>> entries = new ArrayList<>();
    try {
      new Properties() {
        @Override
        public synchronized @Nullable Object put(Object key, Object value) {
          entries.add(Map.entry((String) key, (String) value));
          return null;
        }
      }.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException _) {
      throw CommandException.usage(name + ": \\u must be followed by four hexadecimal digits"
          + (entries.isEmpty() ? "" : ", after the key '" + entries.getLast().getKey() + "'")
          + "; write a backslash as \\\\.");
    }
    return entries;
  }

  /** Sorted and in ASCII, which every reader decodes alike. */
  static byte[] write(Properties values) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      values.store(out, null);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // Without the first line, which has the time, the same values give the same file.
    String text = out.toString(US_ASCII);
    return text.substring(text.indexOf('\n') + 1).getBytes(US_ASCII);
  }
}
