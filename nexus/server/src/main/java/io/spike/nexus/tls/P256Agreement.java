package io.spike.nexus.tls;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.interfaces.ECPrivateKey;
import org.bouncycastle.crypto.agreement.ECDHBasicAgreement;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.util.BigIntegers;

/** ECDH on P-256. Only for keys that are used once, because Bouncy Castle's field arithmetic branches on values. */
final class P256Agreement extends EphemeralAgreement {

  @Override
  byte[] agree(Key ours, Key theirs) throws InvalidKeyException {
    if (!(ours instanceof ECPrivateKey key) || !P256.isCurveOf(key)) {
      throw new InvalidKeyException("not a P-256 private key");
    }
    ECDHBasicAgreement agreement = new ECDHBasicAgreement();
    agreement.init(new ECPrivateKeyParameters(key.getS(), P256.DOMAIN));
    return BigIntegers.asUnsignedByteArray(SECRET_BYTES, agreement.calculateAgreement(P256.publicKey(theirs)));
  }
}
