package io.spike.keeper.sealer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file format of the built-in sealers: the line {@code spike-shards 1 KIND KEEPER}, then the ciphertext. The line
 * explains a file that does not open. Subclasses bind the ciphertext to the Keeper's name.
 */
abstract class BuiltInSealer implements Sealer {

  private static final Pattern HEADER = Pattern.compile("spike-shards 1 ([a-z0-9-]+) ([!-~]+)\n");

  private final String kind;
  private final String keeperName;

  BuiltInSealer(String kind, String keeperName) {
    this.kind = kind;
    this.keeperName = keeperName;
  }

  abstract byte[] encrypt(byte[] plaintext) throws IOException;

  abstract byte[] decrypt(byte[] ciphertext) throws IOException;

  final byte[] header() {
    return ("spike-shards 1 " + kind + " " + keeperName + "\n").getBytes(US_ASCII);
  }

  @Override
  public final void seal(byte[] plaintext, Path file) throws IOException {
    byte[] header = header();
    byte[] ciphertext = encrypt(plaintext);
    Files.write(file, ByteBuffer.allocate(header.length + ciphertext.length).put(header).put(ciphertext).array());
  }

  @Override
  public final byte[] open(Path file) throws IOException {
    byte[] content = SmallFiles.read(file, "the shard file");
    Matcher header = HEADER.matcher(new String(content, ISO_8859_1));
    if (!header.lookingAt()) {
      throw new IOException("the file is damaged, or an external program saved it; if so, set "
          + SealerSettings.PREVIOUS.variable() + " to that program");
    }
    if (!header.group(1).equals(kind)) {
      throw new IOException("the " + header.group(1) + " sealer saved the file, not " + kind + "; set "
          + SealerSettings.PREVIOUS.variable() + " to that sealer");
    }
    if (!header.group(2).equals(keeperName)) {
      throw new IOException(
          "the file belongs to Keeper '" + header.group(2) + "', but " + SealerSettings.NAME.variable()
              + " is '" + keeperName + "'");
    }
    return decrypt(Arrays.copyOfRange(content, header.end(), content.length));
  }
}
