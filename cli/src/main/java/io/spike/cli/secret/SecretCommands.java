package io.spike.cli.secret;

import io.spike.cli.command.CommandTable;

/** The {@code spike secret} commands. */
public final class SecretCommands {

  private SecretCommands() {}

  public static CommandTable table() {
    return new CommandTable()
        .withEveryday("put", "patch", "get", "list", "search", "diff", "copy", "move", "delete", "undelete", "rollback",
            "rotate")
        .add("put", () -> SecretWrite.put())
        .add("patch", () -> SecretWrite.patch())
        .add("get", () -> new SecretGet())
        .add("list", () -> new SecretList())
        .add("search", () -> new SecretWordSearch())
        .add("diff", () -> new SecretDiff())
        .add("rollback", () -> new SecretRollback())
        .add("copy", () -> SecretCopy.copy())
        .add("move", () -> SecretCopy.move())
        .add("delete", () -> SecretVersions.delete())
        .add("undelete", () -> SecretVersions.undelete())
        .add("destroy", () -> SecretVersions.destroy())
        .add("rotate", () -> new SecretRotate())
        .group("rotation", () -> rotation())
        .group("metadata", () -> metadata());
  }

  private static CommandTable rotation() {
    return new CommandTable()
        .add("set", () -> new RotationSet())
        .add("get", () -> new RotationGet())
        .add("list", () -> new RotationList())
        .add("test", () -> new RotationRetest())
        .add("resume", () -> new RotationResume())
        .add("delete", () -> new RotationDelete());
  }

  private static CommandTable metadata() {
    return new CommandTable()
        .add("get", () -> new SecretMetadataGet())
        .add("put", () -> new SecretMetadataPut());
  }
}
