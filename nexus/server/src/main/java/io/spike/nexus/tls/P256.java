package io.spike.nexus.tls;

import java.security.InvalidKeyException;
import java.security.Key;
import java.security.interfaces.ECKey;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.EllipticCurve;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;

/** Recognizes the JDK's P-256 keys and converts them for Bouncy Castle. */
final class P256 {

  static final ECDomainParameters DOMAIN = new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));
  private static final EllipticCurve CURVE = new EllipticCurve(
      new ECFieldFp(DOMAIN.getCurve().getField().getCharacteristic()), DOMAIN.getCurve().getA().toBigInteger(),
      DOMAIN.getCurve().getB().toBigInteger());
  private static final ECPoint GENERATOR = new ECPoint(DOMAIN.getG().getAffineXCoord().toBigInteger(),
      DOMAIN.getG().getAffineYCoord().toBigInteger());

  private P256() {}

  /** Initializes this class. */
  static void load() {}

  static boolean isCurveOf(ECKey key) {
    ECParameterSpec spec = key.getParams();
    return spec != null && CURVE.equals(spec.getCurve()) && GENERATOR.equals(spec.getGenerator())
        && DOMAIN.getN().equals(spec.getOrder()) && spec.getCofactor() == 1;
  }

  /** Throws unless the key is a finite point on the curve. The cofactor is 1, so each such point has the full order. */
  static ECPublicKeyParameters publicKey(Key key) throws InvalidKeyException {
    if (!(key instanceof ECPublicKey ec) || !isCurveOf(ec) || ECPoint.POINT_INFINITY.equals(ec.getW())) {
      throw new InvalidKeyException("not a P-256 public key");
    }
    try {
      return new ECPublicKeyParameters(DOMAIN.getCurve().validatePoint(ec.getW().getAffineX(), ec.getW().getAffineY()),
          DOMAIN);
    } catch (IllegalArgumentException e) {
      throw new InvalidKeyException("the public key is not a point on P-256", e);
    }
  }
}
