package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.FALLBACK;
import static io.spike.nexus.secret.VersionSelection.NEWEST;

import io.spike.api.ErrorCode;
import io.spike.api.ListKeysResponse;
import io.spike.api.SecretType;
import io.spike.api.kubernetes.KubernetesContent;
import io.spike.api.secret.AttributeRules;
import io.spike.api.secret.PendingPaths;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.WriteExecutor.CommittedWrite;
import io.spike.nexus.secret.WriteExecutor.Request;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.proposal.Outcome;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes secrets and their metadata for the main API, which extends that of Go SPIKE, and for the Vault API.
 * The APIs differ only in their {@link VersionSelection} and in how they present results. Paths arrive {@linkplain
 * SecretPaths validated} and authorized. Thread-safe.
 */
@SuppressWarnings("StaticAssignmentOfThrowable") // a Failure is immutable and has no stack trace
public final class SecretService {

  /** A write without a check-and-set value to a secret that requires one. */
  public static final Failure CAS_REQUIRED = Failure.badRequest("this secret requires check-and-set (cas_required):"
      + " write it with 'spike secret put --cas N', or with 'cas' in POST /v1/secrets/write, where N is the current"
      + " version from 'spike secret metadata get', or 0 if there is none");
  public static final Failure VERSION_NOT_FOUND = Failure.notFound("version not found");

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final WriteExecutor executor;
  private final MetadataReader metadata;
  private final SecretNames names;
  private final IdempotencyCache idempotencyCache;
  private final LargeSecretQueue largeSecrets;
  private final KeyNames keys;
  private final ManagedKeyWarnings managedKeyWarnings;
  private final int maxVersions;
  private final Function<String, Optional<Instant>> lastRead;

  /**
   * Creates the service.
   *
   * @param maxVersions how many versions a new secret keeps unless its metadata says otherwise
   * @param lastRead when the values at a path were last read, as far as this node knows
   */
  public SecretService(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, MetadataReader metadata,
      InstantSource clock, KeyNames keys, int maxVersions, Function<String, Optional<Instant>> lastRead) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.executor = new WriteExecutor(store, reader, writer, metadata);
    this.metadata = metadata;
    this.names = new SecretNames(store, reader, metadata);
    this.idempotencyCache = new IdempotencyCache(clock);
    this.largeSecrets = new LargeSecretQueue(store);
    this.keys = keys;
    this.managedKeyWarnings = new ManagedKeyWarnings(store, metadata, keys);
    this.maxVersions = maxVersions;
    this.lastRead = lastRead;
  }

  /**
   * A version with the metadata of its secret. The caller closes it.
   *
   * @param value null if the version is not readable, and in the result of a write
   * @param warning in the result of a write, why consumers cannot use the version; otherwise empty
   */
  public record VersionWithMetadata(MetadataFields metadata, SecretState.Version version, @Nullable SecretValue value,
      String warning) implements AutoCloseable {

    VersionWithMetadata(MetadataFields metadata, SecretState.Version version, @Nullable SecretValue value) {
      this(metadata, version, value, "");
    }

    @Override
    public void close() {
      if (value != null) {
        value.close();
      }
    }
  }

  /**
   * The values of a secret's current version, with the secret at the same moment. The caller closes it.
   *
   * @param isKnownNewest whether no later version exists, not even a deleted one, and the caller may read that metadata
   */
  public record ValueWithAttributes(SecretState secret, SecretValue value,
      boolean isKnownNewest) implements AutoCloseable {

    @Override
    public void close() {
      value.close();
    }
  }

  /**
   * A secret after a change.
   *
   * @param warning empty unless the change affects keys that a rotation rule manages
   */
  public record Changed<T>(T state, String warning) {}

  public SecretNames names() {
    return names;
  }

  /** A page of the secrets that the caller may see and that match, with their key names. */
  public Result<ListKeysResponse> listKeys(Call call, SecretNames.Query query, SearchWords words,
      Optional<SecretFilter> filter) throws Exception {
    return reader.read(call, view -> {
      KeyNameCollector collector = new KeyNameCollector(call, view.state(), store, metadata.latest(), keys, words,
          filter);
      return collector.response(query.prefix(), names.page(call, view, query, collector).next());
    });
  }

  /** In lower-case hex. Call it only after a successful read. */
  public String clusterId() {
    return HexFormat.of().formatHex(store.state().requireCluster().clusterId());
  }

  // ---- reads

  /** The values of a readable version, 0 meaning the selected one. The caller closes them. */
  public Result<SecretValue> get(Call call, TenantPath path, VersionSelection selection, long version)
      throws Exception {
    Result<VersionWithMetadata> found = read(call, path, selection, version);
    SecretValue value = found.value().value();
    if (value == null) {
      throw VERSION_NOT_FOUND;
    }
    return new Result<>(value, found.position());
  }

  /** A version, 0 meaning the selected one, with its values if it is readable. */
  public Result<VersionWithMetadata> read(Call call, TenantPath path, VersionSelection selection, long version)
      throws Exception {
    call.permissions().requireAuthorized(path);
    Result<VersionWithMetadata> found = reader.read(call, view -> read(call, view, path, selection, version, false));
    if (found.value().value() != null) {
      call.audit().setVersionRead(found.value().version().number());
      awaitBackupIfPending(call, path, found.value().version().stored().sequence());
    }
    return found;
  }

  /**
   * The current version with the secret's attributes.
   *
   * @param ignoreValidity whether to read it even outside its validity period, which needs the permission to change that period
   */
  public Result<ValueWithAttributes> readTyped(Call call, TenantPath path, boolean ignoreValidity) throws Exception {
    call.permissions().requireAuthorized(path);
    Result<ValueWithAttributes> typed = reader.read(call, view -> {
      int tenant = view.tenantNumber(path.tenant()).orElseThrow(Tenants::notFound);
      boolean skipsValidityCheck = ignoreValidity
          && call.permissions().allows(Operation.SECRET_METADATA_UPDATE, path.fullPath(), view.state());
      while (true) {
        SecretState secret = metadata.snapshotFor(call, view).secret(tenant, path.path());
        VersionWithMetadata found = read(call, view, path, CURRENT, 0, skipsValidityCheck);
        if (found.value() == null) {
          throw VERSION_NOT_FOUND;
        }
        if (view.isPast()
            || (found.version().number() == secret.currentVersionNumber()
                && found.metadata().equals(secret.metadata()))) {
          return new ValueWithAttributes(secret, found.value(),
              secret.selectedVersionNumber(NEWEST) == secret.currentVersionNumber()
                  && call.permissions().allows(Operation.SECRET_METADATA, path.fullPath(), view.state()));
        }
        found.close();
      }
    });
    call.audit().setVersionRead(typed.value().secret().currentVersionNumber());
    return typed;
  }

  private VersionWithMetadata read(Call call, ReadView view, TenantPath path, VersionSelection selection, long number,
      boolean ignoreValidity) throws Exception {
    int tenant = view.tenantNumber(path.tenant()).orElseThrow(Tenants::notFound);
    MetadataReader.Snapshot snapshot = metadata.snapshotFor(call, view);
    // Finding one live version in the past is much cheaper than rebuilding all of them.
    Secret.Version stored = (selection != NEWEST
        ? view.version(tenant, path.path(), number, selection == FALLBACK || metadata.fallsBack())
        : snapshot.secret(tenant, path.path()).version(selection, Math.max(number, 0)).map(SecretState.Version::stored))
        .orElseThrow(() -> selection.describesUnreadableVersions() || view.isPast()
            || store.secrets().find(tenant, path.path()).isPresent()
                ? VERSION_NOT_FOUND
                : names.secretNotFound(call, path));
    // Read after the version, so that the attributes are at least as new as those that were written with it.
    SecretState secret = snapshot.secretWithoutVersions(tenant, path.path());
    SecretState.Version version = secret.describe(stored);
    if (!version.isReadable()) {
      return new VersionWithMetadata(secret.metadata(), version, null);
    }
    SecretState latestState = view.isPast() ? metadata.latest().secret(tenant, path.path()) : secret;
    // Like a policy, the current binding also applies to the past.
    ValueAccess.requireBoundWorkload(call, latestState);
    if (!ignoreValidity) {
      ValueAccess.requireWithinValidityPeriod(secret);
    }
    if (view.isPast() && (!(ignoreValidity || latestState.attributes().isValid(latestState.instant()))
        || latestState.version(CURRENT, version.number()).filter(SecretState.Version::isReadable).isEmpty())) {
      // Reading as of an earlier moment must not get around a later delete or expiry.
      call.permissions().requireSuper();
    }
    Optional<SecretValue> value = SecretValue.read(store, version.stored());
    if (value.isEmpty() && view.isPast()) {
      throw Failure.of(ErrorCode.VALUE_ERASED,
          "version " + version.number() + " existed at that time, but its value has since been erased");
    }
    return new VersionWithMetadata(secret.metadata(), version, value.orElse(null));
  }

  /**
   * A secret's versions and metadata.
   *
   * @param detailedVersionCount for how many of the newest versions to look up the writer and the value
   */
  public Result<SecretDescription> describe(Call call, TenantPath path, VersionSelection selection,
      int detailedVersionCount)
      throws Exception {
    call.permissions().requireAuthorized(path);
    admitParsing(call, path, detailedVersionCount);
    return reader.read(call, view -> {
      int tenant = view.tenantNumber(path.tenant()).orElseThrow(Tenants::notFound);
      SecretState secret = metadata.snapshotFor(call, view).secret(tenant, path.path());
      if (!secret.exists(selection)) {
        throw names.secretNotFound(call, path);
      }
      SecretState latestState = metadata.latest().secretWithoutVersions(tenant, path.path());
      boolean maySeeKeyNames = ValueAccess.maySeeKeyNames(call, path.fullPath(), latestState, store.state());
      List<SecretDescription.Version> versions = new ArrayList<>();
      secret.versions(selection).reversed().stream().limit(detailedVersionCount).forEach(version -> {
        Optional<SecretValue> value = SecretValue.read(store, version.stored());
        boolean includesValue = maySeeKeyNames && !ValueAccess.hasExpired(latestState, version.stored());
        if (!includesValue) {
          value.ifPresent(SecretValue::close);
        }
        versions.add(new SecretDescription.Version(version,
            store.history().descriptor(version.stored().sequence()).map(descriptor -> descriptor.actor()).orElse(""),
            version.isRestorable() && value.isPresent(), includesValue ? value.orElse(null) : null));
      });
      return new SecretDescription(secret, secret.maxVersions(maxVersions),
          detailedVersionCount == 0 ? null : lastRead.apply(path.fullPath()).orElse(null), versions);
    });
  }

  public Result<MetadataFields> defaults(Call call, String tenant) throws Exception {
    return reader.read(call,
        view -> view.tenantNumber(tenant).map(metadata.snapshotFor(call, view)::defaults).orElse(MetadataFields.NONE));
  }

  /** Like {@link #defaults}, but fails if there is no such tenant. */
  public Result<MetadataFields> requireDefaults(Call call, String tenant) throws Exception {
    return reader.read(call,
        view -> metadata.snapshotFor(call, view).defaults(view.tenantNumber(tenant).orElseThrow(Tenants::notFound)));
  }

  // ---- writes

  /** {@link #write} without check-and-set, for callers that need only the version number. Does not wait for this node to apply it. */
  public Result<Long> put(Call call, TenantPath path, VersionSelection selection, byte[] json) throws Exception {
    CommittedWrite committed = execute(
        creatingRequest(call, path, selection, new PutWrite(json, OptionalLong.empty())));
    return new Result<>(writtenVersion(committed).number(), committed.position());
  }

  /**
   * Writes a new version.
   *
   * @param json the values in their stored form; the caller wipes them
   * @param cas the version that {@code selection} must select, 0 for none; empty for any
   */
  public Result<VersionWithMetadata> write(Call call, TenantPath path, VersionSelection selection, byte[] json,
      OptionalLong cas)
      throws Exception {
    Request request = creatingRequest(call, path, selection, new PutWrite(json, cas));
    return writeResult(request, writeVersion(request, selection, cas), json);
  }

  /**
   * Writes a new version derived from the selected one.
   *
   * @param argumentsDigest what {@code patch} was built from, by which a retry is recognized
   * @param cas as for {@link #write}
   * @return the new version; or the newest one if it is not readable, in which case nothing is written
   */
  public Result<VersionWithMetadata> patch(Call call, TenantPath path, VersionSelection selection, ValuesPatch patch,
      RequestDigest argumentsDigest, OptionalLong cas) throws Exception {
    int tenant = existingTenant(call, path).orElseThrow(Tenants::notFound);
    admitParsing(call, path, 1);
    Request request = request(call, tenant, path, selection, new PatchWrite(patch, argumentsDigest.finish(), cas,
        secret -> ValueAccess.maySeeKeyNames(call, path.fullPath(), secret, store.state())));
    CommittedWrite committed = writeVersion(request, selection, cas);
    if (committed.accepted() != null) {
      return writeResult(request, committed, null);
    }
    SecretState.Version unreadable = committed.stateBefore().version(selection, 0)
        .filter(version -> selection.describesUnreadableVersions() && !version.isReadable())
        .orElseThrow(() -> Failure.notFound("the secret has no current version to patch; write or undelete it first"));
    return new Result<>(new VersionWithMetadata(committed.stateBefore().metadata(), unreadable, null),
        committed.position());
  }

  /** Replaces the attributes, and writes a version if the request has one. Returns the secret as the request left it. */
  public Result<Changed<SecretState>> writeTyped(Call call, TenantPath path, TypedWrite write) throws Exception {
    Request request = creatingRequest(call, path, CURRENT, write);
    CommittedWrite committed = execute(request);
    LogPosition position = awaitApplied(request, committed);
    awaitBackupIfPending(call, path, position.sequence());
    Outcome.Accepted accepted = committed.accepted();
    if (accepted == null) {
      return new Result<>(new Changed<>(committed.stateBefore(), ""), position);
    }
    SecretState after = metadata.secretAt(request.tenant(), request.path(), position.sequence());
    String renewalWarning = write.json() == null ? "" : RenewalRules.warning(after, after.currentVersionNumber());
    return new Result<>(new Changed<>(after, join(managedKeyWarnings.ofWrite(request, committed), renewalWarning)),
        position);
  }

  private static String join(String... warnings) {
    return Stream.of(warnings).filter(text -> !text.isEmpty()).collect(Collectors.joining("; "));
  }

  /** The controller sets a pending password at its target once it has written or read it. A revocation cannot wait. */
  private void awaitBackupIfPending(Call call, TenantPath path, long sequence) throws InterruptedException {
    if (path.path().startsWith(PendingPaths.FOLDER)) {
      Optional<StoredRotation> rotation = store.tenants().number(path.tenant())
          .flatMap(tenant -> new RotationGuard(metadata).findRunningRotation(tenant, path.path()))
          .filter(running -> !running.rule().target().isEmpty());
      if (rotation.isPresent()) {
        reader.backupBarrier().beforeUse(sequence,
            rotation.get().isRevocationRequested() ? Instant.now() : call.deadline());
      }
    }
  }

  private CommittedWrite writeVersion(Request request, VersionSelection selection, OptionalLong cas) throws Exception {
    if (selection.clientsSendRequestIds()) {
      return execute(request);
    }
    byte[] digest = new RequestDigest().addText(request.call().principal()).add(request.tenant()).add(request.digest())
        .finish();
    return idempotencyCache.executeOnce(digest, request.call().requestId(), id -> executor.execute(request, id),
        earlier -> earlier.accepted() == null || isStillValid(request, earlier, cas));
  }

  /**
   * After another write or a delete, an identical request may be a new one that wants the old values back. One with check-and-set cannot
   * be, even if newer versions have displaced the one that it wrote.
   */
  private boolean isStillValid(Request request, CommittedWrite earlier, OptionalLong cas) throws Exception {
    awaitApplied(request, earlier);
    long written = writtenVersion(earlier).number();
    SecretState secret = metadata.latest().secret(request.tenant(), request.path());
    return written > secret.metadata().removed()
        && secret.version(NEWEST, written).map(SecretState.Version::isReadable).orElse(true)
        && (cas.isPresent() || written == secret.selectedVersionNumber(NEWEST));
  }

  private static Secret.Version writtenVersion(CommittedWrite committed) {
    Outcome.Accepted accepted = Objects.requireNonNull(committed.accepted());
    return new Secret.Version(accepted.versions().getFirst(), accepted.sequence(), accepted.logTime(), 0, 0);
  }

  /** Reports the version as it was written, whatever has happened to it since: after an error, the client would write it again. */
  private Result<VersionWithMetadata> writeResult(Request request, CommittedWrite committed, byte @Nullable [] sentJson)
      throws Exception {
    LogPosition position = awaitApplied(request, committed);
    Secret.Version version = writtenVersion(committed);
    SecretState secret = metadata.latest().secretWithoutVersions(request.tenant(), request.path());
    String warning = join(AttributeRules.validityWarning(secret.attributes(), Instant.now()),
        kubernetesWarning(request.call(), secret, version, sentJson), managedKeyWarnings.ofWrite(request, committed),
        RenewalRules.warning(secret, version.number()));
    return new Result<>(
        new VersionWithMetadata(secret.metadata(),
            new SecretState.Version(version, secret.describe(version).expiry(), false), null, warning),
        position);
  }

  /**
   * Why the current version after {@link #writeTyped} would not work as a Kubernetes Secret; empty if it would.
   *
   * @param sentJson the values of that request; null if it had none
   */
  public String kubernetesWarning(Call call, SecretState secret, byte @Nullable [] sentJson) {
    return secret.currentVersion().map(version -> kubernetesWarning(call, secret, version.stored(), sentJson))
        .orElse("");
  }

  /**
   * A warning and not a rejection, because clients may build a Secret in several writes. It describes values that the
   * caller has not sent only if the caller may read them.
   */
  private String kubernetesWarning(Call call, SecretState secret, Secret.Version version, byte @Nullable [] sentJson) {
    if (sentJson != null) {
      return KubernetesContent.warning(secret.attributes(), sentJson);
    }
    if (secret.attributes().type() != SecretType.KUBERNETES || !ValueAccess.mayRead(call, secret, store.state())) {
      return "";
    }
    try (SecretValue stored = SecretValue.read(store, version).orElse(null)) {
      return stored == null ? "" : KubernetesContent.warning(secret.attributes(), stored.json());
    }
  }

  public boolean maySeeKeyNames(Call call, TenantPath path) throws Failure {
    SecretState secret = metadata.latest().secretWithoutVersions(tenants.requireNumber(path.tenant()), path.path());
    return ValueAccess.maySeeKeyNames(call, path.fullPath(), secret, store.state());
  }

  /** The values that were current just before {@code written}, if the caller may read them. The caller closes them. */
  public @Nullable SecretValue valuesReplacedBy(Call call, TenantPath path, SecretState.Version written)
      throws Failure {
    int tenant = tenants.requireNumber(path.tenant());
    SecretState secret = metadata.latest().secretWithoutVersions(tenant, path.path());
    // Read as of the entry before, because a secret that keeps one version has already dropped it.
    return !mayReadNow(call, secret)
        ? null
        : store.history().asOf(written.stored().sequence() - 1).newestVersion(tenant, path.path())
            .filter(version -> secret.describe(version).isReadable())
            .flatMap(version -> SecretValue.read(store, version)).orElse(null);
  }

  /** Deletes, undeletes or destroys versions, and returns the version that is current afterwards, 0 for none. */
  public Result<Changed<Long>> changeVersions(Call call, TenantPath path, VersionSelection selection,
      VersionChange change)
      throws Exception {
    Optional<Integer> tenant = existingTenant(call, path);
    if (tenant.isEmpty() && !selection.requiresSecretToChange()) {
      return new Result<>(new Changed<>(0L, ""), store.state().position());
    }
    Request request = request(call, tenant.orElseThrow(Tenants::notFound), path, selection, change);
    Result<String> committed = commitAndWarn(request);
    return committed.map(
        warning -> new Changed<>(metadata.latest().secret(request.tenant(), path.path()).currentVersionNumber(),
            warning));
  }

  /** Destroys all versions and deletes the metadata. Version numbers are not reused. Returns a warning, or "". */
  public Result<String> remove(Call call, TenantPath path) throws Exception {
    Optional<Integer> tenant = existingTenant(call, path);
    return tenant.isEmpty()
        ? new Result<>("", store.state().position())
        : commitAndWarn(request(call, tenant.get(), path, NEWEST, new SecretRemoval()));
  }

  private Result<String> commitAndWarn(Request request) throws Exception {
    CommittedWrite committed = execute(request);
    LogPosition position = awaitApplied(request, committed);
    return new Result<>(managedKeyWarnings.ofWrite(request, committed), position);
  }

  /**
   * Updates a secret's metadata. The secret need not have a version yet.
   *
   * @param argumentsDigest what {@code update} was built from, by which a retry is recognized
   */
  public LogPosition updateMetadata(Call call, TenantPath path, VersionSelection selection, MetadataUpdate update,
      RequestDigest argumentsDigest) throws Exception {
    return commit(creatingRequest(call, path, selection, new MetadataWrite(update, argumentsDigest.finish(), false)));
  }

  /** The secret as this node has it, for the response to a write that the caller has just made. */
  public SecretState latest(TenantPath path) throws Failure {
    return metadata.latest().secret(tenants.requireNumber(path.tenant()), path.path());
  }

  /** @param argumentsDigest as for {@link #updateMetadata} */
  public LogPosition updateDefaults(Call call, String tenant, MetadataUpdate update, RequestDigest argumentsDigest)
      throws Exception {
    return commit(request(call, tenants.getOrCreate(call, tenant), new TenantPath(tenant, ""), NEWEST,
        new MetadataWrite(update, argumentsDigest.finish(), true)));
  }

  /** For a write that may create the secret and its tenant. */
  private Request creatingRequest(Call call, TenantPath path, VersionSelection selection, SecretWrite write)
      throws Exception {
    call.permissions().requireAuthorized(path);
    String pathError = selection.newPathError(path.fullPath());
    if (pathError != null && existingTenant(call, path)
        .filter(tenant -> isKnownPath(tenant, path.path())).isEmpty()) {
      throw Failure.badRequest(pathError);
    }
    return request(call, tenants.getOrCreate(call, path.tenant()), path, selection, write);
  }

  /** The pending value of a rotation has the path of its secret, whatever that is. */
  private boolean isKnownPath(int tenant, String path) {
    return metadata.latest().secret(tenant, path).exists(NEWEST) || (path.startsWith(PendingPaths.FOLDER) && metadata
        .latest().secretWithoutVersions(tenant, path.substring(PendingPaths.FOLDER.length())).metadata().rotation()
        .isPresent());
  }

  /** The number of the path's tenant, after this node has caught up. */
  private Optional<Integer> existingTenant(Call call, TenantPath path) throws Exception {
    call.permissions().requireAuthorized(path);
    reader.catchUp(call.deadline());
    call.permissions().authorize(store.state());
    return store.tenants().number(path.tenant());
  }

  private Request request(Call call, int tenant, TenantPath path, VersionSelection selection, SecretWrite write) {
    RequestDigest digest = new RequestDigest().addText(path.path());
    write.addToDigest(digest);
    return new Request(call, tenant, path, write, digest.finish(),
        secret -> new WriteContext(path.path(), selection, secret, maxVersions, keys,
            version -> SecretValue.read(store, version), () -> names.secretNotFound(call, path)));
  }

  /** For a request that will parse the values of a secret's newest versions. */
  private void admitParsing(Call call, TenantPath path, int versionCount) throws Failure, InterruptedException {
    Optional<Integer> tenant = store.tenants().number(path.tenant()).filter(store.keys()::isTenantLoaded);
    if (versionCount > 0 && tenant.isPresent()) {
      largeSecrets.admit(call, tenant.get(),
          metadata.latest().secret(tenant.get(), path.path()).versions(NEWEST).reversed().stream()
              .filter(version -> versionCount > 1 || version.isReadable()).limit(versionCount).toList());
    }
  }

  private CommittedWrite execute(Request request) throws Exception {
    return executor.execute(request, request.call().requestId());
  }

  private LogPosition commit(Request request) throws Exception {
    return awaitApplied(request, execute(request));
  }

  private LogPosition awaitApplied(Request request, CommittedWrite committed) throws Exception {
    Await.on(store.log().await(committed.position().sequence()), request.call().deadline());
    return committed.position();
  }

  private boolean mayReadNow(Call call, SecretState secret) {
    return ValueAccess.mayRead(call, secret, store.state()) && secret.attributes().isValid(secret.instant());
  }
}
