package io.spike.api.config;

import java.security.Security;

/**
 * Limits the JVM's DNS cache. By default it keeps addresses for 30 seconds and failures for 10, which delays finding a rescheduled
 * pod by as much.
 */
public final class DnsCache {

  private DnsCache() {}

  /** Must be called before the first lookup. The JVM's {@code sun.net.inetaddr} properties override the limits. */
  public static void limit() {
    Security.setProperty("networkaddress.cache.ttl", System.getProperty("sun.net.inetaddr.ttl", "3"));
    Security.setProperty("networkaddress.cache.negative.ttl", System.getProperty("sun.net.inetaddr.negative.ttl", "1"));
  }
}
