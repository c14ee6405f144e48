package io.spike.api.file;

import io.spike.api.platform.Utf8Text;
import java.util.regex.Pattern;

/** Decodes and checks the text of a user's file, whatever its format. */
public final class FileText {

  /**
   * The checksum that sops adds to a JSON, YAML, dotenv or INI file. A file that is only quoted in a JSON string does not match,
   * because its quotes and line breaks are escaped.
   */
  private static final Pattern SOPS_MAC = Pattern
      .compile("(?m)(?:\"mac\"\\s*+:\\s*+\"|^[ \\t]++mac: \"?|^sops_mac=|^mac *+= )ENC\\[AES256_GCM,");

  private FileText() {}

  /** The text without its byte order mark. CR-only line endings become newlines. */
  public static String decode(String name, byte[] bytes) throws InvalidFileException {
    try {
      String text = Utf8Text.decode(bytes);
      return text.indexOf('\n') < 0 ? text.replace('\r', '\n') : text;
    } catch (Utf8Text.NotUtf8Exception e) {
      throw new InvalidFileException(name + ", " + e.getMessage() + ".");
    }
  }

  /** Throws if sops has encrypted the text, which is still valid JSON, YAML or dotenv then. */
  public static void requireDecrypted(String name, String text) throws InvalidFileException {
    if (SOPS_MAC.matcher(text).find())
      throw stillEncryptedError(name);
  }

  static InvalidFileException stillEncryptedError(String name) {
    return new InvalidFileException(name + ": is still encrypted with sops; use the output of 'sops decrypt FILE', "
        + "which a command reads from a pipe if the file name is -.");
  }

  /** An error at a position, with its line number. */
  public static InvalidFileException syntaxError(String name, String text, int position, String reason) {
    long line = 1 + text.substring(0, Math.max(0, position)).chars().filter(c -> c == '\n').count();
    return new InvalidFileException(name + ", line " + line + ": " + reason + ".");
  }
}
