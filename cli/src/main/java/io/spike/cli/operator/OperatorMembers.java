package io.spike.cli.operator;

import io.spike.api.MemberDetails;
import io.spike.api.MembersAnswer;
import io.spike.api.wire.MemberCodecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.ClusterVerb;
import io.spike.cli.CommandException;
import io.spike.cli.Console;
import io.spike.cli.ExitCode;
import io.spike.cli.Fields;
import io.spike.cli.Format;
import io.spike.cli.Renderer;
import io.spike.cli.Table;
import io.spike.cli.line.Command;
import io.spike.cli.line.Parsed;
import io.spike.client.Members;
import java.io.PrintStream;
import java.util.List;

/** {@code spike operator members list}, {@code add} and {@code remove}, and {@code spike operator transfer}: all show the members then. */
public final class OperatorMembers extends ClusterVerb {

  private final Command command;
  private final int fewest;
  private final int most;
  private final Act act;

  /** What is done before the members are shown. */
  @FunctionalInterface
  private interface Act {
    List<MemberDetails> on(Members members, String node);
  }

  private OperatorMembers(boolean write, Command command, int fewest, int most, Act act) {
    super(write);
    this.command = command;
    this.fewest = fewest;
    this.most = most;
    this.act = act;
  }

  /** Shows who votes, and who asks to. */
  public static OperatorMembers list() {
    return new OperatorMembers(false,
        Command.named("list", "", "Lists the nodes that vote, and those that ask to join."),
        0, 0, (members, _) -> members.list());
  }

  /** Lets a node join. */
  public static OperatorMembers add() {
    return new OperatorMembers(true, Command.named("add", "<node>",
        "Lets a node join that runs and asks to. It votes once it has what the others hold.",
        "Start it first: with the settings of another node, its own name, and itself in SPIKE_NEXUS_MEMBERS."), 1, 1,
        Members::add);
  }

  /** Takes a node out. */
  public static OperatorMembers remove() {
    return new OperatorMembers(true, Command.named("remove", "<node>",
        "Takes a node out of those that vote, whether it runs or not; it ends, and does not come back by itself.",
        "Refused where the nodes that are left would be no majority that is well."), 1, 1, Members::remove);
  }

  /** Has another node lead. */
  public static OperatorMembers transfer() {
    return new OperatorMembers(true, Command.named("transfer", "[node]",
        "Has a node lead, or any other than the one that leads now. No call fails meanwhile."), 0, 1, Members::lead);
  }

  @Override
  protected Command declare() {
    return Format.addTo(command);
  }

  @Override
  protected Call prepare(Parsed parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(fewest, most);
    Format format = Format.of(parsed);
    return client -> {
      print(console.out(), format, act.on(client.members(), names.isEmpty() ? "" : names.getFirst()));
      return ExitCode.OK;
    };
  }

  private static void print(PrintStream out, Format format, List<MemberDetails> members) {
    RawJson json = RawJson.of(MemberCodecs.ANSWER.encode(new MembersAnswer(members, null)));
    List<Fields> yaml = members.stream()
        .map(member -> new Fields().add("name", member.name()).add("state", member.state())
            .add("leads", member.leads()).add("address", member.address()).add("raftAddress", member.raftAddress())
            .add("zone", member.zone()).add("reason", member.reason()))
        .toList();
    new Renderer(out, format).print(json, new Fields().add("members", yaml), () -> {
      Table table = new Table("NODE", "STATE", "LEADS", "ZONE", "ADDRESS", "RAFT ADDRESS", "");
      members.forEach(member -> table.row(member.name(), member.state(), member.leads() ? "yes" : "",
          member.zone(), member.address(), member.raftAddress(), member.reason()));
      table.print(out);
    });
  }
}
