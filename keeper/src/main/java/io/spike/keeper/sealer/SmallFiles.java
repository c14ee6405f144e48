package io.spike.keeper.sealer;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;

/** Reads the files of a sealer: shards, keys and PINs. The caller wipes the result. */
final class SmallFiles {

  private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

  private SmallFiles() {}

  /** @param what names the file in errors */
  static byte[] read(Path file, String what) throws IOException {
    byte[] content;
    try (InputStream in = Files.newInputStream(file)) {
      content = in.readNBytes(Sealer.MAX_BYTES + 1);
    } catch (NoSuchFileException e) {
      throw new IOException(what + " " + file + " does not exist", e);
    } catch (AccessDeniedException e) {
      throw new IOException("this user may not read " + what + " " + file, e);
    } catch (IOException e) {
      throw new IOException("cannot read " + what + " " + file + ": " + e.getMessage(), e);
    }
    if (content.length > Sealer.MAX_BYTES) {
      Arrays.fill(content, (byte) 0);
      throw new IOException(what + " " + file + " is larger than " + Sealer.MAX_BYTES + " bytes");
    }
    return content;
  }

  /** The file's text, without a byte order mark or surrounding white space. */
  static byte[] readTrimmed(Path file, String what) throws IOException {
    byte[] content = read(file, what);
    int mark = BYTE_ORDER_MARK.length;
    int start = content.length >= mark && Arrays.equals(content, 0, mark, BYTE_ORDER_MARK, 0, mark) ? mark : 0;
    int end = content.length;
    while (start < end && Character.isWhitespace(content[start])) {
      start++;
    }
    while (start < end && Character.isWhitespace(content[end - 1])) {
      end--;
    }
    byte[] trimmed = Arrays.copyOfRange(content, start, end);
    Arrays.fill(content, (byte) 0);
    return trimmed;
  }
}
