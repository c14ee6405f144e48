package io.spike.identity;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Where a process gets its SVID: from PEM files if their variables are set, otherwise from the Workload API. Files take
 * precedence because images and service units often preset the socket. Immutable.
 */
public final class SvidConfig {

  public static final String CERT_FILE = "SPIKE_SVID_CERT_FILE";
  public static final String KEY_FILE = "SPIKE_SVID_KEY_FILE";
  public static final String BUNDLE_FILE = "SPIKE_SVID_BUNDLE_FILE";
  /** Optional; comma-separated {@code trust-domain=file} pairs. */
  public static final String FEDERATED_BUNDLES = "SPIKE_SVID_FEDERATED_BUNDLES";
  /** All variables that select files. */
  public static final List<String> FILE_VARIABLES = List.of(CERT_FILE, KEY_FILE, BUNDLE_FILE, FEDERATED_BUNDLES);
  /** Go SPIKE's default address of the Workload API. */
  public static final String DEFAULT_SOCKET = "unix:///tmp/spire-agent/public/api.sock";

  /** Long enough for a rotation in progress, and short enough to report a wrong path promptly. */
  private static final Duration FETCH_FILES_TIMEOUT = Duration.ofSeconds(1);

  private final String socket;
  private final @Nullable SvidFiles files;

  private SvidConfig(String socket, @Nullable SvidFiles files) {
    this.socket = socket;
    this.files = files;
  }

  /**
   * Reads the variables; a blank one counts as unset. Opens no file or socket.
   *
   * @param environment as from {@link System#getenv()}
   * @throws IllegalArgumentException if only some of the files are set, or the federated bundles are malformed
   */
  public static SvidConfig from(Map<String, String> environment) {
    if (namesFiles(environment)) {
      return new SvidConfig("", new SvidFiles(file(environment, CERT_FILE), file(environment, KEY_FILE),
          file(environment, BUNDLE_FILE), federatedBundles(value(environment, FEDERATED_BUNDLES))));
    }
    String socket = value(environment, WorkloadApi.ENDPOINT_VARIABLE);
    return workloadApi(socket.isEmpty() ? DEFAULT_SOCKET : socket);
  }

  /** The Workload API at {@code unix:///absolute/path}. */
  public static SvidConfig workloadApi(String endpoint) {
    return new SvidConfig(endpoint, null);
  }

  /** Whether {@code environment} names files or a socket, so that {@link #from} would not use the default. */
  public static boolean isSet(Map<String, String> environment) {
    return namesFiles(environment) || !value(environment, WorkloadApi.ENDPOINT_VARIABLE).isEmpty();
  }

  private static boolean namesFiles(Map<String, String> environment) {
    for (String variable : FILE_VARIABLES) {
      if (!value(environment, variable).isEmpty()) {
        return true;
      }
    }
    return false;
  }

  private static String value(Map<String, String> environment, String variable) {
    return environment.getOrDefault(variable, "").strip();
  }

  private static Path file(Map<String, String> environment, String variable) {
    String file = value(environment, variable);
    if (file.isEmpty()) {
      throw new IllegalArgumentException(variable + " is not set; to read the SVID from files, set " + CERT_FILE + ", "
          + KEY_FILE + " and " + BUNDLE_FILE + " together");
    }
    return Path.of(file);
  }

  private static Map<String, Path> federatedBundles(String list) {
    Map<String, Path> bundles = new HashMap<>();
    for (String pair : list.isEmpty() ? new String[0] : list.split(",", -1)) {
      String[] parts = pair.split("=", 2);
      String trustDomain = parts[0].strip();
      if (parts.length < 2 || parts[1].isBlank() || !SpiffeId.isTrustDomain(trustDomain)) {
        throw new IllegalArgumentException(FEDERATED_BUNDLES + ": '" + pair.strip()
            + "' is not of the form trust-domain=file, such as example.org=/etc/spike/example.pem");
      }
      if (bundles.put(trustDomain, Path.of(parts[1].strip())) != null) {
        throw new IllegalArgumentException(
            FEDERATED_BUNDLES + " lists " + trustDomain + " twice; put all its CA certificates in one file");
      }
    }
    return bundles;
  }

  /** Whether the SVID comes from files. There is then no Workload API to validate JWT-SVIDs. */
  public boolean usesFiles() {
    return files != null;
  }

  /** False if a file is a pipe, which can be read only once. */
  boolean isRepeatable() {
    return files == null || !(isPipe(files.certificate()) || isPipe(files.key()) || isPipe(files.bundle()));
  }

  private static boolean isPipe(Path file) {
    return Files.exists(file) && !Files.isRegularFile(file);
  }

  /** One clause for each key file that every user can read, and each bundle that every user can write. */
  public List<String> permissionWarnings() {
    return files == null ? List.of() : FileExposure.warnings(files);
  }

  /** Opens a source that follows rotation; see {@link FileSvidSource#open} and {@link WorkloadSvidSource#open}. */
  public SvidSource open(Duration initTimeout, Predicate<SpiffeId> selector) throws IdentityUnavailableException {
    return files == null
        ? WorkloadSvidSource.open(socket, initTimeout, selector)
        : FileSvidSource.open(files, initTimeout, selector);
  }

  /** Gets the identity once, for short-lived programs; see {@link WorkloadApi#fetch}. Waits at most 1 s for files. */
  public Identity fetch(Duration timeout, Predicate<SpiffeId> selector) throws IdentityUnavailableException {
    return files == null
        ? WorkloadApi.fetch(socket, timeout, selector)
        : files.await(timeout.compareTo(FETCH_FILES_TIMEOUT) < 0 ? timeout : FETCH_FILES_TIMEOUT, selector);
  }

  /** The socket address or the certificate file, for logs. */
  @Override
  public String toString() {
    return files == null ? socket : files.certificate().toString();
  }
}
