package io.spike.api.platform;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Decodes the text files that users provide. They must be UTF-8, and may start with a byte order mark. */
public final class Utf8Text {

  /** The message has the line and the next step, but neither the file's name nor its content. */
  public static final class NotUtf8Exception extends IOException {
    private static final long serialVersionUID = 1;

    private NotUtf8Exception(long line) {
      super("line " + line + ": invalid UTF-8; save the file as UTF-8");
    }
  }

  private Utf8Text() {}

  public static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  /** The text without its byte order mark. */
  public static String decode(byte[] bytes) throws NotUtf8Exception {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    try {
      String text = UTF_8.newDecoder().decode(in).toString();
      return text.startsWith("\ufeff") ? text.substring(1) : text;
    } catch (CharacterCodingException ignored) {
      throw new NotUtf8Exception(1 + IntStream.range(0, in.position()).filter(at -> bytes[at] == '\n').count());
    }
  }
}
