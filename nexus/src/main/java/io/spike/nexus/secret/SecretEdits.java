package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.log.Writer;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.crypto.Crypto;
import io.spike.store.proposal.Refusal;
import io.spike.store.proposal.Mutation;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantPath;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Writes on top of what is there: only where the expected version is still current, or key by key. The log decides, so that of two
 * who change one secret neither undoes the other's work. Paths arrive {@linkplain SecretPaths validated}. Thread-safe.
 */
public final class SecretEdits {

  private final EventStore store;
  private final Tenants tenants;
  private final Reader reader;
  private final Writer writer;
  private final SecretNames names;
  private final MetadataReader terms;
  private final int maxVersions;

  /** @param maxVersions how many versions a new secret keeps */
  public SecretEdits(EventStore store, Tenants tenants, Reader reader, Writer writer, SecretNames names,
      int maxVersions) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.names = names;
    this.terms = new MetadataReader(store);
    this.maxVersions = maxVersions;
  }

  /**
   * What a write made; the caller closes it.
   *
   * @param version its number
   * @param before what was current until then; null where there was nothing, or the caller may not read it
   * @param neighbours secrets whose paths differ by slashes alone, where this one is new
   */
  public record Written(long version, @Nullable SecretValue before, List<String> neighbours) implements AutoCloseable {

    @Override
    public void close() {
      if (before != null) {
        before.close();
      }
    }
  }

  /** What a patch makes of the values that are there. */
  @FunctionalInterface
  public interface Patch {
    /**
     * The new values in their stored form, wiped by whoever asked.
     *
     * @param json those that are there, likewise
     */
    byte[] on(byte[] json) throws Exception;
  }

  /**
   * Writes a new version whole.
   *
   * @param json its values in their stored form; stays with the caller
   * @param cas the version that must be current, 0 for none; empty: any
   */
  public Result<Written> write(Call call, TenantPath place, byte[] json, OptionalLong cas) throws Exception {
    call.rights().requireAuthorized(place);
    int tenant = tenants.existingOrNew(call, place.tenant());
    return written(call, place, tenant, write(call, place, tenant, json, cas));
  }

  private Result<Long> write(Call call, TenantPath place, int tenant, byte[] json, OptionalLong cas) throws Exception {
    return writer.write(call, tenant, Mutation.of(place.path(), new SecretCommand.WriteSecret(cas, maxVersions), json));
  }

  /**
   * Writes a new version that differs from the current one by {@code patch}. Repeated under the same request id it takes effect
   * once.
   *
   * @param cas the version that must be current; empty: whichever is
   */
  public Result<Written> patch(Call call, TenantPath place, Patch patch, OptionalLong cas) throws Exception {
    call.rights().requireAuthorized(place);
    reader.confirm(call.deadline());
    int tenant = tenants.existing(call, place.tenant());
    while (true) {
      Secret secret = store.secret(tenant, place.path()).orElseThrow(() -> names.noSecret(call, place));
      long base = cas.orElse(secret.current());
      try (SecretValue old = value(tenant, place, base == 0 ? Optional.empty() : secret.live(base))) {
        if (old == null) {
          throw base == secret.current()
              ? Failure.notFound("no version is there to patch")
              : Failure.conflict(secret.current());
        }
        byte[] json = patch.on(old.json());
        boolean isThere = MessageDigest.isEqual(json, old.json());
        try {
          return written(call, place, tenant, write(call, place, tenant, json, OptionalLong.of(base)));
        } catch (RefusedException e) {
          Await.on(store.await(e.sequence()), call.deadline());
          if (isThere && e.refusal() instanceof Refusal.RequestReused
              && call.rights().allow(Operation.SECRET_GET, place.full(), store.state())) {
            // An attempt before, whose answer the client did not get, has done it. Who may not read must not learn that by guesses.
            return new Result<>(new Written(base, null, List.of()), store.state().position());
          }
          if (cas.isPresent() || !(e.refusal() instanceof Refusal.VersionConflict)) {
            throw e;
          }
          // Somebody was faster: the patch goes on top of what he wrote.
        } finally {
          Crypto.wipe(json);
        }
      }
    }
  }

  /** What becomes of versions. */
  public enum Change {
    /** They are hidden. */
    DELETE,
    /** They are back. */
    UNDELETE,
    /** Their values are gone for good. */
    DESTROY
  }

  /**
   * Deletes, brings back or destroys versions; the version that readers get from then on, 0 for none.
   *
   * @param versions their numbers; none, or 0, means the current one; empty: all that the secret has
   * @param cas the version that must be current, 0 for none; empty: any
   */
  public Result<Long> change(Call call, TenantPath place, Change change, Optional<List<Long>> versions,
      OptionalLong cas) throws Exception {
    call.rights().requireAuthorized(place);
    // Entries are named here, and a version that this node has not heard of may be out of its secret when this lands.
    reader.confirm(call.deadline());
    int tenant = tenants.existing(call, place.tenant());
    Secret secret = store.secret(tenant, place.path()).orElseThrow(() -> names.noSecret(call, place));
    List<Long> numbers = versions.orElseGet(() -> all(secret, 0));
    SecretCommand wished = switch (change) {
      case DELETE -> new SecretCommand.DeleteVersions(numbers);
      case UNDELETE -> new SecretCommand.UndeleteVersions(numbers);
      case DESTROY -> new SecretCommand.DestroyVersions(numbers);
    };
    Result<Long> changed = writer.write(call, tenant,
        Mutation.of(place.path(), cas.isPresent() ? new SecretCommand.IfCurrent(cas.getAsLong(), wished) : wished));
    Await.on(store.await(changed.position().sequence()), call.deadline());
    return new Result<>(terms.current(tenant, place.path()).map(Secret.Version::number).orElse(0L), changed.position());
  }

  /**
   * The numbers of all versions above {@code removed}, also those that the secret has dropped, whose values may still be there; not where
   * another deployment's numbers leap.
   */
  public static List<Long> all(Secret secret, long removed) {
    return secret.highest() - removed <= SecretCommand.MAX_VERSIONS_KEPT
        ? LongStream.rangeClosed(removed + 1, secret.highest()).boxed().toList()
        : secret.versions().stream().map(Secret.Version::number).filter(number -> number > removed).toList();
  }

  /** Null also where the version has ended by itself: its readers do not get it, and nobody shall bring it back unseen. */
  private @Nullable SecretValue value(int tenant, TenantPath place, Optional<Secret.Version> version) {
    return version.filter(there -> !terms.hasEnded(tenant, place.path(), there))
        .flatMap(there -> store.value(there).map(json -> new SecretValue(there, json))).orElse(null);
  }

  private Result<Written> written(Call call, TenantPath place, int tenant, Result<Long> written) throws Exception {
    Await.on(store.await(written.position().sequence()), call.deadline());
    Secret secret = store.secret(tenant, place.path())
        .orElseThrow(() -> Failure.of(ErrorCode.API_INTERNAL_ERROR, "the secret is not there any more"));
    long number = written.value();
    boolean isNew = secret.versions().getFirst().number() == number && number == 1;
    // As of just before, since a secret that keeps one version has dropped it.
    SecretValue before = call.rights().allow(Operation.SECRET_GET, place.full(), store.state())
        ? value(tenant, place, store.asOf(written.position().sequence() - 1).version(tenant, place.path(), 0))
        : null;
    return new Result<>(new Written(number, before, isNew ? names.neighbours(call, place) : List.of()),
        written.position());
  }
}
