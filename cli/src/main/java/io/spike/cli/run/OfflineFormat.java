package io.spike.cli.run;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.crypto.Cipher;
import javax.crypto.KDF;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.HKDFParameterSpec;

/** The bytes of an offline copy: a header line, a salt, and the content under AES-256-GCM with a key derived from both. */
final class OfflineFormat {

  static final byte[] HEADER = "SPIKE offline copy 1\n".getBytes(US_ASCII);
  private static final int SALT_BYTES = 32;
  private static final int KEY_BYTES = 32;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  /**
   * @param sources {@link Selection#describeSources}
   * @param addresses of the cluster
   */
  record Content(Instant savedAt, Instant validUntil, String sources, List<String> addresses,
      Map<String, Map<String, String>> values) {

    @Override
    public String toString() {
      return "Content" + values.keySet();
    }
  }

  private OfflineFormat() {}

  static byte[] encrypt(Content content, byte[] keyFile) throws GeneralSecurityException, IOException {
    byte[] salt = new byte[SALT_BYTES];
    new SecureRandom().nextBytes(salt);
    byte[] sealed = cipher(Cipher.ENCRYPT_MODE, keyFile, salt).doFinal(encode(content));
    return ByteBuffer.allocate(HEADER.length + SALT_BYTES + sealed.length).put(HEADER).put(salt).put(sealed).array();
  }

  static Content decrypt(byte[] file, byte[] keyFile) throws GeneralSecurityException, IOException {
    int start = HEADER.length + SALT_BYTES;
    if (file.length < start)
      throw new EOFException();
    return decode(cipher(Cipher.DECRYPT_MODE, keyFile, Arrays.copyOfRange(file, HEADER.length, start)).doFinal(file,
        start, file.length - start));
  }

  /** Each file has its own key, so the nonce can be constant. */
  private static Cipher cipher(int mode, byte[] keyFile, byte[] salt) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, KDF.getInstance("HKDF-SHA256").deriveKey("AES",
        HKDFParameterSpec.ofExtract().addIKM(keyFile).addSalt(salt).thenExpand(HEADER, KEY_BYTES)),
        new GCMParameterSpec(TAG_BITS, new byte[NONCE_BYTES]));
    return cipher;
  }

  private static byte[] encode(Content content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    out.writeLong(content.savedAt.toEpochMilli());
    out.writeLong(content.validUntil.toEpochMilli());
    writeText(out, content.sources);
    writeText(out, String.join(" ", content.addresses));
    out.writeInt(content.values.size());
    for (Map.Entry<String, Map<String, String>> secret : content.values.entrySet()) {
      writeText(out, secret.getKey());
      out.writeInt(secret.getValue().size());
      for (Map.Entry<String, String> value : secret.getValue().entrySet()) {
        writeText(out, value.getKey());
        writeText(out, value.getValue());
      }
    }
    return bytes.toByteArray();
  }

  private static Content decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    Content content = new Content(Instant.ofEpochMilli(in.readLong()), Instant.ofEpochMilli(in.readLong()),
        readText(in), List.of(readText(in).split(" ")), new TreeMap<>());
    for (int secrets = in.readInt(); secrets > 0; secrets--) {
      Map<String, String> values = new LinkedHashMap<>();
      content.values.put(readText(in), values);
      for (int keys = in.readInt(); keys > 0; keys--) {
        values.put(readText(in), readText(in));
      }
    }
    return content;
  }

  private static void writeText(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static String readText(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), UTF_8);
  }
}
