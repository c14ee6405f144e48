package io.spike.store;

import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.log.LogStore;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Caller;
import io.spike.store.proposal.Mutation;
import io.spike.store.proposal.ProposalEncrypter;
import io.spike.store.proposal.RecordedRequest;
import io.spike.store.proposal.Revision;
import io.spike.store.tenant.TenantMutation;
import java.util.List;
import java.util.Optional;

/**
 * Encrypts callers' requests into Raft proposals, and finds what an earlier request wrote, to recognize a retry.
 * Thread-safe; throws {@link SealedException} if this node does not have the tenant's keys.
 */
public final class RequestProposals {

  private final LogStore log;
  private final SealManager sealManager;

  RequestProposals(LogStore log, SealManager sealManager) {
    this.log = log;
    this.sealManager = sealManager;
  }

  /**
   * Encrypts one caller's mutations in one tenant into a proposal.
   *
   * @param tenant tenant number; 0 for a {@link TenantMutation}
   * @param requestId as the client sent it
   * @param validUntil nanoseconds since 1970
   * @param authorizedState the log state that the mutations were authorized against
   */
  public byte[] encrypt(int tenant, Caller caller, String requestId, long validUntil, LogState authorizedState,
      List<Mutation> mutations) {
    return encrypt(tenant, caller, requestId, validUntil, authorizedState, authorizedState.largestTenant() + 1,
        mutations);
  }

  /**
   * Like the other {@code encrypt}, for mutations that create a tenant.
   *
   * @param nextTenant the new tenant's number; the log accepts it only if it leaves no gap
   */
  public byte[] encrypt(int tenant, Caller caller, String requestId, long validUntil, LogState authorizedState,
      int nextTenant, List<Mutation> mutations) {
    UnsealedState unsealedState = sealManager.requireUnsealed();
    TenantKeys keys = SealManager.requireKeys(unsealedState, tenant);
    ProposalEncrypter.ValidityBounds bounds = new ProposalEncrypter.ValidityBounds(validUntil,
        authorizedState.authorizationSequence(tenant),
        authorizedState.authorizationSequence(0));
    return ProposalEncrypter.encrypt(unsealedState.keys().root(), unsealedState.keys(), keys,
        new LiveEncryptionContext(log, keys, unsealedState.scopes(), authorizedState, nextTenant), caller, requestId,
        bounds,
        mutations);
  }

  /** A caller's earlier request with this ID; empty if it wrote nothing, or the log no longer remembers it. */
  public Optional<RecordedRequest> find(int tenant, String caller, String requestId) {
    TenantKeys keys = SealManager.requireKeys(sealManager.requireUnsealed(), tenant);
    BlindedName id = keys.blindRequestId(requestId);
    return log.outcomeOf(tenant, keys.blindActor(caller), id)
        .filter(outcome -> log.entry(outcome.sequence()).isPresent()).flatMap(outcome -> log
            .payload(outcome.sequence(), PayloadType.REQUEST)
            .map(stored -> new RecordedRequest(outcome, keys, id, fingerprint(outcome.sequence(), stored))));
  }

  private byte[] fingerprint(long sequence, byte[] stored) {
    try {
      return Payload.readUnencrypted(PayloadType.REQUEST,
          log.requireEntry(sequence).header().payload(PayloadType.REQUEST).orElseThrow().commitment(), stored);
    } catch (DecryptionException e) {
      throw new IllegalStateException("cannot read the fingerprint in entry " + sequence + ": " + e.getMessage(), e);
    }
  }

  /** The secret or metadata record with this path or name, as the entry at {@code sequence} left it. */
  public Revision revision(int tenant, Subject subject, String name, long sequence) {
    return new Revision(tenant, subject,
        SealManager.requireKeys(sealManager.requireUnsealed(), tenant).blindPath(subject, name), sequence);
  }
}
