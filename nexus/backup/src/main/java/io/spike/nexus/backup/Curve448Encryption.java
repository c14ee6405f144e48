package io.spike.nexus.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.bcpg.ECDHPublicBCPGKey;
import org.bouncycastle.bcpg.HashAlgorithmTags;
import org.bouncycastle.bcpg.MPInteger;
import org.bouncycastle.bcpg.PublicKeyAlgorithmTags;
import org.bouncycastle.bcpg.SymmetricKeyAlgorithmTags;
import org.bouncycastle.math.ec.rfc7748.X448;
import org.bouncycastle.openpgp.PGPException;
import org.bouncycastle.openpgp.PGPPublicKey;
import org.bouncycastle.openpgp.operator.PGPPad;
import org.bouncycastle.openpgp.operator.PublicKeyKeyEncryptionMethodGenerator;
import org.bouncycastle.util.BigIntegers;

/**
 * Encrypts a session key to one of GnuPG's Curve448 keys, with the ECDH of RFC 6637. Bouncy Castle cannot, because
 * GnuPG writes these points without a prefix, and uses only 20 bytes of the fingerprint.
 */
final class Curve448Encryption extends PublicKeyKeyEncryptionMethodGenerator {

  private static final String CURVE = "1.3.101.111";
  private static final int FINGERPRINT_BYTES = 20;
  private static final int AES_KEY_BYTES = 32;

  private final SecureRandom random;

  Curve448Encryption(PGPPublicKey recipient, SecureRandom random) {
    super(recipient);
    this.random = random;
  }

  static boolean isNeededFor(PGPPublicKey key) {
    return key.getPublicKeyPacket().getKey() instanceof ECDHPublicBCPGKey ecdh
        && ecdh.getCurveOID().getId().equals(CURVE);
  }

  @Override
  protected byte[] encryptSessionInfo(PGPPublicKey recipient, byte[] sessionKey, byte cipher, boolean namesCipher)
      throws PGPException {
    ECDHPublicBCPGKey key = (ECDHPublicBCPGKey) recipient.getPublicKeyPacket().getKey();
    if (key.getHashAlgorithm() != HashAlgorithmTags.SHA512
        || key.getSymmetricKeyAlgorithm() != SymmetricKeyAlgorithmTags.AES_256) {
      throw new PGPException("a Curve448 key must use SHA-512 and AES-256");
    }
    byte[] secret = new byte[X448.SCALAR_SIZE];
    byte[] point = new byte[X448.POINT_SIZE];
    byte[] shared = new byte[X448.POINT_SIZE];
    byte[] plain = createSessionInfo(namesCipher ? cipher : 0, sessionKey);
    byte[] padded = PGPPad.padSessionData(plain, /* obfuscate */ false);
    try {
      // With a first byte of zero, the point would not be a valid multiprecision integer of its full length.
      do {
        X448.generatePrivateKey(random, secret);
        X448.generatePublicKey(secret, 0, point, 0);
      } while (point[0] == 0);
      if (!X448.calculateAgreement(secret, 0, BigIntegers.asUnsignedByteArray(X448.POINT_SIZE, key.getEncodedPoint()),
          0, shared, 0)) {
        throw new PGPException("the key is not a valid point");
      }
      Cipher wrap = Cipher.getInstance("AES/KW/NoPadding");
      wrap.init(Cipher.ENCRYPT_MODE, deriveKey(shared, key, recipient.getFingerprint()));
      byte[] wrapped = wrap.doFinal(padded);
      ByteArrayOutputStream fields = new ByteArrayOutputStream();
      fields.writeBytes(new MPInteger(new BigInteger(1, point)).getEncoded());
      fields.write(wrapped.length);
      fields.writeBytes(wrapped);
      return fields.toByteArray();
    } catch (GeneralSecurityException | IOException e) {
      throw new PGPException("cannot wrap the session key", e);
    } finally {
      Stream.of(secret, shared, plain, padded).forEach(each -> Arrays.fill(each, (byte) 0));
    }
  }

  /** Sections 7 and 8 of RFC 6637. */
  private static SecretKeySpec deriveKey(byte[] shared, ECDHPublicBCPGKey key, byte[] fingerprint)
      throws GeneralSecurityException, IOException {
    byte[] curve = key.getCurveOID().getEncoded();
    MessageDigest hash = MessageDigest.getInstance("SHA-512");
    hash.update(new byte[]{0, 0, 0, 1});
    hash.update(shared);
    // Its length and content, without the tag.
    hash.update(curve, 1, curve.length - 1);
    hash.update(new byte[]{PublicKeyAlgorithmTags.ECDH, 3, 1, key.getHashAlgorithm(), key.getSymmetricKeyAlgorithm()});
    hash.update("Anonymous Sender    ".getBytes(US_ASCII));
    hash.update(fingerprint, 0, FINGERPRINT_BYTES);
    byte[] digest = hash.digest();
    try {
      return new SecretKeySpec(digest, 0, AES_KEY_BYTES, "AES");
    } finally {
      Arrays.fill(digest, (byte) 0);
    }
  }
}
