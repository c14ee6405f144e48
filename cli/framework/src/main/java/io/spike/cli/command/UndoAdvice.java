package io.spike.cli.command;

import io.spike.api.ListNamesRequest;
import io.spike.api.Position;
import io.spike.api.text.ShellWord;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the command that undoes a command's changes to secrets. Never fails that command. */
public final class UndoAdvice {

  private static final int MAX_FOLDERS = 5;

  private final SpikeClient client;
  private final ParsedArguments parsed;
  private final Console console;
  private final @Nullable Position before;
  private @Nullable String actorFlag;

  /** Create it after the command's reads, and before its first write. */
  public UndoAdvice(SpikeClient client, ParsedArguments parsed, Console console) {
    this.client = client;
    this.parsed = parsed;
    this.console = console;
    this.before = client.position();
  }

  /** Makes the client learn the current position, for a command that has not read yet, or writes through another client. */
  public static SpikeClient catchUp(SpikeClient client) {
    try {
      client.names(new ListNamesRequest("spike/system/", false, "", false, "", 1));
    } catch (SpikeException _) {
      // The command's own requests report the cause.
    }
    return client;
  }

  /** @param paths the secrets or folders that may have changed; an empty one stands for all secrets */
  public void print(Collection<String> paths) {
    Position after = client.position();
    if (before != null && after != null && !before.equals(after) && !paths.isEmpty())
      print(parsed, console, rollback(paths, before) + " --until " + after + actorFlag());
  }

  /** Ends {@link #printIfInterrupted}. */
  @FunctionalInterface
  public interface Guard extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Someone who notices a mistake interrupts the command, and the advice of a second run would not cover the first.
   *
   * @param paths the secrets that are about to change
   */
  public Guard printIfInterrupted(Collection<String> paths) {
    if (before == null || paths.size() < 2)
      return () -> {};
    // Without --until, because a batch that was sent may still be applied.
    String advice = format(parsed, rollback(paths, before) + actorFlag());
    // Does not flush standard output, whose reader may be blocked.
    Thread hook = Thread.ofPlatform().unstarted(() -> {
      console.err()
          .println("spike: interrupted; some of the changes may have been made. Run the command again to continue.");
      console.err().println("spike: " + advice);
    });
    Runtime.getRuntime().addShutdownHook(hook);
    return () -> {
      try {
        Runtime.getRuntime().removeShutdownHook(hook);
      } catch (IllegalStateException _) {
        // The process is already ending.
      }
    };
  }

  /** Call it right after the write of one version. */
  public static void printForLastWrite(SpikeClient client, String path, ParsedArguments parsed, Console console) {
    Position written = client.position();
    if (written != null)
      print(parsed, console,
          rollback(List.of(path), new Position(written.epoch(), written.sequence() - 1)) + " --until " + written);
  }

  /** The command must reach the same cluster. */
  public static void print(ParsedArguments parsed, Console console, String command) {
    console.notice(format(parsed, command));
  }

  private static String format(ParsedArguments parsed, String command) {
    return "to undo the changes to secrets, run: spike secret " + command
        + Stream.of(GlobalOptions.CONTEXT, GlobalOptions.ADDR)
            .flatMap(flag -> parsed.values(flag).stream().map(value -> " " + flag + " " + ShellWord.of(value)))
            .collect(Collectors.joining());
  }

  private static String rollback(Collection<String> paths, Position from) {
    Collection<String> folders = paths.stream().map(UndoAdvice::folderOf)
        .collect(Collectors.toMap(folder -> folder.replaceFirst("(?s)^((tenants/)?[^/]*).*", "$1"), folder -> folder,
            UndoAdvice::commonFolder, TreeMap::new))
        .values();
    boolean needsAll = folders.size() > MAX_FOLDERS
        || folders.stream().anyMatch(folder -> folder.isEmpty() || folder.startsWith("-"));
    return "rollback -r " + (needsAll ? "--all" : folders.stream().map(ShellWord::of).collect(Collectors.joining(" ")))
        + " --as-of " + from;
  }

  /** The prefix of the deepest folder that has all the paths; empty for the root. */
  public static String commonFolder(Collection<String> paths) {
    return paths.stream().map(UndoAdvice::folderOf).reduce(UndoAdvice::commonFolder).orElse("");
  }

  private static String folderOf(String path) {
    return path.substring(0, path.lastIndexOf('/') + 1);
  }

  private static String commonFolder(String first, String second) {
    return second.startsWith(first) ? first : commonFolder(folderOf(first.substring(0, first.length() - 1)), second);
  }

  /** Others may have written to the same folders while the command ran. */
  private String actorFlag() {
    try {
      if (actorFlag == null)
        actorFlag = " --actor " + ShellWord.of(client.whoAmI().spiffeId());
      return actorFlag;
    } catch (SpikeException _) {
      // The preview still shows who made each change.
      return "";
    }
  }
}
