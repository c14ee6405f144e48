package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RefusedException;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.SecretValueAccess;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import io.spike.store.move.MovedSecret;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Imports secret versions from another deployment, one at a time. Each keeps its number, values and time, or the caller
 * is told why it cannot. An import can therefore be interrupted and repeated. Thread-safe.
 */
public final class SecretImport {

  private final EventStore store;
  private final Tenants tenants;
  private final LogReader reader;
  private final LogWriter writer;
  private final MetadataReader metadata;
  private final int maxVersions;

  /** @param maxVersions how many versions a new secret keeps unless the import specifies it */
  public SecretImport(EventStore store, Tenants tenants, LogReader reader, LogWriter writer, MetadataReader metadata,
      int maxVersions) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.metadata = metadata;
    this.maxVersions = maxVersions;
  }

  /** A dry run of {@link #importVersion}: returns whether it would write anything, and throws the same exceptions. */
  public Result<Boolean> dryRun(Call call, ImportedVersion version) throws Exception {
    call.permissions().requireAuthorized(version.tenantPath());
    reader.catchUp(call.deadline());
    LogPosition now = store.state().position();
    Optional<Integer> tenant = store.tenants().number(version.tenantPath().tenant());
    return new Result<>(tenant.isEmpty() || !isImported(tenant.get(), version), now);
  }

  /** Imports the version and returns whether it was new. */
  public Result<Boolean> importVersion(Call call, ImportedVersion version) throws Exception {
    call.permissions().requireAuthorized(version.tenantPath());
    reader.catchUp(call.deadline());
    int tenant = tenants.getOrCreateForImport(call, version.tenantPath().tenant());
    LogPosition before = store.state().position();
    if (isImported(tenant, version)) {
      return new Result<>(false, before);
    }
    // cas_required does not apply: an import names its version, and never goes on top of one that was written here.
    int effectiveMaxVersions = metadata.latest().secretWithoutVersions(tenant, version.tenantPath().path())
        .maxVersions(maxVersions);
    try {
      return new Result<>(true,
          writer.write(call, call.requestId(), tenant, version.mutations(effectiveMaxVersions, false)).position());
    } catch (RefusedException e) {
      if (!(e.refusal() instanceof Refusal.VersionConflict)) {
        throw e;
      }
      // A concurrent write won; respond from the current state.
      Await.on(store.log().await(e.sequence()), call.deadline());
      LogPosition now = store.state().position();
      if (isImported(tenant, version)) {
        return new Result<>(false, now);
      }
      throw e;
    }
  }

  /** Whether the version already exists; throws if it can never be imported. */
  private boolean isImported(int tenant, ImportedVersion imported) throws Failure {
    Optional<Secret> known = store.secrets().find(tenant, imported.tenantPath().path());
    if (known.isEmpty()) {
      return false;
    }
    Secret secret = known.get();
    Optional<Secret.Version> existing = secret.version(imported.number());
    if (existing.isPresent()) {
      if (imported.state() != MovedSecret.State.GONE && hasOtherValue(store, existing.get(), imported.json())) {
        throw conflict("version " + imported.number() + " already exists with different values");
      }
      return true;
    }
    if (imported.number() < secret.highest()) {
      throw conflict(
          "cannot import version " + imported.number() + ": the latest version is already " + secret.highest()
              + ", and version numbers can only increase");
    }
    if (!store.secrets().isImported(secret.versions().getLast())) {
      throw conflict(
          "version " + secret.highest() + " was written in this cluster, so later versions cannot be imported");
    }
    return false;
  }

  /** False for a destroyed version, which has no value to compare. */
  public static boolean hasOtherValue(EventStore store, Secret.Version existing, byte[] json) {
    Optional<byte[]> value = SecretValueAccess.of(store).value(existing);
    try {
      return value.filter(stored -> !MessageDigest.isEqual(stored, json)).isPresent();
    } finally {
      value.ifPresent(Crypto::wipe);
    }
  }

  private static Failure conflict(String message) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, message);
  }
}
