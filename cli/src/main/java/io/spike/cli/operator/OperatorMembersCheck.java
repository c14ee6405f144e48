package io.spike.cli.operator;

import io.spike.api.MemberDetails;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.ParsedArguments;
import java.util.List;

/** {@code spike operator members check}: reports whether a node is a voter. Promotion itself is automatic. */
public final class OperatorMembersCheck extends ClusterVerb {

  public OperatorMembersCheck() {
    super(/* write= */ false);
  }

  @Override
  protected Command declareCommand() {
    return Command.named("check", "<node>", "Check whether a node has become a voter.",
        "This changes nothing: an added node is promoted automatically once it has caught up.",
        "Exits with 0 if the node is a voter; otherwise prints the reason and exits with 5.");
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    String name = parsed.arguments(1, 1).getFirst();
    return client -> {
      String reason = nonVoterReason(name, client.members().list());
      if (!reason.isEmpty())
        throw new CommandException(ExitCode.CONFLICT, reason);
      console.out().println("Node " + name + " is a voter.");
      return ExitCode.OK;
    };
  }

  /** Why this node is not a voter; empty if it is one. */
  private static String nonVoterReason(String name, List<MemberDetails> members) {
    for (MemberDetails member : members) {
      if (member.name().equals(name)) {
        return switch (member.state()) {
          case MemberDetails.VOTER -> "";
          case MemberDetails.JOINING ->
            "node " + name + " will become a voter automatically once it has caught up: " + member.reason() + ".";
          default -> "node " + name + " is not a voter: " + member.reason() + ".";
        };
      }
    }
    return "node '" + name + "' is not a member and has not requested to join; see 'spike operator members list'.";
  }
}
