package io.spike.bench;

import io.spike.cli.context.DevFile;
import io.spike.client.ClientSettings;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.Role;
import io.spike.identity.Roles;
import io.spike.identity.SvidConfig;
import io.spike.identity.SvidSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An already running cluster, discovered the same way as by other {@code spike} commands. */
final class RunningCluster implements Cluster {

  private static final Duration IDENTITY_TIMEOUT = Duration.ofSeconds(10);
  private static final String SOCKET = "SPIFFE_ENDPOINT_SOCKET";

  private final SvidSource identity;
  private final ClientSettings settings;
  private final String description;
  private final Path directory;
  private final @Nullable DevFile dev;
  private final TestData testData;

  private RunningCluster(SvidSource identity, ClientSettings settings, String description, Path directory,
      @Nullable DevFile dev) {
    this.identity = identity;
    this.settings = settings;
    this.description = description;
    this.directory = directory;
    this.dev = dev;
    this.testData = new TestData(settings, text -> System.err.println("bench: " + text));
  }

  /** The cluster in the environment, else the development cluster of {@code directory} or a parent; empty if none. */
  static Optional<Cluster> find(Map<String, String> environment, Path directory) throws BenchException {
    if (SvidConfig.isSet(environment))
      return Optional.of(ofEnvironment(environment, directory));
    Optional<DevFile> dev = devFile(directory);
    if (dev.isEmpty())
      return Optional.empty();
    return Optional.of(ofDev(dev.get(), dev.get().addresses()));
  }

  /** The development cluster that {@code dev} describes, at these addresses. */
  static Cluster ofDev(DevFile dev, List<String> addresses) throws BenchException {
    Roles roles = Roles.from(Map.of(Roles.TRUST_ROOT, dev.trustRoot(), Role.NEXUS.variable(), dev.trustRoot()));
    return open(SvidConfig.workloadApi(dev.socket()), roles, addresses,
        dev.bundle().toAbsolutePath().resolveSibling(""), dev);
  }

  private static Cluster ofEnvironment(Map<String, String> environment, Path directory) throws BenchException {
    try {
      return open(SvidConfig.from(environment), Roles.from(environment), addressesOf(environment), directory, null);
    } catch (IllegalArgumentException e) {
      throw new BenchException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
    }
  }

  private static List<String> addressesOf(Map<String, String> environment) throws BenchException {
    for (String variable : List.of("SPIKE_ADDR", "SPIKE_NEXUS_API_URL")) {
      List<String> found = Stream.of(environment.getOrDefault(variable, "").split(",")).map(String::strip)
          .filter(address -> !address.isEmpty()).toList();
      if (!found.isEmpty())
        return found;
    }
    throw new BenchException(
        SOCKET + " or an SVID file is set, but the cluster address is not; set SPIKE_ADDR");
  }

  private static Optional<DevFile> devFile(Path directory) throws BenchException {
    try {
      return DevFile.find(directory);
    } catch (IOException e) {
      throw new BenchException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
    }
  }

  private static Cluster open(SvidConfig svid, Roles roles, List<String> addresses, Path directory,
      @Nullable DevFile dev) throws BenchException {
    try {
      SvidSource identity = svid.open(IDENTITY_TIMEOUT, _ -> true);
      ClientSettings settings = ClientSettings.of(addresses, identity, roles::isNexus);
      return new RunningCluster(identity, settings, String.join(", ", addresses), directory, dev);
    } catch (IdentityUnavailableException e) {
      throw new BenchException(e.getMessage() == null ? e.toString() : e.getMessage(), e);
    }
  }

  @Override
  public ClientSettings settings() {
    return settings;
  }

  @Override
  public Optional<DevFile> devFile() {
    return Optional.ofNullable(dev);
  }

  @Override
  public String description() {
    return description;
  }

  @Override
  public Path directory() {
    return directory;
  }

  @Override
  public Stream<ProcessHandle> processes() {
    return devFile().stream().flatMap(file -> ProcessHandle.of(file.pid()).stream())
        .flatMap(ProcessHandle::descendants);
  }

  @Override
  public void removeOnClose(BenchmarkSecrets secrets) {
    testData.add(secrets);
  }

  @Override
  public void close() {
    try (identity) {
      testData.close();
    }
  }
}
