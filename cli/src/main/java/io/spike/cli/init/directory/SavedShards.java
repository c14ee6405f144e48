package io.spike.cli.init.directory;

import io.spike.api.RestoreRequest;
import io.spike.cli.command.Console;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.CommandException;
import io.spike.cli.operator.RecoveryFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The recovery shards that are still in the setup directory. Missing ones are no problem, because they belong elsewhere. */
public record SavedShards(SetupDirectory setup, Console console) {

  /** Omits the directories whose files were all moved away. */
  public List<Path> listEpochs() throws IOException {
    List<Path> epochs = new ArrayList<>();
    for (Path entry : PrivateFiles.list(setup.shards())) {
      if (!Files.isDirectory(entry) || !PrivateFiles.list(entry).isEmpty())
        epochs.add(entry);
    }
    return epochs;
  }

  /** Checks only the format. A restore with {@code --dry-run} shows whether shards give the root key. */
  public List<Path> findUnusable() throws IOException {
    List<Path> unusable = new ArrayList<>();
    for (Path epoch : listEpochs()) {
      if (Files.isDirectory(epoch))
        PrivateFiles.list(epoch).stream().filter(file -> RecoveryFiles.isShardFile(file) && !containsShard(file))
            .forEach(unusable::add);
    }
    return unusable;
  }

  private boolean containsShard(Path file) {
    try {
      List<RestoreRequest> shards = ShardReader.readAll(console, file.toAbsolutePath().toString());
      shards.forEach(RestoreRequest::close);
      return !shards.isEmpty();
    } catch (CommandException _) {
      return false;
    }
  }
}
