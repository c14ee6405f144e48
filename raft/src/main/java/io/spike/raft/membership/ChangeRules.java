package io.spike.raft.membership;

import io.spike.raft.model.PeerReport;
import io.spike.raft.peer.PeerName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The leader's safety rules for membership changes. Pure functions of the leader's view: each returns empty to allow
 * the change, or one clause on why it must wait.
 *
 * <p>Once the leader consents, the log copy of the replaced or removed node no longer counts, so the others must form a
 * quorum and hold every acknowledged entry without it. A joining node raises the quorum size.
 */
final class ChangeRules {

  /** A node that lags by more entries is not relied on in a membership change; this is Ratis' limit for a new voter. */
  static final long MAX_LAG_ENTRIES = 1000;

  private static final String CHANGE_IN_PROGRESS = "another membership change is in progress";

  /**
   * The leader's view of the group.
   *
   * @param self the leader
   * @param members the names of all members
   * @param voters the current voters
   * @param isJointConsensus whether a membership change is in progress
   * @param term the leader's term
   * @param requiredIndex the Raft index up to which the others must hold all entries, fixed before the members were queried
   * @param reports the members' responses
   */
  record GroupState(PeerName self, Set<String> members, Set<PeerName> voters, boolean isJointConsensus, long term,
      long requiredIndex,
      List<PeerReport> reports) {

    GroupState {
      members = Set.copyOf(members);
      voters = Set.copyOf(voters);
      reports = List.copyOf(reports);
    }

    Optional<PeerName> voter(String name) {
      return voters.stream().filter(voter -> voter.name().equals(name)).findFirst();
    }

    private Optional<PeerReport> report(String name) {
      return reports.stream().filter(report -> report.id().equals(name) && report.reachable()).findFirst();
    }
  }

  private ChangeRules() {}

  /** Whether the requester may discard its data and return as a new generation: the same name with a new Raft ID. */
  static Optional<String> checkDiscard(PeerName requester, GroupState state) {
    Optional<String> refusal = checkRequester(requester, state);
    if (refusal.isPresent()) {
      return refusal;
    }
    PeerName current = state.voter(requester.name()).orElseThrow();
    if (requester.generation() < current.generation()) {
      return Optional.of("its data directory is from generation " + requester.generation()
          + ", but the node has since been replaced by generation " + current.generation());
    }
    if (state.report(requester.name()).isPresent()) {
      return Optional.of("another node with ID " + requester.name() + " is still running");
    }
    // No acknowledged entry may depend on the requester for its second copy.
    return checkOtherVoters(requester, state, 0);
  }

  /** Whether the requester, which has no data yet, may replace its predecessor. */
  static Optional<String> checkJoin(PeerName requester, GroupState state) {
    Optional<String> refusal = checkRequester(requester, state);
    if (refusal.isPresent()) {
      return refusal;
    }
    PeerName current = state.voter(requester.name()).orElseThrow();
    if (requester.generation() <= current.generation()) {
      return Optional.of("the cluster already has generation " + current.generation() + " of this node");
    }
    if (state.report(requester.name()).filter(report -> report.generation() == requester.generation()).isEmpty()) {
      return Optional.of("it is unreachable at its configured address");
    }
    return checkOtherVoters(requester, state, MAX_LAG_ENTRIES);
  }

  /** Whether a new node may become a member. */
  static Optional<String> checkAdd(PeerName requester, GroupState state) {
    if (state.voter(requester.name()).isPresent()) {
      return Optional.of("node " + requester.name() + " is already a member");
    }
    return state.isJointConsensus
        ? Optional.of(CHANGE_IN_PROGRESS)
        : checkMajority(state, state.voters, 1, MAX_LAG_ENTRIES,
            "adding a member would leave the cluster without a healthy quorum: ");
  }

  /** Whether a member may be removed, running or not. */
  static Optional<String> checkRemove(String name, GroupState state) {
    Optional<PeerName> leaving = state.voter(name);
    if (leaving.isEmpty()) {
      return Optional.of("node '" + name + "' is not a member");
    }
    if (state.voters.size() == 1) {
      return Optional.of("node " + name + " is the only member");
    }
    Set<PeerName> remaining = state.voters.stream().filter(voter -> !voter.equals(leaving.get()))
        .collect(Collectors.toSet());
    return state.isJointConsensus
        ? Optional.of(CHANGE_IN_PROGRESS)
        : checkMajority(state, remaining, 0, MAX_LAG_ENTRIES,
            "removing the node would leave the cluster without a healthy quorum: ");
  }

  /** Whether leadership may be transferred to another member. Writes wait during an attempt, so it must be likely to succeed. */
  static Optional<String> checkTransfer(String name, GroupState state) {
    Optional<PeerName> voter = state.voter(name);
    if (voter.isEmpty()) {
      return Optional.of("node '" + name + "' is not a member");
    }
    if (state.report(name).isEmpty()) {
      return Optional.of("node " + name + " is unreachable; start it, or transfer leadership to another node");
    }
    return isHealthy(voter.get(), state, MAX_LAG_ENTRIES)
        ? Optional.empty()
        : Optional.of("node " + name + " has not caught up with the leader; retry when 'spike status' shows no lag");
  }

  /**
   * Requires a healthy majority among {@code voters} plus {@code added} new ones; otherwise returns one clause on why
   * not.
   */
  private static Optional<String> checkMajority(GroupState state, Set<PeerName> voters, int added, long maxLag,
      String refusalPrefix) {
    List<String> unhealthy = voters.stream().filter(voter -> !isHealthy(voter, state, maxLag)).map(PeerName::name)
        .sorted()
        .toList();
    int size = voters.size() + added;
    return 2 * (size - unhealthy.size()) > size
        ? Optional.empty()
        : Optional.of(refusalPrefix + String.join(", ", unhealthy) + (unhealthy.size() == 1 ? " is" : " are")
            + " unreachable or lagging");
  }

  /** The generation that a requester returns as. */
  static int nextGeneration(PeerName requester, GroupState state) {
    return 1 + Math.max(requester.generation(), state.voter(requester.name()).map(PeerName::generation).orElse(0));
  }

  private static Optional<String> checkRequester(PeerName requester, GroupState state) {
    if (!state.members.contains(requester.name()) || state.voter(requester.name()).isEmpty()) {
      return Optional.of("node '" + requester.name() + "' is not a member");
    }
    if (requester.name().equals(state.self.name())) {
      return Optional.of("the current leader has the same node ID");
    }
    return state.isJointConsensus ? Optional.of(CHANGE_IN_PROGRESS) : Optional.empty();
  }

  private static Optional<String> checkOtherVoters(PeerName requester, GroupState state, long maxLag) {
    List<String> unhealthy = state.voters.stream().filter(voter -> !voter.name().equals(requester.name()))
        .filter(voter -> !isHealthy(voter, state, maxLag)).map(PeerName::name).sorted().toList();
    int healthy = state.voters.size() - 1 - unhealthy.size();
    if (2 * healthy > state.voters.size()) {
      return Optional.empty();
    }
    return Optional.of("the other members do not form a healthy quorum; unreachable or lagging: "
        + unhealthy.stream().collect(Collectors.joining(", ")));
  }

  private static boolean isHealthy(PeerName voter, GroupState state, long maxLag) {
    return voter.equals(state.self) || state.report(voter.name()).filter(report -> report.term() == state.term
        && report.generation() == voter.generation() && report.appliedIndex() + maxLag >= state.requiredIndex)
        .isPresent();
  }
}
