package io.spike.cli.audit;

import io.spike.api.AcknowledgeGapsRequest;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Acknowledges the gaps of the rotation debt for {@code rotation-debt --acknowledge}. */
record GapAcknowledgment(ParsedArguments parsed, Console console) {

  static final String ACKNOWLEDGE = "--acknowledge";

  static Command addTo(Command command) {
    return command.with(Flag.value("REASON",
        "accept the present gaps that have no remedy, such as an erased tenant; recorded in the log", ACKNOWLEDGE));
  }

  /** Null without the flag. */
  static @Nullable GapAcknowledgment of(ParsedArguments parsed, Console console) throws CommandException {
    if (!parsed.has(ACKNOWLEDGE))
      return null;
    if (parsed.value(ACKNOWLEDGE, "").isBlank() || parsed.has(DebtRotation.ROTATE))
      throw CommandException
          .usage(ACKNOWLEDGE + " needs a reason, and cannot be used with " + DebtRotation.ROTATE + ".");
    return new GapAcknowledgment(parsed, console);
  }

  void run(SpikeClient client, AuditGapCollector gaps) throws CommandException {
    List<String> ids = gaps.ids();
    if (ids.isEmpty()) {
      console.notice("there is no gap that can be acknowledged");
      return;
    }
    if (!Confirmation.isConfirmed(parsed)) {
      gaps.all().stream().filter(gap -> !gap.ids().isEmpty()).forEach(gap -> console.notice(gap.message()));
      if (!Confirmation.confirm(parsed, console.withOutputOnStderr(), "Acknowledge these gaps?"))
        return;
    }
    String reason = parsed.value(ACKNOWLEDGE, "");
    for (int i = 0; i < ids.size(); i += AcknowledgeGapsRequest.MAX_IDS) {
      client.call(IncidentEndpoints.ACKNOWLEDGE_GAPS,
          new AcknowledgeGapsRequest(ids.stream().skip(i).limit(AcknowledgeGapsRequest.MAX_IDS).toList(), reason));
    }
  }
}
