package io.spike.dev;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.TrustRoot;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSocket;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.Pem;
import io.spike.identity.dev.Registrations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Issues the SPIFFE identities of a development cluster. Each server has its own socket; any process that can
 * open the main socket, which only the owner can, is a superuser. The CA exists only in this process. Thread-safe.
 */
final class DevIdentities implements AutoCloseable {

  private final DevDirectory directory;
  private final TrustRoot root;
  private final DevAuthority authority;
  private final DevWorkloadApi api;
  private final DevSocket mainSocket;
  private final AtomicInteger socketCount = new AtomicInteger();

  private DevIdentities(DevDirectory directory, TrustRoot root, DevAuthority authority, DevWorkloadApi api,
      DevSocket mainSocket) {
    this.directory = directory;
    this.root = root;
    this.authority = authority;
    this.api = api;
    this.mainSocket = mainSocket;
  }

  /** Opens the main socket and writes a new CA's bundle. */
  static DevIdentities start(DevDirectory directory, TrustRoot root, Duration svidTtl) throws IOException {
    DevAuthority authority = DevAuthority.create(root.trustDomain(), svidTtl);
    Registrations registrations = Registrations.everyone(root.id("/spike/pilot/role/superuser"));
    DevWorkloadApi api = DevWorkloadApi.start(authority, true);
    Files.writeString(directory.caBundleFile(), Pem.of(authority.x509Bundle()));
    DevSocket mainSocket = api.listen(directory.socket("workload.sock"), registrations);
    return new DevIdentities(directory, root, authority, api, mainSocket);
  }

  /** The main socket, in {@code SPIFFE_ENDPOINT_SOCKET} format. */
  String endpoint() {
    return mainSocket.endpoint();
  }

  /** The trust root of the cluster's processes, as written in environment variables. */
  String trustRoot() {
    return root.trustDomain() + root.path();
  }

  /** The identity of {@code path} below the trust root. */
  SpiffeId id(String path) {
    return root.id(path);
  }

  /** Opens a socket for the server with this path below the trust root, until {@link #close}; returns its endpoint. */
  String openServerSocket(String path) throws DevException {
    return openSocketFor(id(path)).endpoint();
  }

  /** Reissues all certificates now. */
  void reissueAll() {
    authority.rotateSvids();
  }

  /** An identity for this process itself; close it after use. */
  SvidSource svidSource(String path) {
    return authority.svidSource(id(path));
  }

  /** Opens a socket that issues {@code id}; close it after use. */
  DevSocket openSocketFor(SpiffeId id) throws DevException {
    if (!id.trustDomain().equals(root.trustDomain()))
      throw new DevException(id + " is not in the trust domain " + root.trustDomain());
    try {
      Path socket = directory.socket("as-" + socketCount.incrementAndGet() + ".sock");
      return api.listen(socket, Registrations.everyone(id));
    } catch (IOException e) {
      throw new DevException(String.valueOf(e.getMessage()), e);
    }
  }

  @Override
  public void close() {
    api.close();
  }
}
