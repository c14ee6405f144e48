package io.spike.identity;

import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An ordinary server certificate and its key, from PEM files that something else renews. Files that are incomplete, do
 * not belong together or are not valid now leave the previous certificate in use. Thread-safe.
 */
public final class ServerCertificate {

  private static final Logger LOG = LoggerFactory.getLogger(ServerCertificate.class);
  private static final int DNS_NAME = 2;
  private static final int IP_ADDRESS = 7;

  /** Where the certificate is. Both may be the same file. */
  public record Files(Path chain, Path key) {}

  /** @param dnsNames in lower case */
  record Loaded(long generation, List<X509Certificate> chain, PrivateKey key, List<String> dnsNames,
      boolean hasIpAddress) {

    /** @param host from the client's server name indication; null if it connects to an IP address */
    boolean covers(@Nullable String host) {
      if (host == null) {
        return hasIpAddress;
      }
      String name = host.toLowerCase(Locale.ROOT);
      int dot = name.indexOf('.');
      return dnsNames.contains(name) || (dot > 0 && dnsNames.contains("*" + name.substring(dot)));
    }

    /** Omits the key. */
    @Override
    public String toString() {
      return "the server certificate for " + (dnsNames.isEmpty() ? "an IP address" : String.join(", ", dnsNames))
          + ", valid until " + chain.getFirst().getNotAfter().toInstant();
    }
  }

  private final Files files;
  private final boolean nativeTls;
  private volatile Loaded current;
  private volatile Loaded previous;
  private volatile @Nullable String problem;
  private byte[] loadedHash;
  private byte[] lastSeenHash;

  private ServerCertificate(Files files, boolean nativeTls) throws IOException {
    this.nativeTls = nativeTls;
    this.files = files;
    this.loadedHash = hashFiles();
    this.lastSeenHash = loadedHash;
    this.current = read(1);
    this.previous = current;
  }

  /**
   * Accepts an expired certificate, so that the server can start and serve its other clients.
   *
   * @throws IOException naming the file and the cause
   */
  public static ServerCertificate load(Files files) throws IOException {
    return load(files, false);
  }

  /** @param nativeTls whether to reject, also in a reload, the key types that BoringSSL cannot serve */
  public static ServerCertificate load(Files files, boolean nativeTls) throws IOException {
    try {
      ServerCertificate certificate = new ServerCertificate(files, nativeTls);
      LOG.info("loaded {}", certificate.current);
      return certificate;
    } catch (IOException e) {
      throw new IOException("cannot load the server certificate: " + e.getMessage(), e);
    }
  }

  /**
   * Call it periodically. Changed files are loaded only when two consecutive calls find them the same, because a chain
   * that is cut off between two certificates looks complete.
   */
  public synchronized void reload() {
    try {
      byte[] hash = hashFiles();
      boolean stable = Arrays.equals(hash, lastSeenHash);
      lastSeenHash = hash;
      if (Arrays.equals(hash, loadedHash)) {
        problem = null;
      } else if (stable) {
        Loaded next = read(current.generation + 1);
        requireValidNow(next.chain.getFirst());
        previous = current;
        current = next;
        loadedHash = hash;
        problem = null;
        LOG.info("reloaded {}", next);
      }
    } catch (IOException e) {
      String cause = String.valueOf(e.getMessage());
      if (!cause.equals(problem)) {
        LOG.warn("cannot reload the server certificate: {}; keeping {}", cause, current);
      }
      problem = cause;
    }
  }

  /** The certificate in use, without its chain. */
  public X509Certificate leaf() {
    return current.chain.getFirst();
  }

  /** Whether the files hold something other than the certificate in use, which cannot be loaded. */
  public boolean hasReloadFailed() {
    return problem != null;
  }

  /** What an operator must fix, as a clause. */
  public Optional<String> warning() {
    String cause = problem;
    Instant expiry = leaf().getNotAfter().toInstant();
    List<String> warnings = new ArrayList<>();
    if (Instant.now().isAfter(expiry)) {
      warnings.add("the server certificate in '" + files.chain + "' expired at " + expiry);
    }
    if (cause != null) {
      warnings.add("cannot reload the server certificate: " + cause);
    }
    return warnings.isEmpty() ? Optional.empty() : Optional.of(String.join("; ", warnings));
  }

  Loaded current() {
    return current;
  }

  /** The current certificate, or the one before it for a handshake in progress. */
  @Nullable
  Loaded find(long generation) {
    Loaded newest = current;
    Loaded older = previous;
    return newest.generation == generation ? newest : older.generation == generation ? older : null;
  }

  private void requireValidNow(X509Certificate leaf) throws IOException {
    Instant from = leaf.getNotBefore().toInstant();
    Instant until = leaf.getNotAfter().toInstant();
    Instant now = Instant.now();
    if (now.isBefore(from) || now.isAfter(until)) {
      throw new IOException("the certificate in '" + files.chain + "' is valid only from " + from + " to " + until);
    }
  }

  private Loaded read(long generation) throws IOException {
    List<X509Certificate> chain = PemFiles.completeCertificates(files.chain);
    PrivateKey key = PemFiles.privateKey(files.key, chain.getFirst().getPublicKey());
    String algorithm = chain.getFirst().getPublicKey().getAlgorithm();
    if (nativeTls && !algorithm.equals("RSA") && !algorithm.equals("EC")) {
      throw new IOException("native TLS cannot use the " + algorithm + " key in '" + files.key
          + "'; use an RSA or ECDSA key, or set SPIKE_NEXUS_TOKEN_LISTENER_TLS=jdk");
    }
    List<String> dnsNames = new ArrayList<>();
    boolean hasIpAddress = false;
    try {
      Collection<List<?>> names = chain.getFirst().getSubjectAlternativeNames();
      for (List<?> name : names == null ? List.<List<?>>of() : names) {
        if (name.getFirst().equals(DNS_NAME) && name.get(1) instanceof String dnsName) {
          dnsNames.add(dnsName.toLowerCase(Locale.ROOT));
        }
        hasIpAddress |= name.getFirst().equals(IP_ADDRESS);
      }
    } catch (CertificateParsingException e) {
      throw new IOException("'" + files.chain + "' contains a malformed certificate", e);
    }
    if (dnsNames.isEmpty() && !hasIpAddress) {
      throw new IOException("the first certificate in '" + files.chain
          + "' has no DNS name or IP address as a subject alternative name");
    }
    return new Loaded(generation, List.copyOf(chain), key, List.copyOf(dnsNames), hasIpAddress);
  }

  private byte[] hashFiles() throws IOException {
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      digest.update(PemFiles.read(files.chain));
      return digest.digest(PemFiles.read(files.key));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("SHA-256 is not available in this JDK", e);
    }
  }
}
