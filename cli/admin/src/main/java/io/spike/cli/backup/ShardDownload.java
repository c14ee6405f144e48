package io.spike.cli.backup;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.nexus.backup.BackupTarget;
import io.spike.nexus.backup.HolderShardFile;
import io.spike.nexus.backup.OpenPgpMessages;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds a holder's file at a backup target. The same flags select the same share set for every holder. */
record ShardDownload(ParsedArguments parsed, Console console) {

  private BackupTarget openTarget() throws CommandException {
    return TargetHistories
        .open(parsed.value(TargetFlags.FROM, console.variable(TargetFlags.TARGET_VARIABLE)), parsed, console);
  }

  private List<HolderShardFile> newestSet(List<HolderShardFile> files) {
    List<HolderShardFile> set = HolderShardFile.newestUsableSet(files);
    int newestEpoch = files.stream().mapToInt(HolderShardFile::rootEpoch).max().orElse(0);
    if (!set.isEmpty() && newestEpoch > set.getFirst().rootEpoch())
      console.notice("warning: the target has too few shards of root epoch " + newestEpoch
          + ", so this one is older, and may not unseal the newest backup");
    return set;
  }

  Optional<HolderFiles> fetchAll() throws CommandException {
    BackupTarget target = openTarget();
    try {
      List<HolderShardFile> set = newestSet(ofOneHistory(matchingFlags(HolderShardFile.list(target))));
      SortedMap<String, String> messages = new TreeMap<>();
      for (HolderShardFile file : set) {
        byte[] message = file.read(target);
        if (OpenPgpMessages.isIntact(message))
          messages.put(file.holder(), new String(message, US_ASCII));
        else
          console.notice("warning: " + file.name() + " is damaged." + TargetHistories.adviseOnVersions(target));
      }
      return set.stream().findFirst().map(first -> new HolderFiles(first.threshold(), messages));
    } catch (IOException | InterruptedException e) {
      throw TargetHistories.failure(e);
    }
  }

  String fetch(String holder) throws CommandException {
    BackupTarget target = openTarget();
    try {
      List<HolderShardFile> files = ofOneHistory(matchingFlags(HolderShardFile.list(target)));
      List<HolderShardFile> set = newestSet(files);
      if (set.isEmpty())
        throw new CommandException(ExitCode.NOT_FOUND, "the target has too few such shards; check the flags, and that a"
            + " copy of the target includes shards/." + TargetHistories.adviseOnVersions(target));
      HolderShardFile file = set.stream().filter(each -> each.holder().equals(holder)).findFirst()
          .orElseThrow(() -> notAmong(set, files, holder));
      byte[] message = file.read(target);
      if (!OpenPgpMessages.isIntact(message))
        throw new CommandException(ExitCode.VERIFICATION_FAILED,
            file.name() + " is damaged; use another holder's shard." + TargetHistories.adviseOnVersions(target));
      console.notice(describe(set));
      return new String(message, US_ASCII);
    } catch (IOException | InterruptedException e) {
      throw TargetHistories.failure(e);
    }
  }

  private List<HolderShardFile> matchingFlags(List<HolderShardFile> all) throws CommandException {
    List<HolderShardFile> files = new ArrayList<>(all);
    files.removeIf(file -> !file.history().equals(parsed.value(TargetFlags.HISTORY, file.history())));
    if (parsed.has(HoldersShard.ROOT_EPOCH)) {
      int rootEpoch = parsed.number(HoldersShard.ROOT_EPOCH);
      files.removeIf(file -> file.rootEpoch() != rootEpoch);
    }
    if (parsed.has(HoldersShard.SET)) {
      int setNumber = parsed.number(HoldersShard.SET);
      files.removeIf(file -> file.setNumber() != setNumber);
    }
    return files;
  }

  private static List<HolderShardFile> ofOneHistory(List<HolderShardFile> files) throws CommandException {
    Map<String, Long> newestEpochs = files.stream()
        .collect(Collectors.toMap(HolderShardFile::cluster, HolderShardFile::clusterEpoch, Math::max));
    List<HolderShardFile> newest = files.stream()
        .filter(file -> file.clusterEpoch() == newestEpochs.getOrDefault(file.cluster(), 0L)).toList();
    List<String> histories = newest.stream().map(HolderShardFile::history).distinct().sorted().toList();
    if (histories.size() > 1)
      throw CommandException.usage("the target has shards of several histories (" + String.join(", ", histories)
          + "); select one with " + TargetFlags.HISTORY + ", as 'spike operator backup list' shows them.");
    return newest;
  }

  private static CommandException notAmong(List<HolderShardFile> set, List<HolderShardFile> files, String holder) {
    return new CommandException(ExitCode.NOT_FOUND, "there is no shard for '" + holder + "' in " + describe(set) + "."
        + files.stream().filter(file -> file.holder().equals(holder))
            .max(Comparator.comparingInt(HolderShardFile::rootEpoch).thenComparingInt(HolderShardFile::setNumber))
            .map(file -> " For this holder's last one, all holders must add " + HoldersShard.ROOT_EPOCH + " "
                + file.rootEpoch() + " " + HoldersShard.SET + " " + file.setNumber() + ".")
            .orElse(""));
  }

  private static String describe(List<HolderShardFile> set) {
    HolderShardFile first = set.getFirst();
    return "history " + first.history() + ", root epoch " + first.rootEpoch() + ", set " + first.setNumber()
        + ": unsealing takes " + first.threshold() + " of "
        + set.stream().map(HolderShardFile::holder).sorted().collect(Collectors.joining(", "));
  }
}
