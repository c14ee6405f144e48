package io.spike.nexus.secret;

import static io.spike.nexus.secret.VersionSelection.CURRENT;
import static io.spike.nexus.secret.VersionSelection.NEWEST;

import io.spike.api.ErrorCode;
import io.spike.api.Validation;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.Writer;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes secrets and their metadata for the SPIKE, native and Vault APIs. The APIs differ only in their {@link VersionSelection}
 * and in how they present results. Paths arrive {@linkplain SecretPaths validated} and authorized. Thread-safe.
 */
@SuppressWarnings("StaticAssignmentOfThrowable") // a Failure is immutable and has no stack trace
public final class SecretService {

  /** A write without a check-and-set value to a secret that requires one. */
  public static final Failure CAS_REQUIRED = Failure.badRequest("this secret requires check-and-set (cas_required):"
      + " write it with 'spike secret put --cas N', or with 'cas' in POST /v1/secrets/write, where N is the current"
      + " version from 'spike secret metadata get', or 0 if there is none");
  public static final Failure NO_VERSION = Failure.notFound("version not found");

  private final EventStore store;
  private final Tenants tenants;
  private final Reader reader;
  private final Writer writer;
  private final MetadataReader metadata;
  private final SecretNames names;
  private final IdempotencyCache retries;
  private final KeyNames keys;
  private final int maxVersions;
  private final Function<String, Optional<Instant>> lastRead;

  /**
   * Creates the service.
   *
   * @param maxVersions how many versions a new secret keeps unless its metadata says otherwise
   * @param lastRead when the values at a path were last read, as far as this node knows
   */
  public SecretService(EventStore store, Tenants tenants, Reader reader, Writer writer, MetadataReader metadata,
      InstantSource clock, KeyNames keys, int maxVersions, Function<String, Optional<Instant>> lastRead) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.metadata = metadata;
    this.names = new SecretNames(store, reader, metadata);
    this.retries = new IdempotencyCache(clock);
    this.keys = keys;
    this.maxVersions = maxVersions;
    this.lastRead = lastRead;
  }

  /**
   * A version with the metadata of its secret. The caller closes it.
   *
   * @param value null if the version is not readable, and in the result of a write
   */
  public record Found(MetadataFields metadata, SecretState.Version version, @Nullable SecretValue value)
      implements
        AutoCloseable {

    @Override
    public void close() {
      if (value != null) {
        value.close();
      }
    }
  }

  /** The values of a secret's current version, with the secret at the same moment. The caller closes it. */
  public record Typed(SecretState secret, SecretValue value) implements AutoCloseable {

    @Override
    public void close() {
      value.close();
    }
  }

  public SecretNames names() {
    return names;
  }

  // ---- reads

  /** The values of a readable version, 0 meaning the current one. The caller closes them. */
  public Result<SecretValue> get(Call call, TenantPath path, long version) throws Exception {
    Result<Found> found = read(call, path, CURRENT, version);
    SecretValue value = found.value().value();
    if (value == null) {
      throw NO_VERSION;
    }
    return new Result<>(value, found.position());
  }

  /** A version, 0 meaning the selected one, with its values if it is readable. */
  public Result<Found> read(Call call, TenantPath path, VersionSelection selection, long version) throws Exception {
    call.permissions().requireAuthorized(path);
    Result<Found> found = reader.read(call, view -> read(call, view, path, selection, version, false));
    if (found.value().value() != null) {
      call.reads(found.value().version().number());
    }
    return found;
  }

  /**
   * The current version with the secret's attributes.
   *
   * @param ignoreValidity whether to read it even outside its validity period, which needs the permission to change that period
   */
  public Result<Typed> readTyped(Call call, TenantPath path, boolean ignoreValidity) throws Exception {
    call.permissions().requireAuthorized(path);
    Result<Typed> typed = reader.read(call, view -> {
      int tenant = view.tenant(path.tenant()).orElseThrow(Tenants::unknown);
      boolean anyTime = ignoreValidity && call.permissions().allow(Operation.SECRET_TERMS, path.full(), view.state());
      while (true) {
        SecretState secret = metadata.of(call, view).secret(tenant, path.path());
        Found found = read(call, view, path, CURRENT, 0, anyTime);
        if (found.value() == null) {
          throw NO_VERSION;
        }
        if (view.isPast()
            || (found.version().number() == secret.current() && found.metadata().equals(secret.metadata()))) {
          return new Typed(secret, found.value());
        }
        found.close();
      }
    });
    call.reads(typed.value().secret().current());
    return typed;
  }

  private Found read(Call call, ReadView view, TenantPath path, VersionSelection selection, long number,
      boolean ignoreValidity) throws Exception {
    int tenant = view.tenant(path.tenant()).orElseThrow(Tenants::unknown);
    MetadataReader.Snapshot snapshot = metadata.of(call, view);
    // Finding one live version in the past is much cheaper than rebuilding all of them.
    Secret.Version stored = (selection == CURRENT
        ? view.version(tenant, path.path(), number)
        : snapshot.secret(tenant, path.path()).version(selection, Math.max(number, 0)).map(SecretState.Version::stored))
        .orElseThrow(() -> selection == NEWEST || view.isPast() || store.secrets().find(tenant, path.path()).isPresent()
            ? NO_VERSION
            : names.noSecret(call, path));
    // Read after the version, so that the attributes are at least as new as those that were written with it.
    SecretState secret = snapshot.settings(tenant, path.path());
    SecretState.Version version = secret.describe(stored);
    if (!version.readable()) {
      return new Found(secret.metadata(), version, null);
    }
    SecretState today = view.isPast() ? metadata.latest().secret(tenant, path.path()) : secret;
    // Like a policy, the current binding also applies to the past.
    ValueAccess.requireBinding(call, today);
    if (!ignoreValidity) {
      ValueAccess.requireValid(secret);
    }
    if (view.isPast() && (!(ignoreValidity || today.attributes().isValid(today.instant()))
        || today.version(CURRENT, version.number()).filter(SecretState.Version::readable).isEmpty())) {
      // Reading as of an earlier moment must not get around a later delete or expiry.
      call.permissions().requireSuper();
    }
    Optional<SecretValue> value = SecretValue.read(store, version.stored());
    if (value.isEmpty() && view.isPast()) {
      throw Failure.of(ErrorCode.VALUE_ERASED,
          "version " + version.number() + " existed at that time, but its value has since been erased");
    }
    return new Found(secret.metadata(), version, value.orElse(null));
  }

  /**
   * A secret's versions and metadata.
   *
   * @param detailed for how many of the newest versions to look up the writer and the value
   */
  public Result<SecretDescription> describe(Call call, TenantPath path, VersionSelection selection, int detailed)
      throws Exception {
    call.permissions().requireAuthorized(path);
    return reader.read(call, view -> {
      int tenant = view.tenant(path.tenant()).orElseThrow(Tenants::unknown);
      SecretState secret = metadata.of(call, view).secret(tenant, path.path());
      if (!secret.exists(selection)) {
        throw names.noSecret(call, path);
      }
      SecretState today = metadata.latest().settings(tenant, path.path());
      boolean mayRead = mayReadNow(call, today);
      List<SecretDescription.Version> versions = new ArrayList<>();
      secret.versions(selection).reversed().stream().limit(detailed).forEach(version -> {
        Optional<SecretValue> value = SecretValue.read(store, version.stored());
        long expiry = today.describe(version.stored()).expiry();
        boolean shown = mayRead && (expiry == 0 || expiry > today.time());
        if (!shown) {
          value.ifPresent(SecretValue::close);
        }
        versions.add(new SecretDescription.Version(version,
            store.history().descriptor(version.stored().sequence()).map(descriptor -> descriptor.actor()).orElse(""),
            version.restorable() && value.isPresent(), shown ? value.orElse(null) : null));
      });
      return new SecretDescription(secret, secret.maxVersions(maxVersions),
          detailed == 0 ? null : lastRead.apply(path.full()).orElse(null), versions);
    });
  }

  public Result<MetadataFields> defaults(Call call, String tenant) throws Exception {
    return reader.read(call,
        view -> view.tenant(tenant).map(metadata.of(call, view)::defaults).orElse(MetadataFields.NONE));
  }

  // ---- writes

  /** {@link #write} without check-and-set, for callers that need only the version number. Does not wait for this node to apply it. */
  public Result<Long> put(Call call, TenantPath path, byte[] json) throws Exception {
    Result<Secret.Version> written = valueWrite(creating(call, path, CURRENT), CURRENT, OptionalLong.empty()).put(json);
    return new Result<>(written.value().number(), written.position());
  }

  /**
   * Writes a new version.
   *
   * @param json the values in their stored form; the caller wipes them
   * @param cas the version that {@code selection} must select, 0 for none; empty for any
   */
  public Result<Found> write(Call call, TenantPath path, VersionSelection selection, byte[] json, OptionalLong cas)
      throws Exception {
    SecretLog log = creating(call, path, selection);
    return written(log, valueWrite(log, selection, cas).put(json));
  }

  /**
   * Writes a new version derived from the selected one.
   *
   * @param cas as for {@link #write}
   * @return the new version; or the newest one if it is not readable, in which case nothing is written
   */
  public Result<Found> patch(Call call, TenantPath path, VersionSelection selection, Patch patch, OptionalLong cas)
      throws Exception {
    SecretLog log = confirmed(call, path);
    if (selection == CURRENT ? store.secrets().find(log.tenant(), path.path()).isEmpty() : log.state().head(NEWEST) == 0) {
      throw names.noSecret(call, path);
    }
    Optional<Result<Secret.Version>> written = valueWrite(log, selection, cas).patch(patch,
        ValueAccess.mayRead(call, log.state(), store.state()));
    if (written.isPresent()) {
      return written(log, written.get());
    }
    SecretState secret = log.state();
    SecretState.Version unreadable = secret.version(selection, 0)
        .filter(version -> selection == NEWEST && !version.readable())
        .orElseThrow(() -> Failure.notFound("the secret has no version to patch; write the secret first"));
    return new Result<>(new Found(secret.metadata(), unreadable, null), store.state().position());
  }

  /** Replaces the attributes, and writes a version if the request has one. Returns the secret as the request left it. */
  public Result<SecretState> writeTyped(Call call, TenantPath path, TypedWrite write) throws Exception {
    return write.apply(creating(call, path, CURRENT), keys, maxVersions);
  }

  /** Reports the version as it was written, whatever has happened to it since: after an error, the client would write it again. */
  private static Result<Found> written(SecretLog log, Result<Secret.Version> written) throws Exception {
    log.await(written.position().sequence());
    SecretState secret = log.metadata().latest().settings(log.tenant(), log.path());
    return new Result<>(new Found(secret.metadata(),
        new SecretState.Version(written.value(), secret.describe(written.value()).expiry(), false), null),
        written.position());
  }

  /** The values that were current just before {@code written}, if the caller may read them. The caller closes them. */
  public @Nullable SecretValue replacedBy(Call call, TenantPath path, SecretState.Version written) throws Failure {
    int tenant = tenants.known(path.tenant());
    SecretState secret = metadata.latest().settings(tenant, path.path());
    // Read as of the entry before, because a secret that keeps one version has already dropped it.
    return !mayReadNow(call, secret)
        ? null
        : store.history().asOf(written.stored().sequence() - 1).version(tenant, path.path(), 0)
            .filter(version -> secret.describe(version).readable())
            .flatMap(version -> SecretValue.read(store, version)).orElse(null);
  }

  /** Deletes, undeletes or destroys versions, and returns the version that is current afterwards, 0 for none. */
  public Result<Long> change(Call call, TenantPath path, VersionSelection selection, VersionChange change)
      throws Exception {
    Optional<SecretLog> log = confirmedIfTenantExists(call, path);
    if (log.isEmpty() && selection == NEWEST) {
      return new Result<>(0L, store.state().position());
    }
    if (store.secrets().find(log.orElseThrow(Tenants::unknown).tenant(), path.path()).isEmpty() && selection == CURRENT) {
      throw names.noSecret(call, path);
    }
    LogPosition position = new VersionEdit(log.get(), selection).apply(change);
    return new Result<>(log.get().state().current(), position);
  }

  /** Destroys all versions and deletes the metadata. Version numbers are not reused. */
  public LogPosition remove(Call call, TenantPath path) throws Exception {
    Optional<SecretLog> log = confirmedIfTenantExists(call, path);
    return log.isEmpty() ? store.state().position() : new VersionEdit(log.get(), NEWEST).remove();
  }

  /** Updates a secret's metadata. The secret need not have a version yet. */
  public LogPosition updateMetadata(Call call, TenantPath path, VersionSelection selection, MetadataUpdate update)
      throws Exception {
    return update(creating(call, path, selection), MetadataFields.name(path.path()), update);
  }

  /** The secret as this node has it, for the response to a write that the caller has just made. */
  public SecretState latest(TenantPath path) throws Failure {
    return metadata.latest().secret(tenants.known(path.tenant()), path.path());
  }

  public LogPosition updateDefaults(Call call, String tenant, MetadataUpdate update) throws Exception {
    return update(log(call, tenants.existingOrNew(call, tenant), ""), MetadataFields.ALL, update);
  }

  private LogPosition update(SecretLog log, String name, MetadataUpdate update) throws Exception {
    reader.confirm(log.call().deadline());
    while (true) {
      long sequence = store.metadata().sequence(log.tenant(), name);
      MetadataFields old = metadata.fields(sequence);
      MetadataFields next = update.of(old);
      MetadataRules.validate(old, next);
      try {
        return log.commit(List.of(SecretLog.replace(name, sequence, next.at(metadata.now()))));
      } catch (Failure e) {
        if (!SecretLog.isConflict(e)) {
          throw e;
        }
      } catch (RefusedException e) {
        long first = log.firstEntry().filter(_ -> SecretLog.isReused(e)).orElseThrow(() -> e);
        if (store.metadata().sequence(log.tenant(), name, first) != first
            || !update.of(metadata.fields(first)).equals(metadata.fields(first))) {
          throw e;
        }
        // An earlier attempt of this request, whose response was lost, has applied the update.
        return store.state().position();
      }
    }
  }

  private ValueWrite valueWrite(SecretLog log, VersionSelection selection, OptionalLong cas) {
    return new ValueWrite(log, selection, cas, retries, keys, maxVersions);
  }

  /** For a write that may create the secret and its tenant. */
  private SecretLog creating(Call call, TenantPath path, VersionSelection selection) throws Exception {
    call.permissions().requireAuthorized(path);
    // In a Vault URL, the path follows a slash.
    String fault = Validation.newSecretPath(selection == NEWEST ? "/" + path.full() : path.full());
    if (fault != null && confirmedIfTenantExists(call, path).filter(log -> log.state().exists(NEWEST)).isEmpty()) {
      throw Failure.badRequest(fault);
    }
    return log(call, tenants.existingOrNew(call, path.tenant()), path.path());
  }

  private SecretLog confirmed(Call call, TenantPath path) throws Exception {
    return confirmedIfTenantExists(call, path).orElseThrow(Tenants::unknown);
  }

  /** For a change that is derived from the secret's state, so that this node must catch up first. */
  private Optional<SecretLog> confirmedIfTenantExists(Call call, TenantPath path) throws Exception {
    call.permissions().requireAuthorized(path);
    reader.confirm(call.deadline());
    return store.tenants().number(path.tenant()).map(tenant -> log(call, tenant, path.path()));
  }

  private SecretLog log(Call call, int tenant, String path) {
    return new SecretLog(store, reader, writer, metadata, call, tenant, path);
  }

  private boolean mayReadNow(Call call, SecretState secret) {
    return ValueAccess.mayRead(call, secret, store.state()) && secret.attributes().isValid(secret.instant());
  }
}
