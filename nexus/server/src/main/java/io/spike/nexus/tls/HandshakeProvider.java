package io.spike.nexus.tls;

import java.security.Provider;
import java.security.Security;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.XECPrivateKey;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A security provider for the steps of a TLS handshake that use no long-term private key: key exchange with X25519 or
 * P-256, and verification of P-256 signatures. Signing, other curves and the algorithm name {@code X25519} stay with
 * the JDK.
 */
public final class HandshakeProvider extends Provider {

  static final String NAME = "SpikeHandshake";
  static final String JDK_PROVIDER = "SunEC";
  private static final long serialVersionUID = 1;

  HandshakeProvider() {
    super(NAME, "1", "Bouncy Castle's X25519, P-256 ECDH and P-256 ECDSA verification");
    register("KeyPairGenerator", "XDH", X25519KeyPairGenerator::new, _ -> true);
    register("KeyAgreement", "XDH", X25519Agreement::new,
        key -> key instanceof XECPrivateKey xec && X25519Agreement.isX25519(xec.getParams()));
    register("KeyAgreement", "ECDH", P256Agreement::new, key -> key instanceof ECPrivateKey ec && P256.isCurveOf(ec));
    register("Signature", "SHA256withECDSA", P256Verifier::new,
        key -> key instanceof ECPublicKey ec && P256.isCurveOf(ec));
  }

  /**
   * Installs the provider for the whole process, because the JDK's TLS cannot be given one. It goes directly before the
   * JDK's, so that providers that the operator prefers keep their precedence. Handshakes may be in progress.
   */
  public static void install() {
    Provider jdk = Security.getProvider(JDK_PROVIDER);
    if (jdk != null) {
      // Loading verifies Bouncy Castle's signed jar, for which no handshake should wait.
      P256.load();
      Security.insertProviderAt(new HandshakeProvider(), List.of(Security.getProviders()).indexOf(jdk) + 1);
    }
  }

  private void register(String type, String algorithm, Supplier<Object> factory, Predicate<Object> supportsKey) {
    putService(new Service(this, type, algorithm, factory.get().getClass().getName(), null, null) {
      @Override
      public Object newInstance(@Nullable Object parameter) {
        return factory.get();
      }

      @Override
      public boolean supportsParameter(Object key) {
        return supportsKey.test(key);
      }
    });
  }
}
