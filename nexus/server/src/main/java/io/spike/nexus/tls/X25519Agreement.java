package io.spike.nexus.tls;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.interfaces.XECPrivateKey;
import java.security.interfaces.XECPublicKey;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.NamedParameterSpec;
import org.bouncycastle.math.ec.rfc7748.X25519;
import org.bouncycastle.util.Arrays;
import org.bouncycastle.util.BigIntegers;

/** X25519 with the JDK's key objects. */
final class X25519Agreement extends EphemeralAgreement {

  static boolean isX25519(AlgorithmParameterSpec parameters) {
    return parameters instanceof NamedParameterSpec named && named.getName().equalsIgnoreCase("X25519");
  }

  @Override
  byte[] agree(Key ours, Key theirs) throws InvalidKeyException {
    if (!(ours instanceof XECPrivateKey key) || !isX25519(key.getParams())) {
      throw new InvalidKeyException("not an X25519 private key");
    }
    if (!(theirs instanceof XECPublicKey peer) || !isX25519(peer.getParams())) {
      throw new InvalidKeyException("not an X25519 public key");
    }
    byte[] point = Arrays.reverse(BigIntegers.asUnsignedByteArray(X25519.POINT_SIZE, peer.getU()));
    byte[] scalar = key.getScalar().orElseThrow(() -> new InvalidKeyException("the private key is not extractable"));
    try {
      byte[] secret = new byte[SECRET_BYTES];
      if (!X25519.calculateAgreement(scalar, 0, point, 0, secret, 0)) {
        throw new InvalidKeyException("the public key is a point of small order");
      }
      return secret;
    } finally {
      Arrays.clear(scalar);
    }
  }
}
