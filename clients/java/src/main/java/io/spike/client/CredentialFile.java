package io.spike.client;

import io.spike.api.platform.Utf8Text;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** Reads a JWT or a secret ID from a file. */
final class CredentialFile {

  private static final Pattern JWT_OR_SECRET_ID = Pattern
      .compile("eyJ[\\w-]+\\.[\\w-]+\\.[\\w-]*|\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private CredentialFile() {}

  /** @param kind what errors call the content */
  static String read(Path file, String kind) {
    String subject = "the " + kind + " file '" + file + "'";
    String text;
    try {
      text = Utf8Text.read(file).strip();
    } catch (Utf8Text.NotUtf8Exception e) {
      throw SpikeException.unavailable(subject + ", " + e.getMessage(), e);
    } catch (IOException e) {
      // The cause would reveal the name too.
      if (JWT_OR_SECRET_ID.matcher(file.toString()).matches())
        throw SpikeException.unavailable("the " + kind + " was given instead of the name of its file",
            new IOException(e.getClass().getSimpleName()));
      throw SpikeException.unavailable(subject + " cannot be read (" + e.getClass().getSimpleName() + ")", e);
    }
    if (text.isEmpty())
      throw SpikeException.unavailable(subject + " is empty", new EOFException());
    return text;
  }
}
