package io.spike.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The CA certificates with which a client authenticates a server by its host name, as a browser does. Do not give it a
 * SPIFFE bundle: use {@link TrustBundle}, which checks the SPIFFE ID. Thread-safe.
 */
public final class HostTrust {

  private final @Nullable Path file;
  private volatile SSLContext context;

  private HostTrust(@Nullable Path file, Map<String, String> environment) throws IOException {
    this.file = file;
    this.context = ExternalTls.context(file, null, environment);
  }

  /**
   * Trusts the JVM's trust store and the system's CA bundle, whose location {@code SSL_CERT_FILE} overrides.
   *
   * @throws IOException if there are no CA certificates
   */
  public static HostTrust system() throws IOException {
    return system(System.getenv());
  }

  /** Like {@link #system()}, with these environment variables. */
  public static HostTrust system(Map<String, String> environment) throws IOException {
    return new HostTrust(null, environment);
  }

  /**
   * Trusts only the certificates in a PEM file.
   *
   * @throws IOException naming the file, if it cannot be read now
   */
  public static HostTrust load(Path file) throws IOException {
    return new HostTrust(file, Map.of());
  }

  /**
   * A context for the JDK's HTTP client, which checks the host name. Reads the file again; while that is missing or
   * malformed, the previous certificates stay in use.
   */
  public SSLContext context() {
    if (file != null) {
      try {
        var unused = PemFiles.completeCertificates(file);
        context = ExternalTls.context(file, null, Map.of());
      } catch (IOException ignored) {
        // The file is probably being replaced.
      }
    }
    return context;
  }

  @Override
  public String toString() {
    return "HostTrust[" + (file == null ? "system" : file) + "]";
  }
}
