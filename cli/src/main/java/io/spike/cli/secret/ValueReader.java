package io.spike.cli.secret;

import io.spike.api.Limits;
import io.spike.api.SecretValues;
import io.spike.api.secret.Validation;
import io.spike.api.text.Utf8;
import io.spike.cli.command.Console;
import io.spike.cli.env.ValuesFile;
import io.spike.cli.env.JsonFile;
import io.spike.cli.line.CommandException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Turns {@code key=value} arguments into values: literal, from standard input, or from files. */
final class ValueReader {

  private static final String BASE64 = "@base64:";
  private static final byte[] BYTE_ORDER_MARK = Utf8.encode("\ufeff");

  private final Console console;
  private final boolean literal;
  private final boolean raw;
  private @Nullable String stdinKey;
  private boolean hasValueOnCommandLine;

  /**
   * Does no I/O.
   *
   * @param literal whether {@code -} and {@code @} are literal
   * @param raw whether files and standard input are read without trimming
   */
  ValueReader(Console console, boolean literal, boolean raw) {
    this.console = console;
    this.literal = literal;
    this.raw = raw;
  }

  /** One invalid pair fails the whole read. Arguments override files, and later files override earlier ones. */
  SecretValues read(List<String> envFiles, List<String> pairs, Map<String, byte[]> generated)
      throws CommandException {
    Map<String, byte[]> values = new LinkedHashMap<>();
    for (String file : envFiles) {
      if (file.equals("-"))
        claimStdin("-");
      merge(values, file, ValuesFile.readEnv(file, console));
    }
    Map<String, byte[]> explicit = new LinkedHashMap<>();
    for (int i = 0; i < pairs.size(); i++) {
      String pair = pairs.get(i);
      int equals = pair.indexOf('=');
      if (equals < 0 && !literal && pair.startsWith("@")) {
        merge(values, pair.substring(1), JsonFile.read(pair.substring(1), console));
        continue;
      }
      if (equals < 0 && !literal && pair.equals("-")) {
        claimStdin("-");
        merge(values, "-", JsonFile.read("-", console));
        continue;
      }
      // Do not echo the text: it may be a value whose key was forgotten.
      if (equals < 0)
        throw CommandException.usage("Invalid key-value pair: argument " + (i + 1) + " has no '='.");
      String key = pair.substring(0, equals);
      String error = Validation.keyName(key);
      if (error != null)
        throw CommandException.usage("Invalid key-value pair: argument " + (i + 1) + ": " + error + ".");
      if (generated.containsKey(key))
        throw CommandException.usage("the key '" + key + "' cannot be both set and generated.");
      byte[] value = value(key, pair.substring(equals + 1));
      if (putAndDetectOverride(explicit, key, value))
        throw CommandException
            .usage("the key '" + key + "' is given more than once with different values; give it once.");
    }
    byte[] read = stdinKey == null ? null : explicit.get(stdinKey);
    if (stdinKey != null && read != null)
      requireNonEmpty(stdinKey, "standard input", read);
    values.putAll(explicit);
    values.putAll(generated);
    if (hasValueOnCommandLine)
      warnAboutCommandLineValues();
    return SecretValues.owning(values);
  }

  private void merge(Map<String, byte[]> values, String file, Map<String, byte[]> read) {
    read.forEach((key, value) -> {
      if (putAndDetectOverride(values, key, value))
        console.notice(file + " overrides the value of '" + key + "' from an earlier file");
    });
  }

  /** Puts the value; true if the key had a different one. */
  private static boolean putAndDetectOverride(Map<String, byte[]> values, String key, byte[] value) {
    byte[] earlier = values.put(key, value);
    return earlier != null && !Arrays.equals(earlier, value);
  }

  private byte[] value(String key, String text) throws CommandException {
    if (!literal && text.equals("-"))
      return readStdinValue(key);
    if (!literal && text.startsWith(BASE64))
      return requireNonEmpty(key, "the file", readFileAsBase64(key, text.substring(BASE64.length())));
    if (!literal && text.startsWith("@"))
      return requireNonEmpty(key, "the file", readTextFile(key, text.substring(1)));
    if (text.isEmpty())
      return new byte[0];
    hasValueOnCommandLine = true;
    if (console.isVariableTrue("SPIKE_NO_ARGV_SECRETS")) {
      throw CommandException.usage("the value of '" + key
          + "' is on the command line, which SPIKE_NO_ARGV_SECRETS=true forbids; use " + key + "=- or " + key
          + "=@FILE.");
    }
    return Utf8.encode(text);
  }

  /** Empty input usually comes from a command that failed, and would replace a working password. */
  private static byte[] requireNonEmpty(String key, String source, byte[] value) throws CommandException {
    if (value.length == 0)
      throw CommandException.usage(source + " for the key '" + key + "' is empty, so nothing was written; to store an "
          + "empty value, use " + key + "= instead.");
    return value;
  }

  private void claimStdin(String key) throws CommandException {
    if (stdinKey != null) {
      throw CommandException.usage("'" + stdinKey + "' and '" + key
          + "' cannot both be read from standard input; use --literal to store a dash.");
    }
    stdinKey = key;
  }

  private byte[] readStdinValue(String key) throws CommandException {
    claimStdin(key);
    Optional<byte[]> promptInput = console
        .readHiddenLines("Value of '" + key + "' (hidden; finish with Enter and Ctrl-D): ");
    if (promptInput.isPresent())
      return readText(key, raw ? promptInput.get() : withoutEmptyLines(promptInput.get()));
    if (console.isStdinTerminal())
      console
          .hint("type the value of '" + key + "', then Ctrl-D on an empty line; use --literal to store a dash");
    try {
      return readText(key, console.in());
    } catch (IOException e) {
      throw CommandException.usage("the value of '" + key + "' cannot be read from standard input: " + e.getMessage()
          + ".");
    }
  }

  /** Strips trailing empty lines, because users may press Enter repeatedly at a hidden prompt. */
  private static byte[] withoutEmptyLines(byte[] bytes) {
    int length = bytes.length;
    while (length > 1 && bytes[length - 1] == '\n' && bytes[length - 2] == '\n') {
      length--;
    }
    byte[] rest = Arrays.copyOf(bytes, length);
    Arrays.fill(bytes, (byte) 0);
    return rest;
  }

  private byte[] readTextFile(String key, String name) throws CommandException {
    return fromFile(key, name, in -> readText(key, in));
  }

  private byte[] readFileAsBase64(String key, String name) throws CommandException {
    return fromFile(key, name, in -> {
      byte[] bytes = in.readNBytes(Limits.MAX_VALUE_BYTES);
      byte[] text = Base64.getEncoder().encode(bytes);
      Arrays.fill(bytes, (byte) 0);
      return requireWithinLimit(key, text);
    });
  }

  @FunctionalInterface
  private interface Reader {
    byte[] from(InputStream in) throws IOException, CommandException;
  }

  private byte[] fromFile(String key, String name, Reader reader) throws CommandException {
    try (InputStream in = Files.newInputStream(console.directory().resolve(name))) {
      return reader.from(in);
    } catch (NoSuchFileException _) {
      throw CommandException.usage("the file '" + name + "' for key '" + key
          + "' does not exist; use --literal to store a value that starts with @.");
    } catch (IOException | InvalidPathException e) {
      throw CommandException
          .usage("the file '" + name + "' for key '" + key + "' cannot be read: " + e.getMessage() + ".");
    }
  }

  /** Reads the whole stream, up to the value size limit. */
  private byte[] readText(String key, InputStream in) throws IOException, CommandException {
    return readText(key, in.readNBytes(Limits.MAX_VALUE_BYTES + 1));
  }

  private byte[] readText(String key, byte[] bytes) throws CommandException {
    requireWithinLimit(key, bytes);
    if (Utf8.repair(bytes) != bytes) {
      throw CommandException.usage("the value of '" + key + "' is not valid UTF-8; store binary files with " + key
          + "=@base64:FILE and read them with 'spike secret get --base64'.");
    }
    return raw ? bytes : trimSingleLine(bytes);
  }

  private static byte[] requireWithinLimit(String key, byte[] bytes) throws CommandException {
    if (bytes.length > Limits.MAX_VALUE_BYTES)
      throw CommandException.usage("the value of '" + key + "' is longer than " + Limits.MAX_VALUE_BYTES + " bytes.");
    return bytes;
  }

  /**
   * Strips the newline that {@code echo secret > file} adds, and the byte order mark of Windows editors. A multi-line
   * value, such as a key file, stays as it is.
   */
  private static byte[] trimSingleLine(byte[] bytes) {
    int end = bytes.length;
    for (int i = 0; i < end - 1; i++) {
      if (bytes[i] == '\n')
        return bytes;
    }
    if (end > 0 && bytes[end - 1] == '\n')
      end -= end > 1 && bytes[end - 2] == '\r' ? 2 : 1;
    int mark = BYTE_ORDER_MARK.length;
    boolean hasMark = end > mark && Arrays.equals(bytes, 0, mark, BYTE_ORDER_MARK, 0, mark);
    byte[] trimmed = Arrays.copyOfRange(bytes, hasMark ? mark : 0, end);
    Arrays.fill(bytes, (byte) 0);
    return trimmed;
  }

  private void warnAboutCommandLineValues() {
    console.hint("values on the command line are visible to every process on this machine and are saved in the "
        + "shell history; use key=- or key=@FILE instead");
  }
}
