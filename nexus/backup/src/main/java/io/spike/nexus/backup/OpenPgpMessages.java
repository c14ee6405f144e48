package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.metadata.HolderKey;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.bcpg.ArmoredInputStream;
import org.bouncycastle.bcpg.ArmoredOutputStream;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.openpgp.PGPEncryptedDataGenerator;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPLiteralData;
import org.bouncycastle.openpgp.PGPLiteralDataGenerator;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.operator.bc.BcPGPDataEncryptorBuilder;
import org.bouncycastle.openpgp.operator.bc.BcPublicKeyKeyEncryptionMethodGenerator;

/** Encrypts to a holder's key, in the form that every GnuPG 2 reads: AES-256 with an integrity check, armored. */
public final class OpenPgpMessages {

  private OpenPgpMessages() {}

  /** The caller wipes {@code plaintext}. */
  public static byte[] encrypt(HolderKey recipient, byte[] plaintext) throws IOException {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    byte[] buffer = new byte[1024];
    try {
      PGPEncryptedDataGenerator generator = new PGPEncryptedDataGenerator(
          new BcPGPDataEncryptorBuilder(SymmetricKeyAlgorithmTags.AES_256).setWithIntegrityPacket(true));
      PGPPublicKey key = OpenPgpKeys.encryptionKeyOf(recipient);
      generator.addMethod(Curve448Encryption.isNeededFor(key)
          ? new Curve448Encryption(key, new SecureRandom())
          : new BcPublicKeyKeyEncryptionMethodGenerator(key));
      try (OutputStream armor = ArmoredOutputStream.builder().clearHeaders().build(message);
          OutputStream encrypted = generator.open(armor, buffer);
          OutputStream literal = new PGPLiteralDataGenerator().open(encrypted, PGPLiteralData.BINARY, "",
              plaintext.length, Date.from(Instant.EPOCH))) {
        literal.write(plaintext);
      }
    } catch (PGPException | RuntimeException e) {
      throw new IOException("cannot encrypt to key " + recipient.fingerprint(), e);
    }
    return message.toByteArray();
  }

  /** Whether the armor is complete, and matches its checksum. That detects damage, but not forgery. */
  public static boolean isIntact(byte[] message) {
    try (InputStream in = ArmoredInputStream.builder().setDetectMissingCRC(true)
        .build(new ByteArrayInputStream(message))) {
      return in.readAllBytes().length > 0
          && new String(message, US_ASCII).stripTrailing().endsWith("-----END PGP MESSAGE-----");
    } catch (IOException | RuntimeException _) {
      return false;
    }
  }
}
