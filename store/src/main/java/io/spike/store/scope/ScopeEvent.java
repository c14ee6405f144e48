package io.spike.store.scope;

import static io.spike.store.proposal.ProtoFields.require;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.MutableState;
import io.spike.store.entry.Header;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.EncryptionContext;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Events of scopes, the tenant folders that have their own quotas; each is also the command that proposes it. The state
 * machine has no keys and cannot tell which secrets are in a scope. The proposer of a secret change therefore names its
 * scopes, and the secrets that predate a new scope are counted in a second entry.
 */
public sealed interface ScopeEvent extends Event, Command {

  /** The limits that a scope can have. */
  Set<TenantSetting> LIMITS = Set.of(TenantSetting.MAX_SECRETS, TenantSetting.MAX_VERSIONS, TenantSetting.MAX_BYTES,
      TenantSetting.MAX_VALUE_BYTES);

  /** Number of the scope in its tenant, from 1. */
  int scope();

  /** The limits in {@code changes} changed. The first such entry creates the scope. */
  record ScopeLimited(int scope, TenantSettings changes) implements ScopeEvent {

    /** In a mutation, refers to the scope at the mutation's path, which may have no number yet. */
    public static final int AT_PATH = 0;

    @Override
    public EntryKind kind() {
      return EntryKind.SCOPE_LIMITED;
    }

    @Override
    public Command resolve(String path, EncryptionContext context) {
      return scope == AT_PATH ? new ScopeLimited(context.scope(path), changes) : this;
    }

    /** Later commands in the same proposal would not know the scope and would not be counted. */
    @Override
    public boolean passesStrictValidation(boolean isLast) {
      return isLast;
    }

    /**
     * A proposer knows all scopes, since creating one counts as a permission change and invalidates older proposals.
     * Numbers therefore have no gaps.
     */
    @Override
    public Decision decide(LogView log) {
      return Decision.accept(this, log.tenant() != 0 && LIMITS.containsAll(changes.values().keySet())
          && (log.head() != null || scope == 1
              || log.head(Subject.USE, Usage.stream(log.tenant(), scope - 1)) != null));
    }

    @Override
    public byte[] encodeData() {
      return changes.put(ByteBuffer.allocate(4 + changes.encodedSize()).putInt(scope)).array();
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), changes.values().entrySet().stream()
          .flatMap(change -> Stream.of((long) change.getKey().code(), change.getValue())).toList());
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getLimitScopeBuilder().setScope(scope).addAllLimits(changes.toProto());
    }
  }

  /** The scope's usage as of its first entry. */
  record ScopeCounted(int scope, Usage use) implements ScopeEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.SCOPE_COUNTED;
    }

    @Override
    public Decision decide(LogView log) {
      byte[] head = log.head();
      return head != null && ScopeHead.decode(head).countSequence() != 0
          ? Decision.refuse(new Refusal.NothingNew())
          : Decision.accept(this, head != null);
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 8 * 3).putInt(scope).putLong(use.secrets()).putLong(use.versions())
          .putLong(use.bytes()).array();
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), List.of(use.secrets(), use.versions(), use.bytes()));
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getCountScopeBuilder().setScope(scope).setSecrets(use.secrets()).setVersions(use.versions())
          .setBytes(use.bytes());
    }
  }

  @Override
  default Optional<BlindedName> fixedStream() {
    return Optional.of(ScopeHead.stream(scope()));
  }

  @Override
  default long lastSequence(byte[] head) {
    return ScopeHead.decode(head).lastSequence();
  }

  @Override
  default void evolve(Header header, MutableState state) {
    long sequence = header.sequence();
    byte[] head = state.head();
    BlindedName usageStream = Usage.stream(header.tenant(), scope());
    if (head == null) {
      state.putHead(Subject.USE, usageStream, Usage.NONE.encode());
      // Proposals in flight do not name this scope, so they must be authorized and encrypted again.
      state.markPermissionsChanged(header.tenant());
    }
    ScopeHead old = head == null ? new ScopeHead(sequence, 0, 0, TenantSettings.NONE) : ScopeHead.decode(head);
    switch (this) {
      case ScopeLimited e ->
        state.putHead(
            new ScopeHead(old.firstSequence(), sequence, old.countSequence(), old.limits().with(e.changes)).encode());
      case ScopeCounted e -> {
        state.putHead(new ScopeHead(old.firstSequence(), sequence, sequence, old.limits()).encode());
        byte[] since = state.head(Subject.USE, usageStream);
        state.putHead(Subject.USE, usageStream,
            (since == null ? Usage.NONE : Usage.decode(since)).plus(e.use).encode());
      }
    }
  }

  static ScopeEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case SCOPE_LIMITED -> new ScopeLimited(in.getInt(), TenantSettings.read(in));
      case SCOPE_COUNTED -> new ScopeCounted(in.getInt(), new Usage(in.getLong(), in.getLong(), in.getLong(), 0));
      default -> throw new IllegalArgumentException("kind " + kind + " is not a scope event");
    };
  }

  static ScopeEvent read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case LIMIT_SCOPE -> {
        var body = in.getLimitScope();
        require(body.getScope() > 0);
        yield new ScopeLimited(body.getScope(), TenantSettings.of(body.getLimitsList()));
      }
      case COUNT_SCOPE -> {
        var body = in.getCountScope();
        require(body.getScope() > 0 && body.getSecrets() >= 0 && body.getVersions() >= 0 && body.getBytes() >= 0);
        yield new ScopeCounted(body.getScope(), new Usage(body.getSecrets(), body.getVersions(), body.getBytes(), 0));
      }
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not a scope command");
    };
  }
}
