package io.spike.nexus.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.AuditDetails;
import io.spike.nexus.call.Call;
import io.spike.store.EventStore;
import io.spike.store.tenant.TenantPath;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Reads values for a plan, by the rules of ordinary reads, and has them recorded as those. Not thread-safe. */
public final class RecordedReads {

  private final EventStore store;
  private final MetadataReader metadata;
  private final Call call;
  private final Map<Version, String> texts = new LinkedHashMap<>();

  private record Version(String path, long number) {}

  public RecordedReads(EventStore store, MetadataReader metadata, Call call) {
    this.store = store;
    this.metadata = metadata;
    this.call = call;
  }

  /** The JSON text of a version, 0 for the current one. Empty if it is gone, or the caller may not read it. */
  public Optional<String> read(String path, long version) {
    TenantPath at = TenantPath.parse(path);
    return store.tenants().number(at.tenant())
        .filter(_ -> call.permissions().allows(Operation.SECRET_GET, path, store.state()))
        .map(tenant -> metadata.latest().secret(tenant, at.path()))
        .filter(secret -> secret.allowsReadsBy(call.principal()))
        .flatMap(secret -> secret.version(VersionSelection.CURRENT, version)).filter(SecretState.Version::isReadable)
        .map(found -> texts.computeIfAbsent(new Version(path, found.number()), _ -> {
          try (SecretValue value = SecretValue.read(store, found.stored()).orElse(null)) {
            return value == null ? null : new String(value.json(), UTF_8);
          }
        }));
  }

  /**
   * Authorizes the reads again, and adds their access records to the request that returns the plan.
   *
   * @param responding a later request of the same caller, if the plan was made in the background
   */
  public void recordIn(Call responding) throws DeniedException, TenantClosedException {
    for (Version each : texts.keySet()) {
      Permissions read = responding.permissions().forAccess(Operation.SECRET_GET, each.path());
      responding.audit().addNested(new AuditDetails.NestedAccess(read, read.authorize(store.state()).policy(),
          each.path(), null, each.number(), "", 0));
    }
  }
}
