package io.spike.nexus.cluster;

import io.spike.api.BackupTargetState;
import io.spike.api.BackupTargetStatus;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;

/**
 * What a node sees at its backup target, for its {@link NodeStatus}.
 *
 * @param newestVerified the file name of its history's newest verified backup; empty if it knows none
 * @param beforeInitialization empty once the node is initialized
 */
public record BackupReport(String newestVerified, Optional<BackupTargetStatus> beforeInitialization) {

  static final BackupReport NONE = new BackupReport("", Optional.empty());

  void write(DataOutputStream out) throws IOException {
    out.writeUTF(newestVerified);
    out.writeBoolean(beforeInitialization.isPresent());
    if (beforeInitialization.isPresent()) {
      out.writeUTF(beforeInitialization.get().state().wire());
      out.writeUTF(NodeProblem.truncate(Objects.requireNonNullElse(beforeInitialization.get().detail(), "")));
    }
  }

  static BackupReport read(DataInputStream in) throws IOException {
    String newest = in.readUTF();
    if (!in.readBoolean()) {
      return new BackupReport(newest, Optional.empty());
    }
    BackupTargetState state = BackupTargetState.fromWire(in.readUTF());
    String detail = in.readUTF();
    return new BackupReport(newest, Optional.of(new BackupTargetStatus(state, detail.isEmpty() ? null : detail)));
  }
}
