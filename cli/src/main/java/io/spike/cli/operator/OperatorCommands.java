package io.spike.cli.operator;

import io.spike.cli.backup.BackupDelete;
import io.spike.cli.backup.BackupInspect;
import io.spike.cli.backup.BackupList;
import io.spike.cli.backup.BackupRestore;
import io.spike.cli.backup.BackupSave;
import io.spike.cli.backup.HoldersShard;
import io.spike.cli.backup.RaftExport;
import io.spike.cli.command.CommandTable;
import io.spike.cli.importing.OperatorImport;
import io.spike.cli.keys.OperatorImportCipherKey;

/** The {@code spike operator} commands. */
public final class OperatorCommands {

  private OperatorCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .withEveryday("backup", "members", "upgrade", "holders")
        .add("import", () -> new OperatorImport())
        .add("import-cipher-key", () -> new OperatorImportCipherKey())
        .group("rotate", () -> rotate())
        .group("shards", () -> shards())
        .group("holders", () -> holders())
        .group("backup", () -> backup())
        .group("move", () -> move())
        .group("raft", () -> raft())
        .add("seal", () -> new OperatorSeal())
        .add("unseal", () -> new OperatorUnseal())
        .group("members", () -> members())
        .add("transfer", () -> OperatorMembers.transfer())
        .group("upgrade", () -> upgrade());
  }

  private static CommandTable upgrade() {
    return new CommandTable()
        .add("status", () -> new OperatorUpgradeStatus())
        .add("check", () -> new OperatorUpgradeCheck())
        .add("finalize", () -> new OperatorUpgradeFinalize());
  }

  private static CommandTable rotate() {
    return new CommandTable()
        .add("root", () -> new OperatorRotateRoot())
        .add("tenant", () -> OperatorRotateTenant.tenant())
        .add("cipher", () -> OperatorRotateTenant.cipher())
        .add("all", () -> new OperatorRotateAll());
  }

  private static CommandTable shards() {
    return new CommandTable()
        .add("export", () -> new OperatorShardsExport())
        .add("submit", () -> new OperatorShardsSubmit());
  }

  private static CommandTable holders() {
    return new CommandTable()
        .add("list", () -> new HoldersList())
        .add("add", () -> new HoldersAdd())
        .add("challenge", () -> new HoldersChallenge())
        .add("confirm", () -> new HoldersConfirm())
        .add("threshold", () -> new HoldersThreshold())
        .add("remove", () -> new HoldersRemove())
        .add("approve", () -> new HoldersApprove())
        .add("shard", () -> new HoldersShard());
  }

  private static CommandTable backup() {
    return new CommandTable()
        .add("save", () -> new BackupSave())
        .add("inspect", () -> new BackupInspect())
        .add("list", () -> new BackupList())
        .add("restore", () -> new BackupRestore())
        .add("delete", () -> new BackupDelete());
  }

  private static CommandTable move() {
    return new CommandTable()
        .add("start", () -> new OperatorMoveStart())
        .add("cancel", () -> new OperatorMoveCancel());
  }

  private static CommandTable raft() {
    return new CommandTable()
        .add("export", () -> new RaftExport());
  }

  private static CommandTable members() {
    return new CommandTable()
        .add("list", () -> OperatorMembers.list())
        .add("add", () -> OperatorMembers.add())
        .add("remove", () -> OperatorMembers.remove());
  }
}
