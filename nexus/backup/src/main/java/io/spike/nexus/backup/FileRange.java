package io.spike.nexus.backup;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** A range of a file that the caller owns. It can be reread for each attempt at a request. */
record FileRange(FileChannel file, long startOffset, long length) {

  /** The value of the {@code Content-MD5} header. */
  String md5() throws IOException {
    try {
      MessageDigest md5 = MessageDigest.getInstance("MD5");
      open().transferTo(new DigestOutputStream(OutputStream.nullOutputStream(), md5));
      return Base64.getEncoder().encodeToString(md5.digest());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("MD5 is not available in this JDK", e);
    }
  }

  /** Needs no closing. */
  InputStream open() {
    return new InputStream() {
      private long position = startOffset;

      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
      }

      @Override
      public int read(byte[] to, int offset, int requested) throws IOException {
        if (requested == 0) {
          return 0;
        }
        int count = (int) Math.min(requested, startOffset + length - position);
        int read = count == 0 ? -1 : file.read(ByteBuffer.wrap(to, offset, count), position);
        position += Math.max(read, 0);
        return read;
      }
    };
  }
}
