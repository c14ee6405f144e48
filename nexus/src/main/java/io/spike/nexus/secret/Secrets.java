package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.Writer;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.log.LogPosition;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes, reads, lists and removes secrets. Paths arrive {@linkplain SecretPaths validated}. A face
 * that had another path judged than the one that it asks for is refused. Thread-safe.
 */
public final class Secrets {

  private final EventStore store;
  private final Tenants tenants;
  private final Reader reader;
  private final Writer writer;
  private final SecretNames names;
  private final MetadataReader terms;
  private final int maxVersions;

  /** @param maxVersions how many versions a new secret keeps */
  public Secrets(EventStore store, Tenants tenants, Reader reader, Writer writer, SecretNames names, int maxVersions) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.names = names;
    this.terms = new MetadataReader(store);
    this.maxVersions = maxVersions;
  }

  /**
   * Writes a new version; its number.
   *
   * @param json the values in their stored form, the JSON text of an object or null; stays with the caller
   */
  public Result<Long> put(Call call, TenantPath place, byte[] json) throws Exception {
    call.rights().requireAuthorized(place);
    int tenant = tenants.existingOrNew(call, place.tenant());
    return writer.write(call, tenant,
        Mutation.of(place.path(), new SecretCommand.WriteSecret(OptionalLong.empty(), maxVersions), json));
  }

  /**
   * Hides versions.
   *
   * @param versions their numbers; none, or 0, means the current one
   */
  public LogPosition delete(Call call, TenantPath place, List<Long> versions) throws Exception {
    call.rights().requireAuthorized(place);
    return writer.write(call, tenants.existing(call, place.tenant()),
        Mutation.of(place.path(), new SecretCommand.DeleteVersions(versions))).position();
  }

  /** Brings hidden versions back. */
  public LogPosition undelete(Call call, TenantPath place, List<Long> versions) throws Exception {
    call.rights().requireAuthorized(place);
    return writer.write(call, tenants.existing(call, place.tenant()),
        Mutation.of(place.path(), new SecretCommand.UndeleteVersions(versions))).position();
  }

  /** Removes the values of versions for good. */
  public LogPosition destroy(Call call, TenantPath place, List<Long> versions) throws Exception {
    call.rights().requireAuthorized(place);
    // Entries are named here, and a version that this node has not heard of may be out of its secret when this lands.
    reader.confirm(call.deadline());
    return writer.write(call, tenants.existing(call, place.tenant()),
        Mutation.of(place.path(), new SecretCommand.DestroyVersions(versions))).position();
  }

  /**
   * Opens the values of a version; the caller closes them.
   *
   * @param version 0 for the current one
   * @throws Failure where there is none, or readers do not get it, or its values were erased since the moment that was asked for
   */
  public Result<SecretValue> get(Call call, TenantPath place, long version) throws Exception {
    call.rights().requireAuthorized(place);
    Result<SecretValue> value = reader.read(call, view -> {
      int tenant = tenant(view, place);
      Secret.Version found = view.version(tenant, place.path(), version)
          .orElseThrow(() -> view.isPast() || isThere(tenant, place) ? noVersion() : names.noSecret(call, place));
      boolean ended = terms.hasEnded(tenant, place.path(), found);
      if (ended && !view.isPast()) {
        throw noVersion();
      }
      if (ended || view.isPast()
          && store.secret(tenant, place.path()).flatMap(now -> now.live(found.number())).isEmpty()) {
        // What was taken from its readers since stays taken, whatever moment they ask for.
        call.rights().requireSuper();
      }
      return new SecretValue(found, store.value(found).orElseThrow(() -> view.isPast()
          ? Failure.of(ErrorCode.VALUE_ERASED,
              "version " + found.number() + " was there then, its value was erased since")
          : noVersion()));
    });
    call.reads(value.value().version().number());
    return value;
  }

  private boolean isThere(int tenant, TenantPath place) {
    return store.secret(tenant, place.path()).isPresent();
  }

  /** The state of a secret with all its versions, live or not, and no values. */
  public Result<Secret> metadata(Call call, TenantPath place) throws Exception {
    call.rights().requireAuthorized(place);
    return reader.read(call,
        view -> terms.secret(view, tenant(view, place), place.path()).orElseThrow(() -> names.noSecret(call, place)));
  }

  /** The SPIKE paths of all secrets that the caller's scope has, in order. */
  public Result<List<String>> list(Call call) throws Exception {
    String root = call.principal().scope().map(Scope::root).orElse("");
    return reader.read(call, view -> view.paths(root));
  }

  private static int tenant(ReadView view, TenantPath place) throws Failure {
    return view.tenant(place.tenant()).orElseThrow(Tenants::unknown);
  }

  /** What a caller is told of a version that readers do not get. */
  public static Failure noVersion() {
    return Failure.notFound("there is no such version");
  }
}
