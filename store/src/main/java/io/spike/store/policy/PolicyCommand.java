package io.spike.store.policy;

import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proto.ExpectedVersion;
import java.util.List;
import java.util.OptionalLong;

/** Commands that write or delete an access policy. Its name and text travel separately, encrypted. */
public sealed interface PolicyCommand extends Command {

  /** The active version that the proposer saw, 0 for none; empty to skip the check. */
  OptionalLong expectedVersion();

  /** Creates a policy or replaces its text, which is the mutation's value. */
  record WritePolicy(OptionalLong expectedVersion) implements PolicyCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.POLICY_WRITTEN;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.setWritePolicy(expecting(expectedVersion));
    }
  }

  /** Deletes a policy. */
  record DeletePolicy(OptionalLong expectedVersion) implements PolicyCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.POLICY_DELETED;
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.setDeletePolicy(expecting(expectedVersion));
    }
  }

  @Override
  default RequestFingerprint fingerprint() {
    return new RequestFingerprint(kind(), List.of(), expectedVersion());
  }

  @Override
  default Decision decide(LogView log) {
    return PolicyDecider.decide(this, log);
  }

  static PolicyCommand read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case WRITE_POLICY -> new WritePolicy(expected(in.getWritePolicy()));
      case DELETE_POLICY -> new DeletePolicy(expected(in.getDeletePolicy()));
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not a policy command");
    };
  }

  private static ExpectedVersion expecting(OptionalLong version) {
    ExpectedVersion.Builder out = ExpectedVersion.newBuilder();
    version.ifPresent(out::setVersion);
    return out.build();
  }

  private static OptionalLong expected(ExpectedVersion in) {
    return in.hasVersion() ? OptionalLong.of(in.getVersion()) : OptionalLong.empty();
  }
}
