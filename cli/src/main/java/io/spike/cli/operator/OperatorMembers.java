package io.spike.cli.operator;

import io.spike.api.MemberDetails;
import io.spike.api.MemberRequest;
import io.spike.api.MembersAnswer;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.RawJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Fields;
import io.spike.cli.output.Format;
import io.spike.cli.output.Renderer;
import io.spike.cli.output.Table;
import io.spike.client.SpikeClient;
import java.io.PrintStream;
import java.util.List;

/**
 * {@code spike operator members list}, {@code add} and {@code remove}, and {@code spike operator transfer}. They show
 * or change the Raft membership or leader, and each prints the resulting members.
 */
public final class OperatorMembers extends ClusterVerb {

  private final Command command;
  private final int minArguments;
  private final int maxArguments;
  private final Preparation preparation;

  /** Validates the flags of an action. */
  @FunctionalInterface
  private interface Preparation {
    Action prepare(ParsedArguments parsed, Console console) throws CommandException;
  }

  /** The operation to run before printing the members. */
  @FunctionalInterface
  interface Action {
    MembersAnswer apply(SpikeClient client, String node) throws CommandException;
  }

  private OperatorMembers(boolean write, Command command, int minArguments, int maxArguments, Preparation preparation) {
    super(write);
    this.command = command;
    this.minArguments = minArguments;
    this.maxArguments = maxArguments;
    this.preparation = preparation;
  }

  /** Lists the voters and the nodes waiting to join. */
  public static OperatorMembers list() {
    return new OperatorMembers(false,
        Command.named("list", "", "List the voting members and the nodes waiting to join."),
        0, 0, (_, _) -> (client, _) -> client.call(OperatorEndpoints.MEMBERS));
  }

  public static OperatorMembers add() {
    return new OperatorMembers(true, Command.named("add", "<node>",
        "Add a node to the cluster, and wait until it is a voter.",
        "Start the node with the same settings as the others, its own node ID and its own entry in\n"
            + "SPIKE_NEXUS_MEMBERS. If it is still copying data when the wait ends, the command succeeds,\n"
            + "and the node becomes a voter once it has caught up." + "\n\nExample:"
            + "\n  spike operator members add nexus-4")
        .with(MemberAddition.WAIT), 1, 1, MemberAddition::prepare);
  }

  public static OperatorMembers remove() {
    return new OperatorMembers(true, Command.named("remove", "<node>",
        "Remove a node from the cluster.",
        "The node may be running or down. A removed node shuts down and does not rejoin automatically.\n"
            + "The command fails if the remaining healthy nodes would not form a quorum." + "\n\nExample:"
            + "\n  spike operator members remove nexus-2"),
        1, 1, change(OperatorEndpoints.REMOVE_MEMBER));
  }

  public static OperatorMembers transfer() {
    return new OperatorMembers(true, Command.named("transfer", "[node]",
        "Transfer leadership to another node."
            + "\nIf no node is given, the cluster chooses one. Requests do not fail during the transfer."
            + "\n\nExample:" + "\n  spike operator transfer nexus-2"),
        0, 1, change(OperatorEndpoints.OPERATOR_TRANSFER));
  }

  private static Preparation change(Endpoint<MemberRequest, MembersAnswer> endpoint) {
    return (_, _) -> (client, node) -> client.call(endpoint, new MemberRequest(node));
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(command);
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return command.name().equals("add");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    List<String> names = parsed.arguments(minArguments, maxArguments);
    Format format = Format.of(parsed);
    Action action = preparation.prepare(parsed, console);
    return client -> {
      MembersAnswer response = action.apply(client, names.isEmpty() ? "" : names.getFirst());
      print(console.out(), format, response.members());
      if (!response.warning().isEmpty())
        console.notice(response.warning());
      return ExitCode.OK;
    };
  }

  private static void print(PrintStream out, Format format, List<MemberDetails> members) {
    RawJson json = RawJson.of(Codecs.of(MembersAnswer.class).encode(new MembersAnswer(members, null)));
    List<Fields> yaml = members.stream()
        .map(member -> new Fields().add("name", member.name()).add("state", member.state())
            .add("leads", member.leads()).add("address", member.address()).add("raftAddress", member.raftAddress())
            .add("zone", member.zone()).add("reason", member.reason()))
        .toList();
    new Renderer(out, format).print(json, new Fields().add("members", yaml), () -> {
      Table table = new Table("NODE", "STATE", "LEADER", "ZONE", "ADDRESS", "RAFT ADDRESS", "");
      members.forEach(member -> table.row(member.name(), member.state(), member.leads() ? "yes" : "",
          member.zone(), member.address(), member.raftAddress(), member.reason()));
      table.print(out);
    });
  }
}
