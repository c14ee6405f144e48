package io.spike.nexus.tls;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidAlgorithmParameterException;
import java.security.InvalidParameterException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGeneratorSpi;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.XECPrivateKeySpec;
import java.security.spec.XECPublicKeySpec;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Generates X25519 keys as the JDK's key objects. When it rejects an initialization, the JDK tries the next provider. */
final class X25519KeyPairGenerator extends KeyPairGeneratorSpi {

  private @Nullable SecureRandom random;

  @Override
  public void initialize(int keySize, @Nullable SecureRandom random) {
    throw new InvalidParameterException("the curve must be given by name");
  }

  @Override
  public void initialize(AlgorithmParameterSpec parameters, @Nullable SecureRandom random)
      throws InvalidAlgorithmParameterException {
    if (!X25519Agreement.isX25519(parameters)) {
      throw new InvalidAlgorithmParameterException("only X25519 is supported");
    }
    this.random = random;
  }

  @Override
  public KeyPair generateKeyPair() {
    byte[] scalar = new byte[X25519.SCALAR_SIZE];
    byte[] point = new byte[X25519.POINT_SIZE];
    try {
      X25519.generatePrivateKey(random == null ? new SecureRandom() : random, scalar);
      X25519.generatePublicKey(scalar, 0, point, 0);
      KeyFactory keys = KeyFactory.getInstance("XDH", HandshakeProvider.JDK_PROVIDER);
      return new KeyPair(
          keys.generatePublic(
              new XECPublicKeySpec(NamedParameterSpec.X25519, new BigInteger(1, Arrays.reverse(point)))),
          keys.generatePrivate(new XECPrivateKeySpec(NamedParameterSpec.X25519, scalar)));
    } catch (GeneralSecurityException e) {
      throw new ProviderException("this JDK cannot represent X25519 keys", e);
    } finally {
      Arrays.clear(scalar);
    }
  }
}
