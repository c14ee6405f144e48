package io.spike.nexus.copy;

import io.spike.api.ErrorCode;
import io.spike.api.ListKeysResponse;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.AuditDetails;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.secret.SearchWords;
import io.spike.nexus.secret.SecretDescription;
import io.spike.nexus.secret.SecretNames;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.EventStore;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The reads of one request. Each is authorized and recorded as if the caller had sent it. Not thread-safe. */
public final class CallerReads {

  private static final long MAX_PAGE_NANOS = Duration.ofSeconds(1).toNanos();

  private final Call call;
  private final EventStore store;
  private final SecretService secrets;
  private final long started;

  private interface Read<T> {
    Result<T> run(Call nested) throws Exception;
  }

  /** Waits until this node is as current as the call requires. */
  public CallerReads(Call call, EventStore store, LogReader reader, SecretService secrets) throws Exception {
    this.call = call;
    this.store = store;
    this.secrets = secrets;
    call.audit().setOnlyNested();
    reader.read(call, view -> view);
    this.started = System.nanoTime();
  }

  Call call() {
    return call;
  }

  /** The result at a position that includes all reads so far. */
  <T> Result<T> result(T value) {
    return new Result<>(value, store.state().position());
  }

  /** Whether the response should take no further secret. */
  boolean isPageOver() {
    return System.nanoTime() - started > MAX_PAGE_NANOS;
  }

  /** Whether even the secret in hand should get no more optional work. */
  boolean isOutOfTime() {
    return System.nanoTime() - started > 3 * MAX_PAGE_NANOS;
  }

  boolean allows(Operation operation, String path) {
    return call.permissions().allows(operation, path, store.state());
  }

  ListKeysResponse listKeys(String prefix, String after, int limit) throws Exception {
    SecretNames.Query query = new SecretNames.Query(prefix, true, "", false, after, limit);
    return run(Operation.SECRET_NAMES, ReservedPaths.SECRETS, prefix,
        nested -> secrets.listKeys(nested, query, SearchWords.parse(""), Optional.empty()));
  }

  /** Empty if there is no such secret. The caller closes it. */
  Optional<SecretDescription> describe(String path, int detailedVersionCount) throws Exception {
    try {
      return Optional.of(run(Operation.SECRET_METADATA, path, path,
          nested -> secrets.describe(nested, TenantPath.parse(path), VersionSelection.CURRENT, detailedVersionCount)));
    } catch (Failure e) {
      if (e.code() == ErrorCode.API_NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** The caller closes it. */
  SecretValue readVersion(String path, long version) throws Exception {
    return run(Operation.SECRET_GET, path, path,
        nested -> secrets.get(nested, TenantPath.parse(path), VersionSelection.CURRENT, version));
  }

  /** The current version, even outside its validity period if the caller may read it then. The caller closes it. */
  SecretValue readCurrent(String path) throws Exception {
    return run(Operation.SECRET_GET, path, path, nested -> secrets.readTyped(nested, TenantPath.parse(path), true))
        .value();
  }

  /** Valid until the value is closed. */
  static Map<String, RawJson> members(SecretValue value) {
    RawJson json = RawJson.of(value.json());
    return json.isObject() ? json.members() : Map.of();
  }

  static boolean areEquivalent(SecretValue first, SecretValue second) {
    return RawJson.of(first.json()).isEquivalent(RawJson.of(second.json()));
  }

  private <T> T run(Operation operation, String resource, String subject, Read<T> read) throws Exception {
    Call nested = call.forAccess(operation, resource);
    String rule = authorize(nested, subject);
    Optional<Tenant> tenant = TenantPath.find(resource).filter(path -> !path.tenant().isEmpty())
        .flatMap(path -> store.tenants().number(path.tenant())).map(store.state().tenants()::get);
    if (tenant.isPresent()) {
      call.countAgainstRateLimit(tenant.get());
    }
    try {
      T value = read.run(nested).value();
      record(nested, rule, subject, null);
      return value;
    } catch (Failure e) {
      record(nested, rule, subject, e.code());
      throw e;
    }
  }

  /** Returns the allowing rule. Auditors must see who tried while a tenant was suspended or sealed, as for a direct request. */
  private String authorize(Call nested, String subject) throws Exception {
    try {
      return nested.permissions().authorize(store.state()).policy();
    } catch (TenantClosedException e) {
      // An erased tenant's paths must not return to the log.
      if (e.state() != Tenant.State.ERASED) {
        record(nested, nested.permissions().authorizeIgnoringTenantState().policy(), subject,
            e.state() == Tenant.State.SEALED ? ErrorCode.TENANT_SEALED : ErrorCode.TENANT_SUSPENDED);
      }
      throw e;
    }
  }

  private void record(Call nested, String rule, String subject, @Nullable ErrorCode error) {
    AuditDetails details = nested.audit();
    call.audit().addNested(
        new AuditDetails.NestedAccess(nested.permissions(), details.allowedBy().isEmpty() ? rule : details.allowedBy(),
            subject, error, error == null ? details.versionRead() : 0, details.resultTenant(), 0));
  }
}
