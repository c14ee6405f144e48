package io.spike.identity;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads certificates and private keys from PEM files without Bouncy Castle, which is not on the commands' class path. */
public final class PemFiles {

  private static final Pattern CERTIFICATE = Pattern.compile("-----BEGIN CERTIFICATE-----([^-]+)-----END");
  private static final Pattern KEY = Pattern.compile("-----BEGIN (RSA |EC )?PRIVATE KEY-----([^-]+)-----END");
  private static final Pattern BEGIN = Pattern.compile("-----BEGIN [^-]+-----");
  private static final Pattern END = Pattern.compile("-----END [^-]+-----");
  /** That of UTF-8, read as ISO 8859-1. */
  private static final String BYTE_ORDER_MARK = "\u00ef\u00bb\u00bf";
  private static final int MAX_BYTES = 16 << 20;
  private static final int SEQUENCE = 0x30;
  private static final int OCTET_STRING = 0x04;

  private PemFiles() {}

  /** At least one. Other PEM blocks in the file are skipped; a file without any is read as DER. */
  static List<X509Certificate> certificates(Path file) throws IOException {
    return certificates(file, read(file));
  }

  /** The certificates in a file, at least one. Rejects a file that is empty or ends within a PEM block. */
  public static List<X509Certificate> completeCertificates(Path file) throws IOException {
    byte[] content = read(file);
    boolean inBlock = false;
    for (String line : new String(content, ISO_8859_1).replace(BYTE_ORDER_MARK, "").lines().map(String::strip)
        .toList()) {
      if (line.startsWith("-")) {
        if (!(inBlock ? END : BEGIN).matcher(line).matches()) {
          throw new IOException("'" + file + "' contains an incomplete PEM block");
        }
        inBlock = !inBlock;
      }
    }
    if (inBlock || content.length == 0) {
      throw new IOException("'" + file + (inBlock ? "' contains an incomplete PEM block" : "' is empty"));
    }
    return certificates(file, content);
  }

  private static List<X509Certificate> certificates(Path file, byte[] content) throws IOException {
    List<X509Certificate> certificates = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Matcher block = CERTIFICATE.matcher(new String(content, ISO_8859_1)); block.find();) {
        certificates.add((X509Certificate) factory
            .generateCertificate(new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(1)))));
      }
      if (certificates.isEmpty()) {
        certificates.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(content)));
      }
    } catch (CertificateException | IllegalArgumentException e) {
      throw new IOException("'" + file + "' is not a file of PEM certificates", e);
    }
    return certificates;
  }

  /** The private key of {@code owner}, from PKCS #8, PKCS #1 or SEC 1. */
  public static PrivateKey privateKey(Path file, PublicKey owner) throws IOException {
    Matcher block = KEY.matcher(new String(read(file), ISO_8859_1));
    if (!block.find()) {
      throw new IOException("'" + file + "' contains no unencrypted PEM private key");
    }
    String mismatch = "the private key in '" + file + "' does not match the certificate";
    try {
      byte[] der = Base64.getMimeDecoder().decode(block.group(2));
      PrivateKey key = KeyFactory.getInstance(owner.getAlgorithm())
          .generatePrivate(new PKCS8EncodedKeySpec(block.group(1) == null ? der : pkcs8(der, owner)));
      if (!isPair(key, owner)) {
        throw new IOException(mismatch);
      }
      return key;
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IOException(mismatch, e);
    }
  }

  private static boolean isPair(PrivateKey key, PublicKey owner) throws GeneralSecurityException {
    Signature signature = Signature.getInstance(switch (owner.getAlgorithm()) {
      case "RSA", "RSASSA-PSS" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      default -> owner.getAlgorithm();
    });
    signature.initSign(key);
    signature.update((byte) 0);
    byte[] signed = signature.sign();
    signature.initVerify(owner);
    signature.update((byte) 0);
    return signature.verify(signed);
  }

  /** The JDK reads only PKCS #8: version 0, the algorithm identifier that the public key starts with, and the traditional key. */
  private static byte[] pkcs8(byte[] traditional, PublicKey owner) {
    byte[] info = owner.getEncoded();
    int algorithm = 2 + (info[1] < 0 ? info[1] & 0x7f : 0);
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    content.writeBytes(new byte[]{2, 1, 0});
    content.writeBytes(Arrays.copyOfRange(info, algorithm, algorithm + 2 + info[algorithm + 1]));
    content.writeBytes(der(OCTET_STRING, traditional));
    return der(SEQUENCE, content.toByteArray());
  }

  private static byte[] der(int tag, byte[] content) {
    int lengthBytes = content.length < 0x80 ? 0 : content.length < 0x100 ? 1 : 2;
    ByteBuffer out = ByteBuffer.allocate(2 + lengthBytes + content.length).put((byte) tag);
    if (lengthBytes > 0) {
      out.put((byte) (0x80 | lengthBytes));
    }
    if (lengthBytes == 2) {
      out.put((byte) (content.length >> 8));
    }
    return out.put((byte) content.length).put(content).array();
  }

  static byte[] read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] content = in.readNBytes(MAX_BYTES + 1);
      if (content.length > MAX_BYTES) {
        throw new IOException("it is larger than 16 MiB");
      }
      return content;
    } catch (IOException e) {
      throw new IOException("'" + file + "' cannot be read: " + switch (e) {
        case NoSuchFileException ignored -> "no such file";
        case AccessDeniedException ignored -> "permission denied";
        default -> e.getMessage();
      }, e);
    }
  }
}
