package io.spike.cli.init.directory;

import io.spike.api.RestoreRequest;
import io.spike.cli.command.Console;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.io.RecoveryFiles;
import io.spike.cli.io.ShardReader;
import io.spike.cli.line.CommandException;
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
      if (!isReadableDirectory(entry) || !PrivateFiles.list(entry).isEmpty())
        epochs.add(entry);
    }
    return epochs;
  }

  /** Checks only the format. A restore with {@code --dry-run} shows whether shards give the root key. */
  public List<String> findProblems() throws IOException {
    List<String> problems = new ArrayList<>();
    for (Path epoch : listEpochs()) {
      if (isReadableDirectory(epoch))
        PrivateFiles.list(epoch).stream().filter(file -> RecoveryFiles.isShardFile(file) && !containsShard(file))
            .map(this::describeUnusable).forEach(problems::add);
      else if (Files.isDirectory(epoch))
        problems.add("the shards in " + epoch + " were not checked, because you may not read that directory");
    }
    return problems;
  }

  private static boolean isReadableDirectory(Path path) {
    return Files.isDirectory(path) && Files.isReadable(path);
  }

  private String describeUnusable(Path file) {
    return file + " is unusable for a restore, because it is empty, damaged, encrypted or unreadable. Replace it with "
        + "an intact copy, or move it away. Only the shards of the current root epoch can be exported again, with '"
        + setup.command("certificate NAME --role recover")
        + "' and 'spike operator shards export' into a new directory.";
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
