package io.spike.nexus.secret;

import io.spike.api.ErrorCode;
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
import io.spike.store.log.LogPosition;
import io.spike.store.move.MovedSecret;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.Secret;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * Takes versions of secrets over from another deployment, one at a time: each is there afterwards, with its number, values
 * and time, or the caller learns why not. So it can be repeated and broken off anywhere. Thread-safe.
 */
public final class SecretImport {

  private final EventStore store;
  private final Tenants tenants;
  private final Reader reader;
  private final Writer writer;
  private final MetadataReader metadata;
  private final int maxVersions;

  /**
   * Writes through {@code writer}.
   *
   * @param maxVersions how many versions a new secret keeps that does not bring a number of its own
   */
  public SecretImport(EventStore store, Tenants tenants, Reader reader, Writer writer, MetadataReader metadata,
      int maxVersions) {
    this.store = store;
    this.tenants = tenants;
    this.reader = reader;
    this.writer = writer;
    this.metadata = metadata;
    this.maxVersions = maxVersions;
  }

  /** Whether {@link #take} would write anything; throws what that would. */
  public Result<Boolean> rehearse(Call call, ImportedVersion version) throws Exception {
    call.rights().requireAuthorized(version.place());
    reader.confirm(call.deadline());
    LogPosition now = store.state().position();
    Optional<Integer> tenant = tenants.possible(version.place().tenant());
    return new Result<>(tenant.isEmpty() || !isThere(tenant.get(), version), now);
  }

  /** Has the version be there; whether it was not before. */
  public Result<Boolean> take(Call call, ImportedVersion version) throws Exception {
    call.rights().requireAuthorized(version.place());
    reader.confirm(call.deadline());
    return take(call, call.requestId(), tenants.existingOrNew(call, version.place().tenant()), version);
  }

  /**
   * The same as one of several steps of {@code call}, which has judged and {@linkplain Reader#confirm confirmed}.
   *
   * @param requestId of this step alone
   * @param tenant number of the one that the version belongs to
   */
  public Result<Boolean> take(Call call, String requestId, int tenant, ImportedVersion version) throws Exception {
    LogPosition before = store.state().position();
    if (isThere(tenant, version)) {
      return new Result<>(false, before);
    }
    // cas_required does not apply: an import names its version, and never goes on top of one that was written here.
    int kept = metadata.latest().settings(tenant, version.place().path()).maxVersions(maxVersions);
    try {
      return new Result<>(true, writer.write(call, requestId, tenant, version.mutations(kept)).position());
    } catch (RefusedException e) {
      if (!(e.refusal() instanceof Refusal.VersionConflict)) {
        throw e;
      }
      // Somebody was faster; what there is now says what to answer.
      Await.on(store.await(e.sequence()), call.deadline());
      LogPosition now = store.state().position();
      if (isThere(tenant, version)) {
        return new Result<>(false, now);
      }
      throw e;
    }
  }

  /** Whether the version is there; throws what the caller is told where it can never be. */
  public boolean isThere(int tenant, ImportedVersion wanted) throws Failure {
    Optional<Secret> known = store.secret(tenant, wanted.place().path());
    if (known.isEmpty()) {
      return false;
    }
    Secret secret = known.get();
    Optional<Secret.Version> there = secret.version(wanted.number());
    if (there.isPresent()) {
      requireSame(there.get(), wanted);
      return true;
    }
    if (wanted.number() < secret.highest()) {
      throw conflict("version " + wanted.number() + " is not here, and the newest is " + secret.highest()
          + ": numbers only rise");
    }
    if (!store.isImported(secret.versions().getLast())) {
      throw conflict("version " + secret.highest() + " was written here, and nothing is imported on top of that");
    }
    return false;
  }

  /** What was deleted here stays deleted, and what was destroyed has no value to compare. */
  private void requireSame(Secret.Version there, ImportedVersion wanted) throws Failure {
    Optional<byte[]> value = wanted.state() == MovedSecret.State.GONE ? Optional.empty() : store.value(there);
    if (value.isEmpty()) {
      return;
    }
    try {
      if (!MessageDigest.isEqual(value.get(), wanted.json())) {
        throw conflict("version " + there.number() + " is here with other values");
      }
    } finally {
      Crypto.wipe(value.get());
    }
  }

  private static Failure conflict(String sentence) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, sentence);
  }
}
