package io.spike.cli.keys;

import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.command.CallErrors;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeException;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShardText;
import io.spike.keeper.ShareSet;
import io.spike.store.crypto.SecretBytes;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@code spike tenant hold-key} command: protects a tenant with a new key that the cluster's operators do not have,
 * and prints that key's Shamir shards for the tenant's own key holders.
 */
public final class TenantHoldKey extends ClusterVerb {

  private static final String SHARDS = "--shards";
  private static final String THRESHOLD = "--threshold";
  private static final int MAX_SHARDS = 255;

  public TenantHoldKey() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("hold-key", "<name>",
        "Protect a tenant with a key that operators do not hold, and print its shards once. Requires the tenant's administrator (pilot) role.",
        "After a full cluster outage or 'spike tenant seal', only a threshold of these shards can unseal the",
        "tenant; the operator's shards cannot. Running this again creates new shards and invalidates "
            + "the old ones." + "\n\nExample:" + "\n  spike tenant hold-key acme --shards 5 --threshold 3")
        .with(Flag.value("N", "number of shards to create (default: 5)", SHARDS))
        .with(Flag.value("K", "number of shards required to unseal the tenant (default: 3)", THRESHOLD));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    if (parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException
          .usage(GlobalOptions.REQUEST_ID + " cannot be used with hold-key, which creates new shards each time.");
    int shardCount = parseShardCount(parsed, SHARDS, 5);
    int threshold = parseShardCount(parsed, THRESHOLD, 3);
    if (threshold > shardCount)
      throw CommandException.usage(THRESHOLD + " " + threshold + " exceeds the number of shards, " + shardCount + ".");
    return client -> {
      SortedMap<Integer, byte[]> shards = new TreeMap<>();
      try {
        // Print the shards before switching keys, so that the tenant never depends on shards that nobody has.
        generateAndPrintShards(console, threshold, shardCount, shards);
        client.tenants().holdKey(name, threshold, shards);
      } catch (SpikeException e) {
        console.notice(e.outcomeUnknown()
            ? "the outcome is unknown: either these shards or the previous ones unseal tenant " + name
                + ". Keep both, and run 'spike tenant hold-key' again until it succeeds; then only the last "
                + "shards are valid"
            : "these shards are not valid; the key of tenant " + name + " is unchanged");
        // A retry has different shards, so reusing the request ID would prove nothing.
        throw CallErrors.of(e, false);
      } finally {
        shards.values().forEach(shard -> Arrays.fill(shard, (byte) 0));
      }
      console.notice("any " + threshold + " of these " + shardCount + " shards unseal tenant " + name
          + ". Give them to different people; they cannot be shown again");
      return ExitCode.OK;
    };
  }

  private static int parseShardCount(ParsedArguments parsed, String flag, int defaultValue) throws CommandException {
    String text = parsed.value(flag, String.valueOf(defaultValue));
    if (!text.matches("[1-9][0-9]{0,2}") || Integer.parseInt(text) > MAX_SHARDS)
      throw CommandException.usage(flag + " must be a whole number from 1 to " + MAX_SHARDS + ", not '" + text + "'.");
    return Integer.parseInt(text);
  }

  private static void generateAndPrintShards(Console console, int threshold, int shardCount,
      SortedMap<Integer, byte[]> shardsByIndex)
      throws CommandException {
    SecureRandom random = new SecureRandom();
    try (SecretBytes key = Shamir.newKey(random);
        ShareSet shareSet = Shamir.newShareSet(key, threshold, shardCount, random)) {
      List<Shard> shards = shareSet.shards(key);
      for (Shard shard : shards) {
        byte[] text = ShardText.print(shard);
        console.out().write(text, 0, text.length);
        console.out().println();
        Arrays.fill(text, (byte) 0);
        shardsByIndex.put(shard.index(), shard.value().copy());
        shard.close();
      }
    }
    if (console.out().checkError())
      throw new CommandException(ExitCode.UNAVAILABLE,
          "cannot write the shards to standard output; nothing was changed.");
  }
}
