package io.spike.cli.connection;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Makes the JDK compute its table of P-256 points while a command loads its credentials and creates its HTTP client.
 * The first TLS handshake needs that table, which takes a fifth of a short command's time.
 */
final class CurveWarmUp {

  private static final AtomicBoolean STARTED = new AtomicBoolean();

  private CurveWarmUp() {}

  static void startOnce() {
    if (!STARTED.getAndSet(true))
      Thread.ofPlatform().daemon().name("curve-warm-up").start(CurveWarmUp::generateUnusedKey);
  }

  private static void generateUnusedKey() {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      generator.generateKeyPair();
    } catch (GeneralSecurityException _) {
      // The handshake reports a missing curve, if it needs this one.
    }
  }
}
