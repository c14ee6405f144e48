package io.spike.identity;

import java.lang.ref.WeakReference;
import java.util.Enumeration;
import java.util.function.Consumer;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSessionContext;

/**
 * Prevents TLS sessions from being resumed long after their certificates were replaced. Holds the context weakly,
 * because the {@link SvidSource} that notifies this listener outlives it.
 */
final class SessionLimit implements Consumer<Identity> {

  private static final int MAX_SESSION_SECONDS = 3600;

  private final WeakReference<SSLSessionContext> context;
  private final boolean invalidatesOnChange;

  /**
   * Limits the sessions of {@code context}.
   *
   * @param invalidatesOnChange true for a client, which would otherwise keep its old certificate by resuming; a server's
   *     new certificate invalidates its tickets automatically
   */
  SessionLimit(SSLSessionContext context, boolean invalidatesOnChange) {
    this.context = new WeakReference<>(context);
    this.invalidatesOnChange = invalidatesOnChange;
  }

  @Override
  public void accept(Identity identity) {
    SSLSessionContext sessions = context.get();
    if (sessions == null) {
      return;
    }
    // Use the remaining lifetime: authorities backdate certificates by more than a short lifetime. 0 means unlimited.
    long remainingMillis = identity.chain().getFirst().getNotAfter().getTime() - System.currentTimeMillis();
    sessions.setSessionTimeout((int) Math.clamp(remainingMillis / 4000, 1, MAX_SESSION_SECONDS));
    if (invalidatesOnChange) {
      invalidateAll(sessions);
    }
  }

  private static void invalidateAll(SSLSessionContext sessions) {
    for (Enumeration<byte[]> ids = sessions.getIds(); ids.hasMoreElements();) {
      SSLSession session = sessions.getSession(ids.nextElement());
      if (session != null) {
        session.invalidate();
      }
    }
  }
}
