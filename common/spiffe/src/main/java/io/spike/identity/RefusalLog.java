package io.spike.identity;

import java.security.cert.CertificateException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why handshakes were rejected, at most once a second so that unauthenticated clients cannot fill the disk. */
final class RefusalLog {

  // A separate class, so that client-only programs never load a logging library.
  private static final Logger LOG = LoggerFactory.getLogger("io.spike.identity.refused");
  private static final long MIN_INTERVAL_NANOS = 1_000_000_000L;
  private static final AtomicLong LAST_LOGGED_NANOS = new AtomicLong(System.nanoTime() - MIN_INTERVAL_NANOS);
  private static final AtomicLong SUPPRESSED = new AtomicLong();

  private RefusalLog() {}

  static void log(CertificateException refusal) {
    long last = LAST_LOGGED_NANOS.get();
    long now = System.nanoTime();
    if (now - last < MIN_INTERVAL_NANOS || !LAST_LOGGED_NANOS.compareAndSet(last, now)) {
      SUPPRESSED.incrementAndGet();
      return;
    }
    long suppressed = SUPPRESSED.getAndSet(0);
    LOG.info("client authentication failed: {}{}", refusal.getMessage(),
        suppressed == 0 ? "" : " (" + suppressed + " earlier failures not logged)");
  }
}
