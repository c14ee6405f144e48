package io.spike.cli.secret;

import io.spike.api.secret.Validation;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;

/** The {@code --generate} flag: random values that are never printed. */
final class GeneratedValues {

  static final String GENERATE = "--generate";
  private static final String ALPHABET = "--alphabet";
  private static final String CUSTOM = "custom:";
  private static final String DIGITS = "0123456789";
  private static final String ALPHANUMERIC = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz" + DIGITS;
  private static final int DEFAULT_LENGTH = 32;
  private static final int MAX_LENGTH = 4096;

  private GeneratedValues() {}

  static Command addTo(Command command) {
    return command
        .with(Flag.value("KEY[=LENGTH]",
            "set this key to a random value, of " + DEFAULT_LENGTH + " characters by default; repeatable", GENERATE)
            .repeatable())
        .with(Flag.value("NAME",
            "characters of generated values: alphanumeric, hex, digits, urlsafe, ascii or custom:CHARACTERS "
                + "(default: alphanumeric)",
            ALPHABET).withChoices("alphanumeric", "hex", "digits", "urlsafe", "ascii", CUSTOM));
  }

  /** The values by key; the caller wipes them. */
  static Map<String, byte[]> of(ParsedArguments parsed) throws CommandException {
    parsed.rejectDependentsWithout(GENERATE, ALPHABET);
    String alphabet = alphabet(parsed.value(ALPHABET, "alphanumeric"));
    Map<String, byte[]> values = new LinkedHashMap<>();
    for (String argument : parsed.values(GENERATE)) {
      String[] parts = argument.split("=", 2);
      String key = parts[0];
      String invalid = Validation.keyName(key);
      if (invalid != null)
        throw CommandException.usage(GENERATE + ": " + invalid + ".");
      if (values.put(key, random(parts.length == 1 ? DEFAULT_LENGTH : length(key, parts[1]), alphabet)) != null)
        throw CommandException.usage(GENERATE + " names the key '" + key + "' more than once; name it once.");
    }
    return values;
  }

  private static byte[] random(int length, String alphabet) {
    SecureRandom random = new SecureRandom();
    byte[] value = new byte[length];
    for (int i = 0; i < length; i++) {
      value[i] = (byte) alphabet.charAt(random.nextInt(alphabet.length()));
    }
    return value;
  }

  /** The error does not quote the text, which may be a value given by mistake. */
  private static int length(String key, String text) throws CommandException {
    int length = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    if (length < 1 || length > MAX_LENGTH)
      throw CommandException
          .usage(GENERATE + ": the length of '" + key + "' must be a number from 1 to " + MAX_LENGTH + ".");
    return length;
  }

  private static String alphabet(String name) throws CommandException {
    if (name.startsWith(CUSTOM)) {
      String characters = name.substring(CUSTOM.length());
      // A repeated character would be more likely than the others.
      if (!characters.matches("[!-~]{2,}") || characters.chars().distinct().count() != characters.length())
        throw CommandException.usage(
            ALPHABET + ": list at least two printable ASCII characters, each once and without spaces.");
      return characters;
    }
    return switch (name) {
      case "alphanumeric" -> ALPHANUMERIC;
      case "hex" -> DIGITS + "abcdef";
      case "digits" -> DIGITS;
      case "urlsafe" -> ALPHANUMERIC + "-_";
      case "ascii" -> ALPHANUMERIC + "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";
      default -> throw CommandException.usage(
          ALPHABET + " must be alphanumeric, hex, digits, urlsafe, ascii or custom:CHARACTERS, not '" + name + "'.");
    };
  }
}
