package io.spike.nexus.tls;

import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.util.Arrays;
import javax.crypto.KeyAgreementSpi;
import javax.crypto.SecretKey;
import javax.crypto.ShortBufferException;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The state of a two-party key agreement, which computes one secret per initialization. */
abstract class EphemeralAgreement extends KeyAgreementSpi {

  static final int SECRET_BYTES = 32;

  private @Nullable Key privateKey;
  private byte @Nullable [] secret;

  /** Validates both keys and returns the shared secret. */
  abstract byte[] agree(Key ours, Key theirs) throws InvalidKeyException;

  @Override
  protected final void engineInit(Key key, @Nullable SecureRandom random) {
    privateKey = key;
    secret = null;
  }

  @Override
  protected final void engineInit(Key key, @Nullable AlgorithmParameterSpec parameters, @Nullable SecureRandom random)
      throws InvalidAlgorithmParameterException {
    if (parameters != null) {
      throw new InvalidAlgorithmParameterException("parameters are not supported");
    }
    engineInit(key, random);
  }

  @Override
  protected final @Nullable Key engineDoPhase(Key key, boolean lastPhase) throws InvalidKeyException {
    Key ours = privateKey;
    if (ours == null || !lastPhase) {
      throw new IllegalStateException("each initialization must be followed by exactly one phase");
    }
    privateKey = null;
    secret = agree(ours, key);
    return null;
  }

  @Override
  protected final byte[] engineGenerateSecret() {
    byte[] result = secret;
    if (result == null) {
      throw new IllegalStateException("the key agreement is incomplete");
    }
    secret = null;
    return result;
  }

  @Override
  protected final int engineGenerateSecret(byte[] output, int offset) throws ShortBufferException {
    if (output.length - offset < SECRET_BYTES) {
      throw new ShortBufferException("the secret needs " + SECRET_BYTES + " bytes");
    }
    byte[] result = engineGenerateSecret();
    System.arraycopy(result, 0, output, offset, SECRET_BYTES);
    Arrays.fill(result, (byte) 0);
    return SECRET_BYTES;
  }

  @Override
  protected final SecretKey engineGenerateSecret(String algorithm) throws NoSuchAlgorithmException {
    if (!"TlsPremasterSecret".equalsIgnoreCase(algorithm) && !"Generic".equalsIgnoreCase(algorithm)) {
      throw new NoSuchAlgorithmException("a shared secret cannot be used as a key for " + algorithm);
    }
    byte[] result = engineGenerateSecret();
    SecretKey key = new SecretKeySpec(result, algorithm);
    Arrays.fill(result, (byte) 0);
    return key;
  }
}
