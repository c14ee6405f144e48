package io.spike.keeper;

import io.spike.api.ContributeRequest;
import io.spike.api.KeeperState;
import io.spike.api.Routes;
import io.spike.api.ShardAnswer;
import io.spike.api.ShardStorage;
import io.spike.api.cluster.ServerReport;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.EmptyCodecs;
import io.spike.identity.Roles;
import io.spike.identity.SvidSource;
import io.spike.keeper.KeeperException.Kind;
import io.spike.keeper.ShardReads.ReadResult;
import io.spike.store.crypto.SecretBytes;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A client for a cluster's Keepers, the servers that each hold one Shamir shard of the root key; it supports ours and
 * those of Go SPIKE. A root epoch is a version of the root key. A Keeper is identified by its 1-based position in the
 * configured list, which is also its shard index. Only servers with the Keeper role are accepted. Shards are never put
 * in a {@code String} and our arrays are wiped, but the JDK's HTTP and TLS buffers keep them until collected.
 * Thread-safe; calls block.
 */
public final class KeeperClient implements AutoCloseable {

  /** Set to {@code true} to let a Bootstrap contribution replace a different shard. */
  public static final String FORCE_HEADER = "X-Spike-Force";
  /** The decimal root epoch of the shard that is sent or requested; in a response, of the newest one held. */
  static final String EPOCH_HEADER = "X-Spike-Root-Epoch";
  /** The root epoch of the shard to keep in addition to the one sent. */
  static final String KEPT_EPOCH_HEADER = "X-Spike-Kept-Root-Epoch";
  /** How many shards the responding Keeper can hold; Go SPIKE's does not send it and holds one. */
  static final String SLOTS_HEADER = "X-Spike-Shard-Slots";
  /** The responding Keeper's {@link ShardStorage}; Go SPIKE's does not send it. */
  static final String STORAGE_HEADER = "X-Spike-Shard-Storage";
  /** Why the responding Keeper cannot save or read its shard. */
  static final String STORAGE_PROBLEM_HEADER = "X-Spike-Shard-Storage-Problem";
  /** Which of the responding Keeper's certificates is due for renewal; Go SPIKE's does not send it. */
  static final String CERTIFICATE_HEADER = "X-Spike-Certificate-Warning";
  static final String NO_WARNING = "none";
  /** The history of the requesting node's log. */
  static final String HISTORY_HEADER = "X-Spike-History";
  /** {@code true} if a node with another history has recently used the responding Keeper. */
  static final String SHARED_HEADER = "X-Spike-Keeper-Shared";
  /** How long one call may take. */
  public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

  private final List<URI> keepers;
  private final PeerHttp http;
  private final Map<Integer, HttpHeaders> lastHeaders = new ConcurrentHashMap<>();
  private volatile Supplier<Optional<String>> history = Optional::empty;
  /** Whether each Keeper's last shard response reported two slots; index from 1. */
  private final Map<Integer, Boolean> twoSlots = new ConcurrentHashMap<>();
  private final Map<Integer, StorageReport> lastStorage = new ConcurrentHashMap<>();

  /**
   * Connects on first use.
   *
   * @param source our identity; not closed with this
   * @param keepers https URLs, index 1 first; throws {@link IllegalArgumentException} if the list is empty or too long,
   *     or has a duplicate or a non-https URL
   * @param timeout per call
   */
  public KeeperClient(SvidSource source, Roles roles, List<URI> keepers, Duration timeout) {
    validateAddresses(keepers);
    this.keepers = List.copyOf(keepers);
    this.http = new PeerHttp(source, keepers, roles::isKeeper, timeout);
  }

  public KeeperClient(SvidSource source, Roles roles, List<URI> keepers) {
    this(source, roles, keepers, DEFAULT_TIMEOUT);
  }

  public int size() {
    return keepers.size();
  }

  /** The names for status output, index 1 first. */
  public List<String> names() {
    return KeeperNames.of(keepers);
  }

  /** The URL of a Keeper, index from 1. */
  public URI address(int index) {
    return keepers.get(index - 1);
  }

  /**
   * Sends Keeper {@code index} its shard; the caller keeps ownership of {@code shard}. A contribution from Nexus always
   * replaces the current shard.
   *
   * @param forced asks our Keeper to let Bootstrap replace a different shard
   * @throws KeeperException of kind {@code HOLDS_ANOTHER} if the Keeper keeps a different shard
   */
  public void contribute(int index, SecretBytes shard, boolean forced) throws KeeperException, InterruptedException {
    contribute(index, shard, forced ? Map.of(FORCE_HEADER, "true") : Map.of());
  }

  /**
   * Sends Keeper {@code index} its shard of a root epoch; the caller keeps ownership of {@code shard}. Nexus only.
   *
   * @param rootEpoch the shard's epoch, from 1
   * @param keptEpoch another root epoch whose shard our Keeper keeps, 0 for none
   */
  public void contribute(int index, SecretBytes shard, int rootEpoch, int keptEpoch)
      throws KeeperException, InterruptedException {
    contribute(index, shard, Map.of(EPOCH_HEADER, Integer.toUnsignedString(rootEpoch), KEPT_EPOCH_HEADER,
        Integer.toUnsignedString(keptEpoch)));
  }

  private void contribute(int index, SecretBytes shard, Map<String, String> headers)
      throws KeeperException, InterruptedException {
    byte[] body = shard.use(bytes -> Codecs.of(ContributeRequest.class).encode(new ContributeRequest(bytes)));
    try {
      var request = request(index, Routes.KEEPER_CONTRIBUTE, body);
      headers.forEach(request::header);
      int status = send(index, request).statusCode();
      switch (status) {
        case 200 -> {
        }
        case 409 -> throw storage(index).state() == ShardStorage.UNREADABLE
            ? new KeeperException(Kind.REFUSED, describeKeeper(index) + " has a saved shard that it cannot decrypt ("
                + storage(index).problem()
                + "); repair its sealer, or delete its shard file if no cluster or backup needs it")
            : new KeeperException(Kind.HOLDS_ANOTHER, describeKeeper(index) + " already holds a different shard");
        default -> throw refusalError(index, status, "to store its shard");
      }
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }

  /** Fetches the newest shard of Keeper {@code index}, which the caller closes; empty if it has none. Nexus only. */
  public Optional<SecretBytes> fetchShard(int index) throws KeeperException, InterruptedException {
    return fetchShard(index, HeldShards.NO_EPOCH);
  }

  /**
   * Fetches the shard of a root epoch, 0 for the newest. A Keeper that was given no epochs returns the shard that it
   * has.
   */
  public Optional<SecretBytes> fetchShard(int index, int rootEpoch) throws KeeperException, InterruptedException {
    var request = request(index, Routes.KEEPER_SHARD, EmptyCodecs.request());
    if (rootEpoch != HeldShards.NO_EPOCH) {
      request.header(EPOCH_HEADER, Integer.toUnsignedString(rootEpoch));
    }
    var response = send(index, request);
    twoSlots.put(index,
        response.headers().firstValue(SLOTS_HEADER).filter(Integer.toString(HeldShards.SLOTS)::equals).isPresent());
    byte[] body = response.body();
    try {
      return switch (response.statusCode()) {
        case 200 -> decode(index, body);
        // Go SPIKE's Keeper returns 400, although its documentation says 404.
        case 400, 404 -> Optional.empty();
        default -> throw refusalError(index, response.statusCode(), "to return its shard");
      };
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }

  /** Asks every Keeper to describe itself, index 1 first. Nexus only. */
  public List<ServerReport> fetchReports(Duration timeout) throws InterruptedException {
    return ShardReads.runConcurrently(size(), index -> () -> fetchReport(index, timeout));
  }

  private ServerReport fetchReport(int index, Duration timeout) throws InterruptedException {
    String name = describeKeeper(index);
    try {
      var response = send(index, request(index, Routes.KEEPER_REPORT, EmptyCodecs.request()).timeout(timeout));
      return response.statusCode() == 200
          ? Codecs.of(ServerReport.class).decode(response.body()).withName(name)
          : ServerReport.failed(name, name + " refused to report with status " + response.statusCode()
              + "; upgrade it to the nodes' version");
    } catch (KeeperException e) {
      return ServerReport.failed(name, e.getMessage() + "; start it, and check its certificate");
    } catch (BadMessageException e) {
      return ServerReport.failed(name, name + " sent a malformed report: " + e.getMessage());
    }
  }

  /** What Keeper {@code index} reported in its last response. */
  public StorageReport storage(int index) {
    return lastStorage.getOrDefault(index, StorageReport.UNKNOWN);
  }

  /**
   * Asks the Keepers with a sealer again, without fetching a shard. One that does not respond in time keeps its report.
   *
   * @param earlier from any node, index 1 first
   */
  public List<StorageReport> refreshStorage(List<StorageReport> earlier, Duration timeout) throws InterruptedException {
    List<Future<StorageReport>> asked = new ArrayList<>();
    for (StorageReport report : earlier.subList(0, Math.min(earlier.size(), size()))) {
      int index = asked.size() + 1;
      var task = new FutureTask<>(
          () -> report.state() == ShardStorage.MEMORY_ONLY || report.state() == ShardStorage.UNKNOWN
              ? report
              : storageOf(http.send(request(index, Routes.KEEPER_REPORT, EmptyCodecs.request()).build())));
      asked.add(task);
      Thread.startVirtualThread(task);
    }
    long deadline = System.nanoTime() + timeout.toNanos();
    List<StorageReport> current = new ArrayList<>(earlier);
    for (int i = 0; i < asked.size(); i++) {
      try {
        current.set(i, asked.get(i).get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS));
      } catch (ExecutionException | TimeoutException _) {
        // The leader reports an unreachable Keeper.
      }
    }
    return current;
  }

  private static StorageReport storageOf(HttpResponse<?> response) {
    return new StorageReport(ShardStorage.fromWire(response.headers().firstValue(STORAGE_HEADER).orElse("")),
        response.headers().firstValue(STORAGE_PROBLEM_HEADER).orElse(""));
  }

  /** Whether the last response of Keeper {@code index} reported on its certificates. */
  public boolean reportsCertificates(int index) {
    return certificateHeader(index).isPresent();
  }

  /** The certificate that was due for renewal in that response, as a clause. */
  public Optional<String> certificateWarning(int index) {
    return certificateHeader(index).filter(text -> !text.equals(NO_WARNING));
  }

  private Optional<String> certificateHeader(int index) {
    return Optional.ofNullable(lastHeaders.get(index)).flatMap(headers -> headers.firstValue(CERTIFICATE_HEADER));
  }

  /** Whether each Keeper holds any shard, index 1 first; the shards are wiped unread. Nexus only. */
  public List<KeeperState> fetchStates() throws InterruptedException {
    return ShardReads.runConcurrently(size(),
        index -> () -> switch (ShardReads.read(this, index, HeldShards.NO_EPOCH)) {
          case ReadResult.Holds(var shard) -> {
            shard.close();
            yield KeeperState.HOLDS_SHARD;
          }
          case ReadResult.Empty _ ->
            storage(index).state() == ShardStorage.UNREADABLE ? KeeperState.UNKNOWN : KeeperState.EMPTY;
          case ReadResult.Failed _ -> KeeperState.UNREACHABLE;
        });
  }

  /** From now on, requests name this history, so that Keepers notice two clusters. */
  public void identifyHistory(Supplier<Optional<String>> id) {
    history = id;
  }

  /** Asks whether a cluster with another history uses one of the Keepers. Nexus only. */
  public boolean isSharedWithOtherHistory() throws InterruptedException {
    return respondingKeepers().anyMatch(headers -> headers.allValues(SHARED_HEADER).contains("true"));
  }

  /** Asks how many Keepers would take a shard of this root epoch: one with a later shard refuses it. Nexus only. */
  public long countAccepting(int rootEpoch) throws InterruptedException {
    return respondingKeepers()
        .filter(headers -> headers.firstValueAsLong(EPOCH_HEADER).orElse(0) <= Integer.toUnsignedLong(rootEpoch))
        .count();
  }

  private Stream<HttpHeaders> respondingKeepers() throws InterruptedException {
    List<KeeperState> states = fetchStates();
    return lastHeaders.entrySet().stream().filter(keeper -> states.get(keeper.getKey() - 1) != KeeperState.UNREACHABLE)
        .map(Map.Entry::getValue);
  }

  /** Whether Keeper {@code index} can hold shards of two root epochs at once; false if it is unreachable. */
  public boolean hasTwoSlots(int index) throws InterruptedException {
    Boolean known = twoSlots.get(index);
    if (known == null) {
      try {
        fetchShard(index).ifPresent(SecretBytes::close);
      } catch (KeeperException _) {
        return false;
      }
    }
    return twoSlots.getOrDefault(index, false);
  }

  private Optional<SecretBytes> decode(int index, byte[] body) throws KeeperException {
    try {
      byte[] shard = Codecs.of(ShardAnswer.class).decode(body).shard();
      return shard == null || HeldShards.isBlank(shard)
          ? Optional.empty()
          : Optional.of(SecretBytes.copyAndWipe(shard));
    } catch (BadMessageException e) {
      throw new KeeperException(Kind.REFUSED, describeKeeper(index) + " returned a malformed shard: " + e.getMessage(),
          e);
    }
  }

  private HttpRequest.Builder request(int index, String route, byte[] body) {
    String base = address(index).toString();
    return HttpRequest.newBuilder(URI.create(base.endsWith("/")
        ? base.substring(0, base.length() - 1) + route
        : base + route)).header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofByteArray(body));
  }

  private HttpResponse<byte[]> send(int index, HttpRequest.Builder request)
      throws KeeperException, InterruptedException {
    try {
      history.get().ifPresent(id -> request.header(HISTORY_HEADER, id));
      var response = http.send(request.build());
      lastHeaders.put(index, response.headers());
      lastStorage.put(index, storageOf(response));
      return response;
    } catch (IOException e) {
      lastStorage.remove(index);
      String reason = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
      throw new KeeperException(Kind.UNREACHABLE, describeKeeper(index) + " is unreachable: " + reason, e);
    }
  }

  private KeeperException refusalError(int index, int status, String action) {
    return new KeeperException(Kind.REFUSED, describeKeeper(index) + " refused " + action + " with status " + status);
  }

  private String describeKeeper(int index) {
    return "Keeper " + index + " at " + address(index);
  }

  private static void validateAddresses(List<URI> keepers) {
    if (keepers.isEmpty() || keepers.size() > Shard.MAX_INDEX) {
      throw new IllegalArgumentException(
          "found " + keepers.size() + " configured Keepers, but the number must be from 1 to "
              + Shard.MAX_INDEX);
    }
    var seen = new HashSet<URI>();
    for (var keeper : keepers) {
      if (!"https".equals(keeper.getScheme()) || keeper.getHost() == null) {
        throw new IllegalArgumentException("Keeper address '" + keeper + "' is not an https URL");
      }
      if (!seen.add(keeper)) {
        throw new IllegalArgumentException("Keeper address '" + keeper + "' is listed twice");
      }
    }
  }

  /** Cancels all calls. */
  @Override
  public void close() {
    http.close();
  }
}
