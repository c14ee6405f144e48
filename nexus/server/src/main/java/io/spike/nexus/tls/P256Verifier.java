package io.spike.nexus.tls;

import java.security.InvalidKeyException;
import java.security.InvalidParameterException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SignatureException;
import java.security.SignatureSpi;
import org.bouncycastle.crypto.Signer;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;

/** Verifies ECDSA signatures with P-256 and SHA-256. It never signs, because its arithmetic is not constant-time. */
final class P256Verifier extends SignatureSpi {

  private static final String CANNOT_SIGN = "this Signature object only verifies; create another for signing";
  /** Two DER integers of 33 bytes in a sequence. Longer input need not reach the ASN.1 parser. */
  private static final int MAX_SIGNATURE_BYTES = 72;

  private final Signer verifier = new DSADigestSigner(new ECDSASigner(), new SHA256Digest());

  @Override
  protected void engineInitVerify(PublicKey key) throws InvalidKeyException {
    verifier.init(false, P256.publicKey(key));
  }

  @Override
  protected void engineUpdate(byte input) {
    verifier.update(input);
  }

  @Override
  protected void engineUpdate(byte[] input, int offset, int length) {
    verifier.update(input, offset, length);
  }

  @Override
  protected boolean engineVerify(byte[] signature) {
    if (signature.length > MAX_SIGNATURE_BYTES) {
      verifier.reset();
      return false;
    }
    return verifier.verifySignature(signature);
  }

  @Override
  protected void engineInitSign(PrivateKey key) throws InvalidKeyException {
    throw new InvalidKeyException(CANNOT_SIGN);
  }

  @Override
  protected byte[] engineSign() throws SignatureException {
    throw new SignatureException(CANNOT_SIGN);
  }

  @Override
  @SuppressWarnings("deprecation")
  protected void engineSetParameter(String name, Object value) {
    throw new InvalidParameterException("ECDSA has no parameter " + name);
  }

  @Override
  @SuppressWarnings("deprecation")
  protected Object engineGetParameter(String name) {
    throw new InvalidParameterException("ECDSA has no parameter " + name);
  }
}
