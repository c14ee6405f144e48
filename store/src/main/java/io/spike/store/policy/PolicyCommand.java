package io.spike.store.policy;

import io.spike.store.entry.EntryKind;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proto.ExpectedVersion;
import java.util.List;
import java.util.OptionalLong;

/** What is proposed about a policy. */
public sealed interface PolicyCommand extends Command {

  /** The version in force that whoever proposes it saw, 0 for none; empty: no check. */
  OptionalLong expectedVersion();

  /** Create a policy or replace its text, which is the value of the wish. */
  record WritePolicy(OptionalLong expectedVersion) implements PolicyCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.POLICY_WRITTEN;
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.setWritePolicy(expecting(expectedVersion));
    }
  }

  /** End a policy. */
  record DeletePolicy(OptionalLong expectedVersion) implements PolicyCommand {

    @Override
    public EntryKind kind() {
      return EntryKind.POLICY_DELETED;
    }

    @Override
    public void write(io.spike.store.proto.Command.Builder out) {
      out.setDeletePolicy(expecting(expectedVersion));
    }
  }

  @Override
  default RequestFingerprint asked() {
    return new RequestFingerprint(kind(), List.of(), expectedVersion());
  }

  @Override
  default Decision decide(LogView log) {
    return PolicyDecider.decide(this, log);
  }

  /** Reads what {@link #write} wrote. */
  static PolicyCommand read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case WRITE_POLICY -> new WritePolicy(expected(in.getWritePolicy()));
      case DELETE_POLICY -> new DeletePolicy(expected(in.getDeletePolicy()));
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not about a policy");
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
