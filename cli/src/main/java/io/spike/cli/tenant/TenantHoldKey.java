package io.spike.cli.tenant;

import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Failures;
import io.spike.cli.GlobalOptions;
import io.spike.cli.line.Command;
import io.spike.cli.line.Flag;
import io.spike.cli.line.Parsed;
import io.spike.client.SpikeException;
import io.spike.keeper.ShareSet;
import io.spike.keeper.Shamir;
import io.spike.keeper.Shard;
import io.spike.keeper.ShardText;
import io.spike.store.crypto.SecretBytes;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@code spike tenant hold-key}. */
public final class TenantHoldKey extends ClusterVerb {

  private static final String SHARDS = "--shards";
  private static final String THRESHOLD = "--threshold";
  private static final int MAX = 255;

  /** Writes. */
  public TenantHoldKey() {
    super(true);
  }

  @Override
  protected Command declare() {
    return Command.named("hold-key", "<name>",
        "Has a tenant opened by shards of its own alone, and prints them, once; for its own pilot.",
        "After all nodes were down, or the tenant was sealed, it takes so many of them; the operator's shards do not do.",
        "Run again, it makes others, and the old ones open nothing any more.")
        .with(Flag.value("N", "how many shards there are (default: 5)", SHARDS))
        .with(Flag.value("K", "how many of them open the tenant (default: 3)", THRESHOLD));
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    String name = TenantArguments.name(parsed);
    if (parsed.has(GlobalOptions.REQUEST_ID))
      throw CommandException
          .usage(GlobalOptions.REQUEST_ID + " does not go with hold-key, which makes other shards each time.");
    int shares = number(parsed, SHARDS, 5);
    int threshold = number(parsed, THRESHOLD, 3);
    if (threshold > shares)
      throw CommandException.usage(THRESHOLD + " is " + threshold + ", more than the " + shares + " shards there are.");
    return client -> {
      SortedMap<Integer, byte[]> shards = new TreeMap<>();
      try {
        // They come before the key: none may be needed that nobody has.
        dealt(console, threshold, shares, shards);
        client.tenants().holdKey(name, threshold, shards);
      } catch (SpikeException e) {
        console.notice(e.outcomeUnknown()
            ? "either these shards open tenant " + name + ", or those from before: keep both, and run"
                + " 'spike tenant hold-key' again until it succeeds; then the last ones count"
            : "these shards open nothing, and what opened tenant " + name + " before still does");
        // A repetition has other shards, so the same request id would prove nothing.
        throw Failures.of(e, false);
      } finally {
        shards.values().forEach(shard -> Arrays.fill(shard, (byte) 0));
      }
      console.notice("any " + threshold + " of these " + shares + " shards open tenant " + name
          + ". Give them to different people: nobody can show them again");
      return ExitCode.OK;
    };
  }

  private static int number(Parsed parsed, String flag, int otherwise) throws CommandException {
    String text = parsed.value(flag, String.valueOf(otherwise));
    if (!text.matches("[1-9][0-9]{0,2}") || Integer.parseInt(text) > MAX)
      throw CommandException.usage(flag + " is '" + text + "', not a whole number from 1 to " + MAX + ".");
    return Integer.parseInt(text);
  }

  private static void dealt(Console console, int threshold, int shares, SortedMap<Integer, byte[]> all)
      throws CommandException {
    SecureRandom random = new SecureRandom();
    try (SecretBytes key = Shamir.newKey(random); ShareSet shareSet = Shamir.shareSet(key, threshold, shares, random)) {
      List<Shard> shards = shareSet.shards(key);
      for (Shard shard : shards) {
        byte[] text = ShardText.print(shard);
        console.out().write(text, 0, text.length);
        console.out().println();
        Arrays.fill(text, (byte) 0);
        all.put(shard.index(), shard.value().copy());
        shard.close();
      }
    }
    if (console.out().checkError())
      throw new CommandException(ExitCode.UNAVAILABLE, "the shards cannot be written: nothing was changed.");
  }
}
