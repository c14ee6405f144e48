package io.spike.nexus.secret;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.log.Reader;
import io.spike.store.EventStore;
import io.spike.store.projection.OpenedDescriptor;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tells all about a secret and its versions, whether readers get any of them or not. Thread-safe. */
public final class SecretVersions {

  private final EventStore store;
  private final Reader reader;
  private final SecretNames names;
  private final MetadataReader terms;
  private final Function<String, Optional<Instant>> lastRead;

  /**
   * Of this store.
   *
   * @param lastRead when the values at a path were read the last time, as far as this node knows
   */
  public SecretVersions(EventStore store, Reader reader, SecretNames names,
      Function<String, Optional<Instant>> lastRead) {
    this.store = store;
    this.reader = reader;
    this.names = names;
    this.terms = new MetadataReader(store);
    this.lastRead = lastRead;
  }

  /**
   * A secret; the caller closes it.
   *
   * @param secret its state
   * @param read when its values were read the last time; null for never, and where this node does not know yet
   * @param versions newest first
   */
  public record Described(Secret secret, @Nullable Instant read, List<Version> versions) implements AutoCloseable {

    @Override
    public void close() {
      versions.forEach(Version::close);
    }
  }

  /**
   * One version.
   *
   * @param state of it
   * @param writtenBy SPIFFE ID; empty where the log does not have it any more
   * @param restorable whether it can be brought back
   * @param value null where it is gone or has ended by itself, or the caller may not read the secret
   */
  public record Version(Secret.Version state, String writtenBy, boolean restorable, @Nullable SecretValue value)
      implements
        AutoCloseable {

    @Override
    public void close() {
      if (value != null) {
        value.close();
      }
    }
  }

  /**
   * Describes the secret at {@code place}, which was validated.
   *
   * @param most how many versions at most
   */
  public Result<Described> describe(Call call, TenantPath place, int most) throws Exception {
    call.rights().requireAuthorized(place);
    return reader.read(call, view -> {
      int tenant = view.tenant(place.tenant()).orElseThrow(() -> names.noSecret(call, place));
      Secret secret = terms.secret(view, tenant, place.path()).orElseThrow(() -> names.noSecret(call, place));
      return new Described(secret, lastRead.apply(place.full()).orElse(null),
          versions(call, place, view, tenant, secret, most));
    });
  }

  private List<Version> versions(Call call, TenantPath place, ReadView view, int tenant, Secret secret,
      int most) {
    boolean readable = call.rights().allow(Operation.SECRET_GET, place.full(), view.state());
    List<Version> versions = new ArrayList<>();
    for (Secret.Version each : secret.versions().reversed().subList(0, Math.min(most, secret.versions().size()))) {
      Optional<SecretValue> value = terms.hasEnded(tenant, place.path(), each)
          ? Optional.empty()
          : store.value(each).map(json -> new SecretValue(each, json));
      String writtenBy = store.descriptor(each.sequence()).map(OpenedDescriptor::actor).orElse("");
      boolean restorable = each.hidden() && value.isPresent();
      if (!readable) {
        value.ifPresent(SecretValue::close);
      }
      versions.add(new Version(each, writtenBy, restorable, readable ? value.orElse(null) : null));
    }
    return versions;
  }
}
