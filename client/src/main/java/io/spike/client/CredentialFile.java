package io.spike.client;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads a JWT or a secret ID from a UTF-8 or UTF-16 file. */
final class CredentialFile {

  private static final Pattern JWT_OR_SECRET_ID = Pattern
      .compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private CredentialFile() {}

  /** @param kind what errors call the content */
  static String read(Path file, String kind) {
    String subject = "the " + kind + " file '" + file + "'";
    byte[] bytes;
    try {
      bytes = Files.readAllBytes(file);
    } catch (IOException e) {
      // The cause would reveal the name too.
      if (JWT_OR_SECRET_ID.matcher(file.toString()).matches())
        throw SpikeException.unavailable("the " + kind + " was given instead of the name of its file",
            new IOException(e.getClass().getSimpleName()));
      throw SpikeException.unavailable(subject + " cannot be read (" + e.getClass().getSimpleName() + ")", e);
    }
    boolean isUtf16 = bytes.length > 0 && (bytes[0] & 0xff) >= 0xfe;
    String text = new String(bytes, isUtf16 ? UTF_16 : UTF_8).replace("\ufeff", "").strip();
    if (text.isEmpty())
      throw SpikeException.unavailable(subject + " is empty", new EOFException());
    return text;
  }
}
