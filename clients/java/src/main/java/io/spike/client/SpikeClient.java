package io.spike.client;

import io.spike.api.AuditBundle;
import io.spike.api.BatchRequest;
import io.spike.api.ClusterAnswer;
import io.spike.api.Consistency;
import io.spike.api.ConsistencyProof;
import io.spike.api.ConsistencyRequest;
import io.spike.api.DecryptRequest;
import io.spike.api.EmptyRequest;
import io.spike.api.EncryptAnswer;
import io.spike.api.EncryptRequest;
import io.spike.api.ErrorCode;
import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
import io.spike.api.GetSecretAnswer;
import io.spike.api.GetSecretRequest;
import io.spike.api.HealthAnswer;
import io.spike.api.ImportCipherKeyRequest;
import io.spike.api.ImportSecretRequest;
import io.spike.api.LintAnswer;
import io.spike.api.LintRequest;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.ListPoliciesRequest;
import io.spike.api.LogAnswer;
import io.spike.api.LogRequest;
import io.spike.api.LoginAnswer;
import io.spike.api.LoginRequest;
import io.spike.api.PolicyDetails;
import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryRequest;
import io.spike.api.PolicyIdRequest;
import io.spike.api.Position;
import io.spike.api.ProveRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutSecretRequest;
import io.spike.api.ReadJsonResponse;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.RecoverAnswer;
import io.spike.api.RemoveVersionsAnswer;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;
import io.spike.api.SecretDetails;
import io.spike.api.SecretMetadataAnswer;
import io.spike.api.SecretValues;
import io.spike.api.SecretVersionsRequest;
import io.spike.api.WhoAmIAnswer;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.WriteMetadataResponse;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codec;
import io.spike.client.AttemptFailure.RetryDecision;
import io.spike.identity.SpiffeId;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client for a SPIKE cluster. Any node's address works; the client learns the leader from responses and prefers it.
 * If a node is down, not ready or unresponsive, the call is retried on the next node until the deadline. Retries use
 * the same request ID, so a write takes effect only once. Rejections (400, 401, 404, 409, 410) are not retried.
 *
 * <p>All methods block, throw {@link SpikeException} on failure, and are safe to call from any number of platform or
 * virtual threads. SVID rotation does not interrupt calls.
 */
public final class SpikeClient implements AutoCloseable {

  private final RetryingCaller caller;
  private final CallOptions options;
  private final @Nullable Batch batch;

  private SpikeClient(RetryingCaller caller, CallOptions options, @Nullable Batch batch) {
    this.batch = batch;
    this.caller = caller;
    this.options = options;
  }

  /** Creates a client. Connections are opened on first use. */
  public static SpikeClient open(ClientSettings settings) {
    return open(settings, CallObserver.NONE);
  }

  /** Creates a client that reports each call to {@code observer}. */
  public static SpikeClient open(ClientSettings settings, CallObserver observer) {
    if (acceptsAnyWorkload(settings))
      System.getLogger(SpikeClient.class.getName()).log(System.Logger.Level.WARNING,
          "the isNexus predicate accepts IDs of other workloads, so any workload with an SVID can pose as SPIKE and receive "
              + "secrets and tokens; accept only the IDs at or below spiffe://<trust domain>/spike/nexus");
    return new SpikeClient(new RetryingCaller(settings, observer), CallOptions.DEFAULT, null);
  }

  private static boolean acceptsAnyWorkload(ClientSettings settings) {
    if (settings.hostTrust().isPresent())
      return false;
    String trustDomain = settings.credentials() instanceof Credentials.Token token
        ? token.bundle().trustDomain()
        : settings.identity().current().id().trustDomain();
    return settings.isNexus().test(new SpiffeId(trustDomain, "/any-other-workload"));
  }

  /** Returns a client that shares this one's connections but uses the given call options. */
  public SpikeClient with(CallOptions callOptions) {
    return new SpikeClient(caller, callOptions, batch);
  }

  /**
   * Runs up to {@link BatchRequest#MAX_REQUESTS} tasks concurrently, and sends their calls about single secrets in batches.
   *
   * @param tasks each makes one call at a time, through the client that it is given, and never waits for another task
   * @return the results, in order
   */
  public <R> List<CompletableFuture<R>> runInBatches(List<Function<SpikeClient, R>> tasks) {
    Batch shared = new Batch(caller, tasks.size());
    SpikeClient client = new SpikeClient(caller, options, shared);
    return tasks.stream().map(task -> CompletableFuture.supplyAsync(() -> {
      try {
        return task.apply(client);
      } finally {
        shared.endTask();
      }
    }, Thread::startVirtualThread)).toList();
  }

  /** Returns the options applied to this client's calls. */
  public CallOptions options() {
    return options;
  }

  /**
   * Calls any endpoint in {@link io.spike.api.endpoint}, with the same retries and errors as the other methods. Both bodies are held
   * in memory and wiped after use; {@code request} itself is neither wiped nor closed.
   *
   * @throws IllegalArgumentException for a watch endpoint; use {@link #changes()} or {@link #openCache}
   */
  public <Q, R> R call(Endpoint<Q, R> endpoint, Q request) {
    return callWithPosition(endpoint, request).response();
  }

  /** Like {@link #call(Endpoint, Object)}, with the log position of this very response. */
  public <Q, R> Positioned<R> callWithPosition(Endpoint<Q, R> endpoint, Q request) {
    if (endpoint.isWatch())
      throw new IllegalArgumentException(endpoint + " streams its response; use changes().watch() or openCache()");
    byte[] body = endpoint.hasBody() ? endpoint.requestCodec().encode(request) : null;
    SpikeException failure = null;
    try {
      Operation operation = new Operation(endpoint, body);
      RetryingCaller.Response response = batch == null
          ? caller.callWithPosition(operation, options)
          : batch.call(operation, options);
      return new Positioned<>(decode(response.body(), endpoint.responseCodec()), response.position());
    } catch (SpikeException e) {
      failure = e;
      throw e;
    } finally {
      caller.caches().onCall(endpoint, request, failure);
      if (body != null && endpoint.requestType() != byte[].class)
        Arrays.fill(body, (byte) 0);
    }
  }

  /** Calls an endpoint that has no parameters. */
  public <R> R call(Endpoint<EmptyRequest, R> endpoint) {
    return call(endpoint, EmptyRequest.INSTANCE);
  }

  /**
   * Writes a new version of a secret.
   *
   * @param values null for a version without values; not closed by this method
   */
  public void put(String path, @Nullable SecretValues values) {
    call(SecretEndpoints.PUT_SECRET, new PutSecretRequest(path, values));
  }

  /** Returns the values of the current version, or null if it has none. The caller must close the result. */
  public @Nullable SecretValues get(String path) {
    return get(path, 0);
  }

  /**
   * Returns the values of a version, or null if it has none. The caller must close the result.
   *
   * @param version 0 for the current version
   */
  public @Nullable SecretValues get(String path, long version) {
    return call(SecretEndpoints.GET_SECRET, new GetSecretRequest(path, version)).data();
  }

  /** Lists all paths in byte order, including secrets whose versions are all deleted. */
  public List<String> list() {
    return Objects.requireNonNullElse(call(SecretEndpoints.LIST_SECRETS).keys(), List.of());
  }

  /** Soft-deletes versions; {@code undelete} restores them. An empty list or version 0 means the current version. */
  public void delete(String path, List<Long> versions) {
    call(SecretEndpoints.DELETE_SECRET, new SecretVersionsRequest(path, versions));
  }

  /** Restores deleted versions. Fails as not found if there is nothing to restore. */
  public void undelete(String path, List<Long> versions) {
    call(SecretEndpoints.UNDELETE_SECRET, new SecretVersionsRequest(path, versions));
  }

  /**
   * Permanently removes the values of versions from every node. An empty list or version 0 means the current version.
   * Unknown versions are skipped.
   */
  public void destroy(String path, List<Long> versions) {
    call(SecretEndpoints.DESTROY_SECRET, new SecretVersionsRequest(path, versions));
  }

  /**
   * Returns a secret's versions and timestamps.
   *
   * @param version a version that must exist and be live; 0 for the current version
   */
  public SecretMetadataAnswer metadata(String path, long version) {
    return call(SecretEndpoints.METADATA, new GetSecretRequest(path, version));
  }

  /**
   * Writes a new version and returns what changed.
   *
   * @param request not closed by this method
   * @throws SpikeException of kind CONFLICT, with the current version, if that is not the expected version
   */
  public WriteSecretAnswer write(WriteSecretRequest request) {
    return call(SecretEndpoints.WRITE_SECRET, request);
  }

  /**
   * Returns a version as a JSON object with values of any type. The caller must close the result.
   *
   * @param version 0 for the current version
   */
  public ReadJsonResponse readJson(String path, long version) {
    return call(SecretEndpoints.READ_JSON, new GetSecretRequest(path, version));
  }

  /**
   * Writes a JSON object with values of any type. Otherwise like {@link #write}.
   *
   * @throws IllegalArgumentException if the data is not a JSON object
   */
  public WriteSecretAnswer writeJson(WriteJsonRequest request) {
    return call(SecretEndpoints.WRITE_JSON, request);
  }

  /** Returns the metadata that is set on the secret itself; {@link #details} includes its tenant's defaults. */
  public ReadMetadataResponse readMetadata(String path) {
    return call(SecretEndpoints.READ_METADATA, new ReadMetadataRequest(path));
  }

  /** Updates the settings that the request names. */
  public WriteMetadataResponse writeMetadata(WriteMetadataRequest request) {
    return call(SecretEndpoints.WRITE_METADATA, request);
  }

  /**
   * Soft-deletes versions and returns what readers now see.
   *
   * @throws SpikeException as for {@link #write}
   */
  public RemoveVersionsAnswer delete(RemoveVersionsRequest request) {
    return call(SecretEndpoints.DELETE_VERSIONS, request);
  }

  /** Restores deleted versions. Otherwise like {@link #delete(RemoveVersionsRequest)}. */
  public RemoveVersionsAnswer undelete(RemoveVersionsRequest request) {
    return call(SecretEndpoints.UNDELETE_VERSIONS, request);
  }

  /** Permanently removes the values of versions. Otherwise like {@link #delete(RemoveVersionsRequest)}. */
  public RemoveVersionsAnswer destroy(RemoveVersionsRequest request) {
    return call(SecretEndpoints.DESTROY_VERSIONS, request);
  }

  /** Returns a page of the secret names that the caller may see. */
  public ListNamesAnswer names(ListNamesRequest request) {
    return call(SecretEndpoints.SECRET_NAMES, request);
  }

  /** Returns everything about a secret except its values, even if it has no live version. */
  public SecretDetails details(String path) {
    return call(SecretEndpoints.SECRET_DETAILS, new GetSecretRequest(path, 0));
  }

  /** Creates or replaces a policy. Fails with a conflict if its check-and-set does not match. */
  public void putPolicy(PutPolicyRequest policy) {
    call(PolicyEndpoints.PUT_POLICY, policy);
  }

  /** Returns the active version of a policy. */
  public PolicyDetails policy(String name) {
    return policy(name, 0);
  }

  /**
   * Returns one version of a policy, active or not.
   *
   * @param version 0 for the active version
   */
  public PolicyDetails policy(String name, long version) {
    PolicyIdRequest request = new PolicyIdRequest(name, OptionalLong.empty(), version);
    return Objects.requireNonNull(call(PolicyEndpoints.GET_POLICY, request).policy());
  }

  /**
   * Lists active policies by name. A non-empty filter must equal the stored pattern; if both are set, only the first
   * applies.
   */
  public List<PolicyDetails> policies(String spiffeIdPattern, String pathPattern) {
    ListPoliciesRequest request = new ListPoliciesRequest(spiffeIdPattern, pathPattern);
    return Objects.requireNonNullElse(call(PolicyEndpoints.LIST_POLICIES, request).policies(), List.of());
  }

  /** Deletes a policy. If a version is given, it must be the current one. */
  public void deletePolicy(String name, OptionalLong version) {
    call(PolicyEndpoints.DELETE_POLICY, new PolicyIdRequest(name, version));
  }

  /**
   * Returns a page of a policy's history, newest first.
   *
   * @param from {@code next} of the previous page; 0 for the first page
   */
  public PolicyHistoryAnswer policyHistory(String name, long from) {
    return call(PolicyEndpoints.POLICY_HISTORY, new PolicyHistoryRequest(name, from));
  }

  /** Explains whether an identity may perform an action and why, as of the time in the call options. */
  public ExplainAnswer explain(ExplainRequest request) {
    return call(PolicyEndpoints.EXPLAIN, request);
  }

  /**
   * Checks policies for likely mistakes. If {@code policies} is empty, checks the active ones.
   *
   * @param tenant the tenant's name; empty for the caller's own: a scoped pilot's tenant, or else the system tenant
   */
  public LintAnswer lint(String tenant, List<PutPolicyRequest> policies) {
    return call(PolicyEndpoints.LINT, new LintRequest(tenant, policies));
  }

  /**
   * Seals the cluster: all nodes wipe their keys until {@link #unseal} or a restore. Does nothing if already sealed.
   */
  public void seal() {
    call(OperatorEndpoints.OPERATOR_SEAL);
  }

  /**
   * Unseals the cluster: nodes fetch the root key from the Keepers again. Fails as not ready if the Keepers do not
   * provide it.
   */
  public void unseal() {
    call(OperatorEndpoints.OPERATOR_UNSEAL);
  }

  /** Rotates a key. Returns once the new key is current. */
  public RotateAnswer rotate(RotateRequest request) {
    return call(OperatorEndpoints.OPERATOR_ROTATE, request);
  }

  /** Returns all recovery shards. Requires the recover role. The caller must close the result. */
  public RecoverAnswer recover() {
    return call(OperatorEndpoints.OPERATOR_RECOVER);
  }

  /**
   * Submits one recovery shard; duplicates are allowed. Requires the restore role.
   *
   * @param request not closed by this method
   */
  public RestoreAnswer restore(RestoreRequest request) {
    return call(OperatorEndpoints.OPERATOR_RESTORE, request);
  }

  /**
   * Encrypts with the cipher key of the tenant in the caller's SPIFFE ID. Nothing is stored.
   *
   * @return a blob in the {@link io.spike.api.secret.CipherFormat}
   */
  public byte[] encrypt(byte[] plaintext) {
    return call(CipherEndpoints.ENCRYPT_BYTES, plaintext);
  }

  /**
   * Decrypts a blob. The caller must wipe the result. Fails as invalid if no key of the caller's tenant decrypts it.
   */
  public byte[] decrypt(byte[] blob) {
    return call(CipherEndpoints.DECRYPT_BYTES, blob);
  }

  /**
   * Streaming form of {@link #encrypt(byte[])} for any length the server accepts. No attempt starts after the deadline,
   * but a large upload may run for up to {@link CallOptions#MAX_DEADLINE}.
   *
   * @param blob receives the result once the server has all the plaintext; may hold partial output if this method
   *     throws
   * @throws IOException if {@code plaintext} cannot be read or {@code blob} cannot be written
   */
  public void encrypt(Upload plaintext, OutputStream blob) throws IOException {
    stream(CipherEndpoints.ENCRYPT_BYTES, plaintext, blob);
  }

  /**
   * Streaming form of {@link #decrypt(byte[])}; see {@link #encrypt(Upload, OutputStream)}.
   *
   * @param plaintext receives nothing if the blob has been modified
   */
  public void decrypt(Upload blob, OutputStream plaintext) throws IOException {
    stream(CipherEndpoints.DECRYPT_BYTES, blob, plaintext);
  }

  void stream(Endpoint<byte[], byte[]> endpoint, Upload upload, OutputStream response) throws IOException {
    StreamedCall streamed = new StreamedCall(upload, response);
    try {
      caller.call(new Operation(endpoint, endpoint.target(), null, streamed), options);
    } catch (SpikeException e) {
      IOException localFailure = streamed.failure();
      if (localFailure != null)
        throw localFailure;
      throw e;
    }
  }

  /** Like {@link #encrypt(byte[])}, but returns the blob's fields separately. Does not close the request. */
  public EncryptAnswer encrypt(EncryptRequest request) {
    return call(CipherEndpoints.ENCRYPT, request);
  }

  /**
   * Like {@link #decrypt(byte[])}, but takes the blob's fields separately. As in Go SPIKE, fails with
   * {@code api_internal_error} if no key decrypts them.
   */
  public byte[] decrypt(DecryptRequest request) {
    return Objects.requireNonNullElse(call(CipherEndpoints.DECRYPT, request).plaintext(), new byte[0]);
  }

  /**
   * Adds a decryption key to a tenant's cipher.
   *
   * @param tenant the tenant's name; empty for the system tenant
   * @param key 32 bytes, which the caller must wipe
   * @return false if the tenant already had the key
   */
  public boolean importCipherKey(String tenant, byte[] key) {
    return call(CipherEndpoints.IMPORT_CIPHER_KEY, new ImportCipherKeyRequest(tenant, key)).imported();
  }

  /**
   * Imports one version of a secret from another deployment, or checks whether it could be imported. Fails with a
   * conflict if a different version has the same or a higher number, or if the latest version was written in this
   * cluster.
   *
   * @param version not closed by this method
   * @return false if the version already existed
   */
  public boolean importSecret(ImportSecretRequest version) {
    return call(SecretEndpoints.IMPORT_SECRET, version).imported();
  }

  /**
   * Returns a page of event log entries with decrypted descriptors.
   *
   * @param from the first sequence number to scan; 0 means 1
   * @param to the last sequence number; 0 means the latest
   * @param kind an entry kind from docs/reference/verify.md; empty for all
   */
  public LogAnswer log(long from, long to, String kind) {
    return call(AuditEndpoints.AUDIT_LOG, new LogRequest(from, to, kind));
  }

  /** The same, after the nodes have committed their open counts of repeated reads if {@code closeCounts} is set. */
  public LogAnswer log(long from, long to, String kind, boolean closeCounts) {
    return call(AuditEndpoints.AUDIT_LOG, new LogRequest(from, to, kind, closeCounts));
  }

  /** The addresses that this client was opened with. */
  public List<URI> addresses() {
    return caller.settings().addresses();
  }

  /** How this client authenticates itself. */
  public Credentials credentials() {
    return caller.settings().credentials();
  }

  /** Returns the status of all nodes and Keepers, as seen by the responding node. */
  public ClusterAnswer cluster() {
    return call(OperatorEndpoints.CLUSTER);
  }

  /** Returns the responding node's latest signed tree head, as a C2SP tlog-checkpoint. */
  public String checkpoint() {
    return call(AuditEndpoints.AUDIT_CHECKPOINT);
  }

  /** Returns the log's public key as reported by the responding node, in C2SP format without a trailing newline. */
  public String logKey() {
    return call(AuditEndpoints.AUDIT_KEY).strip();
  }

  /**
   * Returns an unverified proof of one log entry. Verify it with {@link io.spike.client.audit.BundleVerifier}.
   *
   * @param sequence the entry's sequence number, starting at 1
   */
  public AuditBundle prove(long sequence) {
    return call(AuditEndpoints.AUDIT_PROVE, new ProveRequest(sequence));
  }

  /**
   * Returns the latest signed tree head and an unverified proof that it extends an older one. Verify it with {@link
   * io.spike.client.audit.TreeHead}.
   *
   * @param size the number of entries that the older head covers, at least 1
   */
  public ConsistencyProof consistency(long size) {
    return consistency(size, 0);
  }

  /**
   * Like {@link #consistency(long)}, up to a head that need not be the latest.
   *
   * @param to the number of entries that head covers; 0 for the latest
   */
  public ConsistencyProof consistency(long size, long to) {
    return call(AuditEndpoints.AUDIT_CONSISTENCY, new ConsistencyRequest(size, to));
  }

  /**
   * Exchanges a JWT of a trusted issuer for a token. This client keeps its own credentials; pass the token to
   * {@link ClientSettings#withToken}, or use {@link JwtLogin}.
   *
   * @throws SpikeException of kind DENIED if the JWT is rejected, or INVALID if the issuer or role does not exist
   */
  public LoginAnswer login(LoginRequest request) {
    return call(AuthEndpoints.LOGIN, request);
  }

  /** Revokes this client's token. Fails as invalid for a batch token, which cannot be revoked. */
  public void logout() {
    call(AuthEndpoints.LOGOUT);
  }

  /** Describes the caller as Nexus authenticated it, for any kind of credential. */
  public WhoAmIAnswer whoAmI() {
    return call(AuthEndpoints.WHOAMI);
  }

  public Rotations rotations() {
    return new Rotations(this);
  }

  public Reports reports() {
    return new Reports(this);
  }

  public Changes changes() {
    return new Changes(this, caller, options);
  }

  /**
   * Opens a cache of secrets, which the caller must close. Its reads are linearizable, and take only the deadline from this
   * client's options.
   *
   * @throws IllegalStateException if this client reads as of an earlier time
   */
  public SecretCache openCache(CacheSettings settings) {
    if (options.asOf() != null)
      throw new IllegalStateException("a cache holds current versions; open it on a client without asOf");
    return new SecretCache(caller, settings, this::readForCache);
  }

  private CacheEntries.Version readForCache(String path) {
    Endpoint<GetSecretRequest, GetSecretAnswer> endpoint = SecretEndpoints.GET_SECRET;
    RetryingCaller.Response response = caller.callWithPosition(
        new Operation(endpoint, endpoint.requestCodec().encode(new GetSecretRequest(path, 0))),
        new CallOptions(null, options.deadline(), Consistency.LINEARIZABLE, null));
    return new CacheEntries.Version(decode(response.body(), endpoint.responseCodec()).data(), response.position());
  }

  /** Checks one node's health, without retries. Sealed and leaderless nodes also respond. */
  public HealthAnswer health(URI address) {
    return decode(caller.sendOnce(address, new Operation(OperatorEndpoints.HEALTH, null)).body(),
        OperatorEndpoints.HEALTH.responseCodec());
  }

  /** Returns the latest position in any response so far, or null before the first. */
  public @Nullable Position position() {
    return caller.position();
  }

  public Members members() {
    return new Members(this);
  }

  public Backups backups() {
    return new Backups(this);
  }

  public Tenants tenants() {
    return new Tenants(this);
  }

  public Audit audit() {
    return new Audit(this);
  }

  /** Aborts calls in flight and closes all connections and caches, including those of clients returned by {@link #with}. */
  @Override
  public void close() {
    caller.close();
  }

  private <T> T decode(byte[] body, Codec<T> codec) {
    try {
      T response = codec.decode(body);
      ErrorCode err = codec.errorOf(response);
      if (err != null)
        throw invalidResponseError("the response has status 200 but contains error code " + err.wire(), err, null);
      return response;
    } catch (BadMessageException e) {
      throw invalidResponseError("the response is not a valid SPIKE response: " + e.getMessage(),
          ErrorCode.GEN_GENERAL_FAILURE, e);
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }

  private SpikeException invalidResponseError(String text, ErrorCode code, @Nullable Exception cause) {
    AttemptFailure failure = new AttemptFailure(URI.create(""), text, 200, code, null, RetryDecision.UNKNOWN, cause);
    String id = options.requestId();
    return new SpikeException(text, SpikeException.Kind.UNAVAILABLE, failure, id == null ? "" : id, true);
  }
}
