package io.spike.cli.operator;

import io.spike.api.AsOf;
import io.spike.api.CompromisePlan;
import io.spike.api.CompromiseRequest;
import io.spike.api.CompromiseResponse;
import io.spike.api.RootKeyStatus;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.ReadArguments;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.PemFiles;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The {@code spike operator rotate all} command: starts the recovery from a compromise, or follows the one that is under way. */
public final class OperatorRotateAll extends ClusterVerb {

  private static final String ISOLATED_AT = "--isolated-at";
  private static final String OLD_CA = "--old-ca";
  private static final String SVID_LIFETIME = "--svid-lifetime";
  private static final String AGAIN = "--again";
  private static final String DRY_RUN = "--dry-run";
  private static final String WAIT = "--wait";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  public OperatorRotateAll() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Confirmation.addTo(Command.named("all", "",
        "After a compromise, end all tokens and replace the root, tenant and cipher keys.",
        "Checks that no server accepts old certificates, shows its plan, and lists what you must still do. Needs a\n"
            + "superuser's X.509-SVID. The cluster continues by itself if the command or a server stops; without flags,\n"
            + "the command shows that progress. Exits with 5 if old certificates may work, and with 9 while steps remain.\n"
            + "\nExamples:"
            + "\n  spike operator rotate all --isolated-at 2027-01-04T09:30:00Z --old-ca old-ca.crt"
            + "\n  spike operator rotate all --isolated-at 2h --svid-lifetime 1h")
        .with(Flag.value("TIME", "when the attacker lost access to the machines: a timestamp, or a time ago (2h)",
            ISOLATED_AT))
        .with(Flag.value("FILE", "the CA certificates (PEM) that you have replaced since then", OLD_CA))
        .with(Flag.value("DURATION", "if you keep the CA: the longest lifetime of any SVID that it has issued",
            SVID_LIFETIME))
        .with(Flag.toggle("replace the keys even if that was already done after the isolation", AGAIN))
        .with(Flag.toggle("only check the certificates and show the plan", DRY_RUN))
        .with(Flag.value("DURATION", "how long to wait for the remaining steps (default: 10m)", WAIT)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    parsed.arguments(0, 0);
    CompromiseRequest request = request(parsed, console);
    Duration wait = GlobalOptions.duration(WAIT, parsed.value(WAIT, "10m"));
    CompromisePrinter printer = new CompromisePrinter(console);
    return client -> {
      CompromiseResponse state = client.call(OperatorEndpoints.COMPROMISE_CHECK, request);
      CompromisePlan plan = state.plan();
      Instant startedAt = state.startedAt();
      boolean isNew = plan != null
          && (startedAt == null || parsed.has(AGAIN)
              || startedAt
                  .isBefore(Objects.requireNonNull(request.isolatedAt()).plusSeconds(request.svidLifetimeSeconds())));
      if (plan != null && !plan.certificateProblems().isEmpty()) {
        printer.printList("Old certificates may still work:", plan.certificateProblems());
        throw new CommandException(ExitCode.CONFLICT, "no key was replaced; correct that, and run the command again"
            + (isNew ? "." : ". If a server has trusted an old CA since the last replacement, add " + AGAIN + "."));
      }
      if (plan != null && isNew) {
        requireNoRotation(client);
        printer.printPlan(plan, parsed.has(SVID_LIFETIME));
        if (parsed.has(DRY_RUN)
            || !Confirmation.confirm(parsed, console, "Do you trust every server and holder above?"))
          return ExitCode.OK;
        state = client.call(OperatorEndpoints.COMPROMISE_RECOVER, request.withPlan(plan.id()));
      } else if (startedAt == null) {
        state.blocked().forEach(console::notice);
        throw CommandException.usage("no recovery has started; to start one, pass " + ISOLATED_AT + " with " + OLD_CA
            + " or " + SVID_LIFETIME + ".");
      } else {
        console.notice("showing the recovery that started at " + startedAt.truncatedTo(ChronoUnit.SECONDS)
            + "; for a later compromise, pass a later " + ISOLATED_AT + ", or add " + AGAIN);
      }
      return printer.printResult(follow(client, state, parsed.has(DRY_RUN) ? Duration.ZERO : wait, console));
    };
  }

  private static void requireNoRotation(SpikeClient client) throws CommandException {
    RootKeyStatus key = client.cluster().rootKey();
    if (key != null && key.rotation() != null)
      throw new CommandException(ExitCode.CONFLICT, "no key was replaced, because a root key rotation must finish "
          + "first: " + key.rotation() + ". Then run the command again.");
  }

  private static CompromiseRequest request(ParsedArguments parsed, Console console) throws CommandException {
    parsed.rejectDependentsWithout(ISOLATED_AT, OLD_CA, SVID_LIFETIME, AGAIN, DRY_RUN, Confirmation.YES);
    if (!parsed.has(ISOLATED_AT))
      return CompromiseRequest.PROGRESS;
    if (parsed.has(OLD_CA) == parsed.has(SVID_LIFETIME))
      throw CommandException
          .usage("pass either " + OLD_CA + ", if you have replaced the CA, or " + SVID_LIFETIME + ".");
    // The end of a day or minute is the safe reading.
    if (!(ReadArguments.parseAsOf(parsed, ISOLATED_AT) instanceof AsOf.When(Instant time)))
      throw CommandException.usage(ISOLATED_AT + " takes a timestamp or a time ago, not a log position.");
    if (parsed.has(SVID_LIFETIME))
      return new CompromiseRequest(time, List.of(),
          GlobalOptions.duration(SVID_LIFETIME, parsed.value(SVID_LIFETIME, "")).toSeconds(), "");
    try {
      List<String> authorities = new ArrayList<>();
      for (var authority : PemFiles.completeCertificates(console.directory().resolve(parsed.value(OLD_CA, "")))) {
        authorities.add(Base64.getEncoder().encodeToString(authority.getEncoded()));
      }
      return new CompromiseRequest(time, authorities, 0, "");
    } catch (IOException | CertificateException e) {
      throw CommandException.usage(OLD_CA + ": " + e.getMessage() + ".");
    }
  }

  private static CompromiseResponse follow(SpikeClient client, CompromiseResponse first, Duration wait,
      Console console) {
    Instant end = Instant.now().plus(wait);
    Set<String> printed = new HashSet<>();
    CompromiseResponse state = first;
    try {
      while (!state.remaining().isEmpty() && Instant.now().isBefore(end)) {
        state.remaining().stream().filter(printed::add).forEach(console::notice);
        Thread.sleep(POLL_INTERVAL);
        state = client.call(OperatorEndpoints.COMPROMISE_CHECK, CompromiseRequest.PROGRESS);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (SpikeException e) {
      console.notice("cannot follow the recovery: " + e.getMessage());
    }
    return state;
  }
}
