package io.spike.cli.operator;

import io.spike.api.ErrorCause;
import io.spike.api.MemberDetails;
import io.spike.api.MembersAnswer;
import io.spike.api.text.GoDuration;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.time.Duration;
import java.util.List;

/** Admits a node as soon as it asks to join, and waits until it is a voter. */
final class MemberAddition {

  private static final String WAIT_NAME = "--wait";
  private static final Duration MAX_WAIT = Duration.ofDays(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  static final Flag WAIT = Flag.value("DURATION", "max time to wait for the node; 0 to not wait", WAIT_NAME)
      .withDefault("2m");

  private final Console console;
  private final long deadlineNanos;

  private MemberAddition(Console console, Duration wait) {
    this.console = console;
    this.deadlineNanos = System.nanoTime() + wait.toNanos();
  }

  static OperatorMembers.Action prepare(ParsedArguments parsed, Console console) throws CommandException {
    String wait = parsed.value(WAIT_NAME, "");
    try {
      return new MemberAddition(console,
          wait.matches("0[smh]?") ? Duration.ZERO : GoDuration.parse(wait, MAX_WAIT))::add;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage(WAIT_NAME + ": " + e.getMessage() + ".");
    }
  }

  private MembersAnswer add(SpikeClient client, String node) throws CommandException {
    List<MemberDetails> members = admit(client, node);
    while (!isVoter(members, node) && pause()) {
      members = client.members().list();
    }
    if (isVoter(members, node))
      return new MembersAnswer(members, null);
    // The node may not have announced its admission yet.
    return new MembersAnswer(
        members.stream().map(member -> member.name().equals(node) ? asJoining(member) : member).toList(),
        "node " + node + " was admitted, and becomes a voter once it has caught up", null);
  }

  private List<MemberDetails> admit(SpikeClient client, String node) throws CommandException {
    for (boolean isFirst = true;; isFirst = false) {
      try {
        return client.members().add(node);
      } catch (SpikeException e) {
        if (e.errorCause() != ErrorCause.NODE_NOT_WAITING || !pause())
          throw e;
        if (isFirst)
          console.notice("waiting for node " + node + " to start and request to join");
      }
    }
  }

  private static boolean isVoter(List<MemberDetails> members, String node) {
    return members.stream()
        .anyMatch(member -> member.name().equals(node) && member.state().equals(MemberDetails.VOTER));
  }

  private static MemberDetails asJoining(MemberDetails member) {
    return member.state().equals(MemberDetails.ASKING)
        ? new MemberDetails(member.name(), MemberDetails.JOINING, false, member.address(), member.raftAddress(),
            member.zone(), "catching up")
        : member;
  }

  private boolean hasTimeLeft() {
    return deadlineNanos - System.nanoTime() > 0;
  }

  /** Returns false, without pausing, once the wait is over. */
  private boolean pause() throws CommandException {
    if (!hasTimeLeft())
      return false;
    try {
      Thread.sleep(POLL_INTERVAL);
      return true;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new CommandException(ExitCode.UNAVAILABLE, "Interrupted.");
    }
  }
}
