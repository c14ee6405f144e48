package io.spike.cli.backup;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Parser;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The intact files of the newest share set at a backup target.
 *
 * @param messages the encrypted shards, by holder
 */
public record HolderFiles(int threshold, SortedMap<String, String> messages) {

  /** @param restoreFlags flags of {@code backup restore}, which select the target and the history */
  public static Optional<HolderFiles> fetch(List<String> restoreFlags, Console console) throws CommandException {
    return new ShardDownload(Parser.parse(new BackupRestore().command(), restoreFlags.toArray(String[]::new)), console)
        .fetchAll();
  }
}
