package io.spike.store.log;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Usage;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.Proposal;
import io.spike.store.rocks.Family;
import io.spike.store.rocks.RowKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a proposal would change in the replicated usage counters if it were applied now. Lets a node check quotas before
 * it proposes. Writes nothing.
 */
public final class UsagePreview {

  private UsagePreview() {}

  /**
   * The change by each command, each decided on the current state. Empty if apply would return another outcome: the
   * proposal repeats an accepted request, or is rejected.
   */
  public static Optional<List<Usage>> of(LogStore log, Proposal proposal) {
    return log.withApplyPaused(() -> {
      Transaction rows = new Transaction(log.rows::get);
      if (rows.get(Family.REQUESTS, RowKeys.request(proposal.tenant(), proposal.actor(), proposal.request())) != null) {
        return Optional.empty();
      }
      LogState state = log.state();
      List<Usage> changes = new ArrayList<>();
      for (Proposal.EncryptedCommand command : proposal.commands()) {
        CommandView view = new CommandView(state, rows, proposal, command, state.logTime() + 1, FeatureLevel.NEWEST);
        if (!(command.command().decide(view) instanceof Decision.Accepted accepted)) {
          return Optional.empty();
        }
        changes.add(accepted.event().usageChange(
            command.payload(PayloadType.VALUE).map(payload -> payload.info().size()).orElse(0),
            view.head(),
            sequence -> log.requireEntry(sequence).header().payload(PayloadType.VALUE).map(PayloadInfo::size)
                .orElse(0)));
      }
      return Optional.of(changes);
    });
  }
}
