package io.spike.nexus.secret;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.api.Renewal;
import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.crypto.Crypto;
import io.spike.store.secret.Secret;
import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the earliest expiry among the leaf certificates in a version's values: PEM anywhere in a value, also in base64,
 * and values that are DER in base64. Ignores whatever does not parse, and takes linear time. Works on the stored JSON
 * text, because a PEM or JSON parser would leave copies of private keys that cannot be wiped.
 */
final class LeafCertificates {

  private static final byte[] PEM = "-----BEGIN CERTIFICATE-----".getBytes(US_ASCII);
  /** The base64 of "-----BEGIN". */
  private static final byte[] BASE64_PEM = "LS0tLS1CRUdJT".getBytes(US_ASCII);
  /** A JSON string that starts with the base64 of a long DER sequence. */
  private static final byte[] BASE64_DER = "\"MI".getBytes(US_ASCII);
  private static final String BASE64_DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  /** More than the real certificates that fit into a value. */
  private static final int MAX_PARSED = 2500;
  private static final int DER_SEQUENCE = 0x30;

  private @Nullable Renewal earliest;
  private int parsed;

  private LeafCertificates() {}

  /** Empty also if the value was removed. Throws {@link IllegalStateException} if it cannot be decrypted. */
  static Optional<Renewal> read(EventStore store, Secret.Version version) {
    return SecretValueAccess.of(store).uncachedValue(version).flatMap(json -> {
      try {
        return find(json);
      } finally {
        Crypto.wipe(json);
      }
    });
  }

  static Optional<Renewal> find(byte[] json) {
    LeafCertificates search = new LeafCertificates();
    search.scan(json, json.length, false);
    return Optional.ofNullable(search.earliest);
  }

  private void scan(byte[] text, int length, boolean isDecoded) {
    Base64Run run = null;
    try {
      for (int at = 0; at < length;) {
        boolean isEncodedPem = !isDecoded && startsWith(text, at, length, BASE64_PEM);
        int start = isEncodedPem
            ? at
            : startsWith(text, at, length, PEM)
                ? at + PEM.length
                : startsWith(text, at, length, BASE64_DER) ? at + 1 : -1;
        if (start < 0) {
          at++;
          continue;
        }
        run = run == null ? new Base64Run(length) : run;
        at = run.decode(text, start, length);
        if (isEncodedPem) {
          scan(run.bytes, run.length, true);
        } else {
          parse(run.bytes, run.length);
        }
      }
    } finally {
      if (run != null) {
        Crypto.wipe(run.bytes);
      }
    }
  }

  private static boolean startsWith(byte[] text, int at, int length, byte[] prefix) {
    return text[at] == prefix[0] && at + prefix.length <= length
        && Arrays.equals(text, at, at + prefix.length, prefix, 0, prefix.length);
  }

  private void parse(byte[] der, int length) {
    // A certificate starts with two nested sequences, and a private key does not. That keeps keys from the parser.
    int inner = length < 8 ? 0 : der[1] == (byte) 0x81 ? 3 : der[1] == (byte) 0x82 ? 4 : 0;
    if (inner == 0 || der[0] != DER_SEQUENCE || der[inner] != DER_SEQUENCE || ++parsed > MAX_PARSED) {
      return;
    }
    try {
      X509Certificate certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
          .generateCertificate(new ByteArrayInputStream(der, 0, length));
      if (isLeaf(certificate)) {
        add(instant(certificate.getNotBefore().toInstant()), instant(certificate.getNotAfter().toInstant()));
      }
    } catch (CertificateException | RuntimeException _) {
      // Any text may be stored, and the parser does not report all malformed input with a checked exception.
    }
  }

  private static boolean isLeaf(X509Certificate certificate) throws CertificateException {
    if (certificate.getVersion() == 1) {
      // It has no extensions, and old roots are like this.
      return !certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }
    // 'openssl req -x509' marks a server's self-signed certificate as a CA. A real CA declares its key usage.
    return certificate.getBasicConstraints() < 0
        || (certificate.getKeyUsage() == null && certificate.getSubjectAlternativeNames() != null);
  }

  private static Instant instant(Instant time) {
    return time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time;
  }

  private void add(Instant start, Instant end) {
    Renewal next = new Renewal(end, true, RenewalRules.dueTime(start, end));
    Renewal old = Objects.requireNonNullElse(earliest, next);
    earliest = end.isBefore(Objects.requireNonNull(old.renewBy()))
        ? RenewalRules.dueNoLaterThan(next, old.dueTime())
        : RenewalRules.dueNoLaterThan(old, next.dueTime());
  }

  /** A reusable buffer for base64 that may be broken into lines and escaped as JSON, even repeatedly. */
  private static final class Base64Run {

    private final byte[] bytes;
    private int length;

    Base64Run(int capacity) {
      bytes = new byte[capacity];
    }

    /** Returns where the base64 ends. */
    int decode(byte[] text, int start, int end) {
      length = 0;
      int bits = 0;
      int bitCount = 0;
      for (int at = start; at < end; at++) {
        int character = text[at];
        if (text[Math.max(at - 1, 0)] == '\\' && at > start) {
          if (character == 'u' && at + 4 < end) {
            character = 0;
            for (int i = 0; i < 4; i++) {
              at++;
              character = character << 4 | (HexFormat.isHexDigit(text[at]) ? HexFormat.fromHexDigit(text[at]) : 0xf);
            }
          } else if (character != '/' && character != '"') {
            continue;
          }
        }
        int digit = BASE64_DIGITS.indexOf(character);
        if (digit >= 0) {
          bits = bits << 6 | digit;
          bitCount += 6;
          if (bitCount >= 8) {
            bitCount -= 8;
            bytes[length++] = (byte) (bits >> bitCount);
          }
        } else if (character != '\\' && !Character.isWhitespace(character)) {
          return at;
        }
      }
      return end;
    }
  }
}
