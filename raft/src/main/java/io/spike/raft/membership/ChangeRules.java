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
  static final long CAUGHT_UP = 1000;

  private static final String CHANGING = "another membership change is in progress";

  /**
   * The leader's view of the group.
   *
   * @param self the leader
   * @param members the names of all members
   * @param voters the current voters
   * @param joint whether a membership change is in progress
   * @param term the leader's term
   * @param needed the Raft index up to which the others must hold all entries, fixed before the members were queried
   * @param reports the members' responses
   */
  record View(PeerName self, Set<String> members, Set<PeerName> voters, boolean joint, long term, long needed,
      List<PeerReport> reports) {

    View {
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

  /** Whether the requester may discard its data and return as a new generation. */
  static Optional<String> mayGiveUp(PeerName asker, View view) {
    Optional<String> no = common(asker, view);
    if (no.isPresent()) {
      return no;
    }
    PeerName current = view.voter(asker.name()).orElseThrow();
    if (asker.generation() < current.generation()) {
      return Optional.of("its data directory is from generation " + asker.generation()
          + ", but the node has since been replaced by generation " + current.generation());
    }
    if (view.report(asker.name()).isPresent()) {
      return Optional.of("another node with ID " + asker.name() + " is still running");
    }
    // No acknowledged entry may depend on the requester for its second copy.
    return others(asker, view, 0);
  }

  /** Whether the requester, which has no data yet, may replace its predecessor. */
  static Optional<String> mayJoin(PeerName asker, View view) {
    Optional<String> no = common(asker, view);
    if (no.isPresent()) {
      return no;
    }
    PeerName current = view.voter(asker.name()).orElseThrow();
    if (asker.generation() <= current.generation()) {
      return Optional.of("the cluster already has generation " + current.generation() + " of this node");
    }
    if (view.report(asker.name()).filter(report -> report.generation() == asker.generation()).isEmpty()) {
      return Optional.of("it is unreachable at its configured address");
    }
    return others(asker, view, CAUGHT_UP);
  }

  /** Whether a new node may become a member. */
  static Optional<String> mayAdd(PeerName asker, View view) {
    if (view.voter(asker.name()).isPresent()) {
      return Optional.of("node " + asker.name() + " is already a member");
    }
    return view.joint
        ? Optional.of(CHANGING)
        : majority(view, view.voters, 1, CAUGHT_UP,
            "adding a member would leave the cluster without a healthy quorum: ");
  }

  /** Whether a member may be removed, running or not. */
  static Optional<String> mayRemove(String name, View view) {
    Optional<PeerName> leaves = view.voter(name);
    if (leaves.isEmpty()) {
      return Optional.of("node '" + name + "' is not a member");
    }
    if (view.voters.size() == 1) {
      return Optional.of("node " + name + " is the only member");
    }
    Set<PeerName> left = view.voters.stream().filter(voter -> !voter.equals(leaves.get())).collect(Collectors.toSet());
    return view.joint
        ? Optional.of(CHANGING)
        : majority(view, left, 0, CAUGHT_UP, "removing the node would leave the cluster without a healthy quorum: ");
  }

  /** Whether leadership may be transferred to another member. Writes wait during an attempt, so it must be likely to succeed. */
  static Optional<String> mayLead(String name, View view) {
    Optional<PeerName> voter = view.voter(name);
    if (voter.isEmpty()) {
      return Optional.of("node '" + name + "' is not a member");
    }
    if (view.report(name).isEmpty()) {
      return Optional.of("node " + name + " is unreachable; start it, or transfer leadership to another node");
    }
    return healthy(voter.get(), view, CAUGHT_UP)
        ? Optional.empty()
        : Optional.of("node " + name + " has not caught up with the leader; retry when 'spike status' shows no lag");
  }

  /**
   * Requires a healthy majority among {@code voters} plus {@code fresh} new ones; otherwise returns one clause on why
   * not.
   */
  private static Optional<String> majority(View view, Set<PeerName> voters, int fresh, long slack, String otherwise) {
    List<String> unwell = voters.stream().filter(voter -> !healthy(voter, view, slack)).map(PeerName::name).sorted()
        .toList();
    int size = voters.size() + fresh;
    return 2 * (size - unwell.size()) > size
        ? Optional.empty()
        : Optional.of(otherwise + String.join(", ", unwell) + (unwell.size() == 1 ? " is" : " are")
            + " unreachable or lagging");
  }

  /** The generation that a requester returns as. */
  static int next(PeerName asker, View view) {
    return 1 + Math.max(asker.generation(), view.voter(asker.name()).map(PeerName::generation).orElse(0));
  }

  private static Optional<String> common(PeerName asker, View view) {
    if (!view.members.contains(asker.name()) || view.voter(asker.name()).isEmpty()) {
      return Optional.of("node '" + asker.name() + "' is not a member");
    }
    if (asker.name().equals(view.self.name())) {
      return Optional.of("the current leader has the same node ID");
    }
    return view.joint ? Optional.of(CHANGING) : Optional.empty();
  }

  private static Optional<String> others(PeerName asker, View view, long slack) {
    List<String> unwell = view.voters.stream().filter(voter -> !voter.name().equals(asker.name()))
        .filter(voter -> !healthy(voter, view, slack)).map(PeerName::name).sorted().toList();
    int healthy = view.voters.size() - 1 - unwell.size();
    if (2 * healthy > view.voters.size()) {
      return Optional.empty();
    }
    return Optional.of("the other members do not form a healthy quorum; unreachable or lagging: "
        + unwell.stream().collect(Collectors.joining(", ")));
  }

  private static boolean healthy(PeerName voter, View view, long slack) {
    return voter.equals(view.self) || view.report(voter.name()).filter(report -> report.term() == view.term
        && report.generation() == voter.generation() && report.applied() + slack >= view.needed).isPresent();
  }
}
