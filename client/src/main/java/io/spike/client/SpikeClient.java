package io.spike.client;

import io.spike.api.AuditBundle;
import io.spike.api.ClusterAnswer;
import io.spike.api.ConsistencyProof;
import io.spike.api.ConsistencyRequest;
import io.spike.api.DecryptRequest;
import io.spike.api.EmptyRequest;
import io.spike.api.EncryptAnswer;
import io.spike.api.EncryptRequest;
import io.spike.api.ErrorCode;
import io.spike.api.ExplainAnswer;
import io.spike.api.ExplainRequest;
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
import io.spike.api.PolicyDetails;
import io.spike.api.PolicyHistoryAnswer;
import io.spike.api.PolicyHistoryRequest;
import io.spike.api.PolicyIdRequest;
import io.spike.api.Position;
import io.spike.api.ProveRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.PutSecretRequest;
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
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.CipherEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codec;
import io.spike.client.Failure.Verdict;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A SPIKE cluster as seen from a Java program. Any address of the cluster works; the leader is learnt from the answers and
 * asked first. A call that meets a node that is gone, not ready or silent goes on to the next under the same request id, so
 * a write takes effect once, until the deadline. Refusals (400, 401, 404, 409, 410) are final.
 *
 * <p>All methods block, throw {@link SpikeException} and may be called by any number of threads, virtual ones included.
 * SVIDs rotate underneath without a failed call.
 */
public final class SpikeClient implements AutoCloseable {

  private final Attempts attempts;
  private final CallOptions options;

  private SpikeClient(Attempts attempts, CallOptions options) {
    this.attempts = attempts;
    this.options = options;
  }

  /** Opens no connection yet. */
  public static SpikeClient open(ClientSettings settings) {
    return new SpikeClient(new Attempts(settings), CallOptions.DEFAULT);
  }

  /** The same client, connections and all, with other options for the calls made through the result. */
  public SpikeClient with(CallOptions callOptions) {
    return new SpikeClient(attempts, callOptions);
  }

  /** What calls made through this client have in common. */
  public CallOptions options() {
    return options;
  }

  /**
   * Calls any endpoint in {@link io.spike.api.endpoint}, with the same retries and errors as the other methods. Both bodies are held
   * in memory and wiped after use; {@code request} itself is neither wiped nor closed.
   *
   * @throws IllegalArgumentException for the watch endpoint; use {@link #changes()}
   */
  public <Q, R> R call(Endpoint<Q, R> endpoint, Q request) {
    if (endpoint.hasQueryParameters())
      throw new IllegalArgumentException(endpoint + " streams its response; use changes().watch()");
    byte[] body = endpoint.hasBody() ? endpoint.requestCodec().encode(request) : null;
    try {
      return decode(attempts.call(new Operation(endpoint, body), options), endpoint.responseCodec());
    } finally {
      if (body != null && endpoint.requestType() != byte[].class)
        Arrays.fill(body, (byte) 0);
    }
  }

  /** Calls an endpoint that has no parameters. */
  public <R> R call(Endpoint<EmptyRequest, R> endpoint) {
    return call(endpoint, EmptyRequest.INSTANCE);
  }

  /**
   * Writes a new version.
   *
   * @param values null for a version without values; not closed here
   */
  public void put(String path, @Nullable SecretValues values) {
    call(SecretEndpoints.PUT_SECRET, new PutSecretRequest(path, values));
  }

  /** The current version's values; null where it was put without any. The caller closes the result. */
  public @Nullable SecretValues get(String path) {
    return get(path, 0);
  }

  /**
   * The values of one version; null where it was put without any. The caller closes the result.
   *
   * @param version 0 for the current one
   */
  public @Nullable SecretValues get(String path, long version) {
    return call(SecretEndpoints.GET_SECRET, new GetSecretRequest(path, version)).data();
  }

  /** All paths in byte order, those of fully deleted secrets included. */
  public List<String> list() {
    return Objects.requireNonNullElse(call(SecretEndpoints.LIST_SECRETS).keys(), List.of());
  }

  /** Deletes softly: {@code undelete} brings the versions back. Empty, or 0 among them, means the current one. */
  public void delete(String path, List<Long> versions) {
    call(SecretEndpoints.DELETE_SECRET, new SecretVersionsRequest(path, versions));
  }

  /** Brings deleted versions back; not found when there was nothing to bring back. */
  public void undelete(String path, List<Long> versions) {
    call(SecretEndpoints.UNDELETE_SECRET, new SecretVersionsRequest(path, versions));
  }

  /**
   * Removes the values of versions for good, on every node; nothing brings them back. Empty, or 0 among them, means the
   * current one; unknown versions are skipped.
   */
  public void destroy(String path, List<Long> versions) {
    call(SecretEndpoints.DESTROY_SECRET, new SecretVersionsRequest(path, versions));
  }

  /**
   * Versions and times of a secret.
   *
   * @param version one that must exist and be live; 0 for the current one
   */
  public SecretMetadataAnswer metadata(String path, long version) {
    return call(SecretEndpoints.METADATA, new GetSecretRequest(path, version));
  }

  /**
   * Writes a new version, and learns what that changed.
   *
   * @param request stays with the caller
   * @throws SpikeException of kind CONFLICT, with the current version, where that is not the expected one
   */
  public WriteSecretAnswer write(WriteSecretRequest request) {
    return call(SecretEndpoints.WRITE_SECRET, request);
  }

  /**
   * Hides versions, and learns what readers get from now on.
   *
   * @throws SpikeException as {@link #write}
   */
  public RemoveVersionsAnswer delete(RemoveVersionsRequest request) {
    return call(SecretEndpoints.DELETE_VERSIONS, request);
  }

  /** Brings hidden versions back; otherwise as {@link #delete(RemoveVersionsRequest)}. */
  public RemoveVersionsAnswer undelete(RemoveVersionsRequest request) {
    return call(SecretEndpoints.UNDELETE_VERSIONS, request);
  }

  /** Removes the values of versions for good; otherwise as {@link #delete(RemoveVersionsRequest)}. */
  public RemoveVersionsAnswer destroy(RemoveVersionsRequest request) {
    return call(SecretEndpoints.DESTROY_VERSIONS, request);
  }

  /** A page of secrets' names that we may see. */
  public ListNamesAnswer names(ListNamesRequest request) {
    return call(SecretEndpoints.SECRET_NAMES, request);
  }

  /** All that is known about a secret but its values; also of one without a live version. */
  public SecretDetails details(String path) {
    return call(SecretEndpoints.SECRET_DETAILS, new GetSecretRequest(path, 0));
  }

  /** Creates a policy, or replaces the one of its name; a conflict where its check-and-set fails. */
  public void putPolicy(PutPolicyRequest policy) {
    call(PolicyEndpoints.PUT_POLICY, policy);
  }

  /** The policy of that name, in force. */
  public PolicyDetails policy(String name) {
    return policy(name, 0);
  }

  /**
   * One version of a policy, in force or not.
   *
   * @param version 0 for the one in force
   */
  public PolicyDetails policy(String name, long version) {
    PolicyIdRequest request = new PolicyIdRequest(name, OptionalLong.empty(), version);
    return Objects.requireNonNull(call(PolicyEndpoints.GET_POLICY, request).policy());
  }

  /** The policies in force by name; a filter that is not empty must equal the stored pattern, the first one wins. */
  public List<PolicyDetails> policies(String spiffeIdPattern, String pathPattern) {
    ListPoliciesRequest request = new ListPoliciesRequest(spiffeIdPattern, pathPattern);
    return Objects.requireNonNullElse(call(PolicyEndpoints.LIST_POLICIES, request).policies(), List.of());
  }

  /** Ends a policy, of that version where one is given. */
  public void deletePolicy(String name, OptionalLong version) {
    call(PolicyEndpoints.DELETE_POLICY, new PolicyIdRequest(name, version));
  }

  /**
   * A page of what happened to a policy, newest first.
   *
   * @param from the {@code next} of the page before; 0 for the first page
   */
  public PolicyHistoryAnswer policyHistory(String name, long from) {
    return call(PolicyEndpoints.POLICY_HISTORY, new PolicyHistoryRequest(name, from));
  }

  /** Whether somebody may do something, and why; as of an earlier moment where the options say so. */
  public ExplainAnswer explain(ExplainRequest question) {
    return call(PolicyEndpoints.EXPLAIN, question);
  }

  /**
   * What about policies is probably not meant; about those in force where {@code policies} is empty.
   *
   * @param tenant whose, by name; empty for our own: a scoped pilot's tenant, or the system tenant
   */
  public LintAnswer lint(String tenant, List<PutPolicyRequest> policies) {
    return call(PolicyEndpoints.LINT, new LintRequest(tenant, policies));
  }

  /** Has all nodes wipe their keys until {@link #unseal} or a restore; a sealed cluster stays as it is. */
  public void seal() {
    call(OperatorEndpoints.OPERATOR_SEAL);
  }

  /** Lets nodes take the root key from the Keepers again; not ready while these do not give it. */
  public void unseal() {
    call(OperatorEndpoints.OPERATOR_UNSEAL);
  }

  /** Has a key replaced by another; returns once the other is current. */
  public RotateAnswer rotate(RotateRequest request) {
    return call(OperatorEndpoints.OPERATOR_ROTATE, request);
  }

  /** All recovery shards, for the recover role alone; the caller closes the result. */
  public RecoverAnswer recover() {
    return call(OperatorEndpoints.OPERATOR_RECOVER);
  }

  /**
   * Gives one recovery shard back, for the restore role alone; the same one may be given twice.
   *
   * @param request stays with the caller
   */
  public RestoreAnswer restore(RestoreRequest request) {
    return call(OperatorEndpoints.OPERATOR_RESTORE, request);
  }

  /**
   * Encrypts under the cipher key of the tenant that our SPIFFE ID names; nothing is stored.
   *
   * @return a blob, see {@link io.spike.api.CipherFormat}
   */
  public byte[] encrypt(byte[] plaintext) {
    return call(CipherEndpoints.ENCRYPT_BYTES, plaintext);
  }

  /** The plaintext of a blob, which the caller wipes; invalid where no key of our tenant opens it. */
  public byte[] decrypt(byte[] blob) {
    return call(CipherEndpoints.DECRYPT_BYTES, blob);
  }

  /**
   * As {@link #encrypt(byte[])}, of any length that the server takes, a little of it in memory. No attempt begins after
   * the deadline, but one that sends much may take {@link CallOptions#MAX_DEADLINE}.
   *
   * @param blob gets the bytes once the server has all of the plaintext; where this throws, it may have some of them
   * @throws IOException where {@code plaintext} cannot be read or {@code blob} not be written
   */
  public void encrypt(Upload plaintext, OutputStream blob) throws IOException {
    pass(CipherEndpoints.ENCRYPT_BYTES, plaintext, blob);
  }

  /**
   * As {@link #decrypt(byte[])}, as {@link #encrypt(Upload, OutputStream)} does it.
   *
   * @param plaintext gets nothing at all where the blob is not as it was encrypted
   */
  public void decrypt(Upload blob, OutputStream plaintext) throws IOException {
    pass(CipherEndpoints.DECRYPT_BYTES, blob, plaintext);
  }

  void pass(Endpoint<byte[], byte[]> endpoint, Upload upload, OutputStream answer) throws IOException {
    StreamedCall streamed = new StreamedCall(upload, answer);
    try {
      attempts.call(new Operation(endpoint, endpoint.target(), null, streamed), options);
    } catch (SpikeException e) {
      IOException ours = streamed.failure();
      if (ours != null)
        throw ours;
      throw e;
    }
  }

  /** As {@link #encrypt(byte[])}, with the blob's parts apart; the request is not closed here. */
  public EncryptAnswer encrypt(EncryptRequest request) {
    return call(CipherEndpoints.ENCRYPT, request);
  }

  /** As {@link #decrypt(byte[])}, from the blob's parts; code {@code api_internal_error} where no key opens them, as in SPIKE. */
  public byte[] decrypt(DecryptRequest request) {
    return Objects.requireNonNullElse(call(CipherEndpoints.DECRYPT, request).plaintext(), new byte[0]);
  }

  /**
   * Lets the cipher of a tenant decrypt with one more key.
   *
   * @param tenant its name, empty for the system tenant
   * @param key 32 bytes, wiped by the caller
   * @return false where the tenant had it already
   */
  public boolean importCipherKey(String tenant, byte[] key) {
    return call(CipherEndpoints.IMPORT_CIPHER_KEY, new ImportCipherKeyRequest(tenant, key)).imported();
  }

  /**
   * Takes one version of a secret over from another deployment, or says whether it could be; a conflict where another
   * version has that number or a greater one, or where the newest was written here.
   *
   * @param version stays with the caller
   * @return false where it was there already
   */
  public boolean importSecret(ImportSecretRequest version) {
    return call(SecretEndpoints.IMPORT_SECRET, version).imported();
  }

  /**
   * A page of the event log's entries, their descriptors opened.
   *
   * @param from the first sequence looked at; 0 means 1
   * @param to the last one; 0 means the newest
   * @param kind as docs/verify.md names it; empty for all
   */
  public LogAnswer log(long from, long to, String kind) {
    return call(AuditEndpoints.AUDIT_LOG, new LogRequest(from, to, kind));
  }

  /** All nodes and Keepers, as the answering node sees them. */
  public ClusterAnswer cluster() {
    return call(OperatorEndpoints.CLUSTER);
  }

  /** The newest signed head of the log that the answering node has: a C2SP tlog-checkpoint. */
  public String checkpoint() {
    return call(AuditEndpoints.AUDIT_CHECKPOINT);
  }

  /** The log's public key as the answering node says it, in C2SP's form, without a line end. */
  public String logKey() {
    return call(AuditEndpoints.AUDIT_KEY).strip();
  }

  /**
   * What proves one entry of the log, not verified here: {@link io.spike.client.audit.BundleVerifier} does that.
   *
   * @param sequence of the entry, from 1
   */
  public AuditBundle prove(long sequence) {
    return call(AuditEndpoints.AUDIT_PROVE, new ProveRequest(sequence));
  }

  /**
   * The newest signed head of the log and what proves that an older one is of the same log, not verified here:
   * {@link io.spike.client.audit.TreeHead} does that.
   *
   * @param size entries that the older head covers, from 1
   */
  public ConsistencyProof consistency(long size) {
    return consistency(size, 0);
  }

  /**
   * The same, with a proof up to a head that is perhaps not the newest any more.
   *
   * @param to entries that it covers; 0 for the newest
   */
  public ConsistencyProof consistency(long size, long to) {
    return call(AuditEndpoints.AUDIT_CONSISTENCY, new ConsistencyRequest(size, to));
  }

  /** Reports on the log. */
  public Reports reports() {
    return new Reports(this);
  }

  /** What changes, as it comes. */
  public Changes changes() {
    return new Changes(attempts, options);
  }

  /** One node, asked once; a node that is sealed or without a leader answers too. */
  public HealthAnswer health(URI address) {
    return decode(attempts.ask(address, new Operation(OperatorEndpoints.HEALTH, null)).body(),
        OperatorEndpoints.HEALTH.responseCodec());
  }

  /** The newest position of all answers so far; null before the first. */
  public @Nullable Position position() {
    return attempts.position();
  }

  /** Who votes on what the log holds, and who leads. */
  public Members members() {
    return new Members(this);
  }

  /** Backups of the whole cluster. */
  public Backups backups() {
    return new Backups(this);
  }

  /** What can be done with whole tenants. */
  public Tenants tenants() {
    return new Tenants(this);
  }

  /** Who did what, who could, and what that means for secrets. */
  public Audit audit() {
    return new Audit(this);
  }

  /** Ends calls under way and closes all connections, also of the clients made by {@link #with}. */
  @Override
  public void close() {
    attempts.close();
  }

  private <T> T decode(byte[] body, Codec<T> codec) {
    try {
      T response = codec.decode(body);
      ErrorCode err = codec.errorOf(response);
      if (err != null)
        throw unusable("the answer with status 200 has the error code " + err.wire(), err, null);
      return response;
    } catch (BadMessageException e) {
      throw unusable("the answer is none of SPIKE's: " + e.getMessage(), ErrorCode.GEN_GENERAL_FAILURE, e);
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }

  private SpikeException unusable(String text, ErrorCode code, @Nullable Exception cause) {
    Failure failure = new Failure(URI.create(""), text, 200, code, null, Verdict.UNKNOWN, cause);
    String id = options.requestId();
    return new SpikeException(text, SpikeException.Kind.UNAVAILABLE, failure, id == null ? "" : id, true);
  }
}
