package io.spike.cli.audit;

import io.spike.api.AuditGap;
import io.spike.api.BlockIdRequest;
import io.spike.api.BlockIdResponse;
import io.spike.api.BlockLoginRequest;
import io.spike.api.IncidentItem;
import io.spike.api.LeakedValueRequest;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.OpenIncidentResponse;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.IncidentEndpoints;
import io.spike.cli.auditfilter.AuditSubject;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.LoginArgument;
import io.spike.cli.command.TimeRangeFlags;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.cli.output.Format;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Set;

/** The {@code spike incident open} command. */
final class IncidentOpen extends ClusterVerb {

  static final String REASON = "--reason";
  private static final String TENANT = "--tenant";
  private static final String VALUE = "--value";
  private static final String BLOCK = "--block";
  private static final String DRY_RUN = "--dry-run";

  IncidentOpen() {
    super(/* write= */ true);
  }

  @Override
  protected Command declareCommand() {
    return Format.addTo(TimeRangeFlags.addTo(Command.named("open", "[<who>]",
        "Open an incident, and list everything that an identity took or left behind.",
        """
            WHO is one identity as in 'spike access grant', such as an address, a login or a SPIFFE ID, or the path
            of a secret or folder that has leaked. It blocks the logins that it finds with --block, or if you accept its offer.
            For a leaked string or file, use --value instead of WHO. It finds the secrets, tokens and secret IDs that
            match, and who read them, and stores none of the input. It exits with 9 if something could not be
            searched, and otherwise with 4 if nothing matches.

            Examples:
              spike incident open ann@example.org --block --reason 'left the company'
              spike incident open --value - --reason 'found in a public repository'
              spike incident open tenants/shop/db --since 2d"""),
        "when its access ends; for a path, now")
        .with(
            Flag.value("SOURCE", "search for a leaked value: - for a hidden prompt or standard input, or @FILE", VALUE)
                .repeatable())
        .with(Flag.value("TEXT", "why; recorded in the log", REASON))
        .with(Flag.toggle("block its logins, or the certificates of person:NAME or workload:NAME, without a prompt",
            BLOCK))
        .with(Flag.value("TENANT", "cover only this tenant, whose pilots then see the incident", TENANT))
        .with(Flag.toggle("list the items without storing or blocking anything; exit with 9 if some may be missing",
            DRY_RUN))
        .with(Flag.toggle("with --dry-run, list each version that an identity knows instead, also counting ordinary "
            + "settings and keys that are marked as not secret", AuditExposureReport.ALL_KEYS)));
  }

  @Override
  protected boolean isLongRunning(ParsedArguments parsed) {
    return true;
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    TimeRangeFlags period = TimeRangeFlags.of(parsed);
    parsed.rejectDependentsWithout(DRY_RUN, AuditExposureReport.ALL_KEYS);
    parsed.rejectTogether(AuditExposureReport.ALL_KEYS, VALUE, TENANT);
    if (parsed.has(VALUE))
      return prepareValueCall(parsed, period, console);
    if (parsed.arguments().isEmpty())
      throw CommandException.usage("name an identity or a path, or use '--value -' for a leaked value.");
    OpenIncidentRequest request = new OpenIncidentRequest(parsed.arguments(1, 1).getFirst(), parsed.value(TENANT, ""),
        period.since(), period.until(), parsed.value(REASON, ""), "");
    IncidentPrinter printer = new IncidentPrinter(console, Format.of(parsed));
    if (parsed.has(DRY_RUN) && parsed.has(BLOCK))
      throw CommandException.usage("use either " + DRY_RUN + " or " + BLOCK + ".");
    if (parsed.has(AuditExposureReport.ALL_KEYS)) {
      AuditSubject who = AuditSubject.parse(parsed.arguments().getFirst());
      return client -> AuditExposureReport.printAllKeys(client, console, printer.format(), who, period);
    }
    return client -> {
      IncidentCalls calls = new IncidentCalls(client, console);
      IncidentCalls.Scan scan;
      int exitCode = ExitCode.OK;
      if (parsed.has(DRY_RUN)) {
        scan = calls.preview(request);
      } else {
        OpenIncidentResponse opened = client.call(IncidentEndpoints.OPEN_INCIDENT, request);
        if (opened.existing())
          console.notice("incident " + opened.id() + " is already open about this subject");
        scan = calls.get(opened.id());
        List<String> logins = loginsToBlock(parsed, console, scan);
        for (String login : logins)
          exitCode = Math.max(exitCode, block(client, console, login, AuditSubject.isLogin(login), opened.id()));
        // The items lack the person's unused certificates for tenants and folders.
        String who = parsed.arguments().getFirst();
        boolean blocksPerson = who.startsWith("person:") && (parsed.has(BLOCK) || !logins.isEmpty())
            && scan.items().stream().anyMatch(item -> item.kind().equals("svid"));
        if (blocksPerson)
          exitCode = Math.max(exitCode, block(client, console, who, false, opened.id()));
        scan = logins.isEmpty() && !blocksPerson ? scan : calls.get(opened.id());
      }
      printer.print(scan, false);
      // A stored incident tracks its gaps, but a preview is a report.
      boolean isIncomplete = scan.items().stream()
          .filter(item -> item.kind().equals("gap") && item.resolution() == null)
          .anyMatch(gap -> parsed.has(DRY_RUN) || gap.name().startsWith(AuditGap.IDENTITY_UNKNOWN));
      return Math.max(exitCode, isIncomplete ? ExitCode.INCOMPLETE : ExitCode.OK);
    };
  }

  private static Call prepareValueCall(ParsedArguments parsed, TimeRangeFlags period, Console console)
      throws CommandException {
    // The parser's own error for a repeated flag would print its values.
    if (!parsed.arguments().isEmpty() || parsed.values(VALUE).size() > 1)
      throw CommandException.usage("an incident has one subject; give either WHO or one " + VALUE + ".");
    if (parsed.has(BLOCK) || period.until() != null)
      throw CommandException
          .usage(BLOCK + " and --until do not apply to a value, which is exposed until it is revoked.");
    Format format = Format.of(parsed);
    return new LeakedValueCall(new LeakedValueRequest(LeakedValueInput.read(parsed.values(VALUE).getFirst(), console),
        parsed.value(TENANT, ""), period.since(), parsed.value(REASON, ""), parsed.has(DRY_RUN), ""), console, format);
  }

  private static List<String> loginsToBlock(ParsedArguments parsed, Console console, IncidentCalls.Scan scan)
      throws CommandException {
    // For other subjects, scripts rely on --block leaving a workload's certificates alone.
    Set<String> kinds = parsed.arguments().getFirst().matches("(person|workload):.*")
        ? Set.of("login", "svid")
        : Set.of("login");
    if (parsed.has(BLOCK) && !kinds.contains("svid"))
      scan.items().stream().filter(item -> item.kind().equals("svid") && item.state() == IncidentItem.State.EXPOSED)
          .forEach(item -> console
              .notice("its certificates still work; a superuser can run 'spike auth block " + item.name() + "'"));
    List<String> logins = scan.items().stream()
        .filter(item -> kinds.contains(item.kind()) && item.state() == IncidentItem.State.EXPOSED && !item.covered())
        .map(IncidentItem::name).toList();
    if (parsed.has(BLOCK) && scan.items().stream().noneMatch(item -> kinds.contains(item.kind())))
      console.notice("nothing was blocked, because the subject has no login");
    return parsed.has(BLOCK) || (!logins.isEmpty()
        && Confirmation.offer(console.withOutputOnStderr(), "Block " + String.join(", ", logins) + "?"))
            ? logins
            : List.of();
  }

  /** Returns the exit code. One refusal must not leave the other logins open. */
  private static int block(SpikeClient client, Console console, String who, boolean isLogin, String incident) {
    List<String> warnings;
    boolean isComplete = true;
    try {
      if (isLogin) {
        BlockLoginRequest named = LoginArgument.parse(who);
        warnings = client
            .call(AuthEndpoints.BLOCK, new BlockLoginRequest(named.tenant(), named.issuer(), named.subject(), incident))
            .warnings();
      } else {
        BlockIdResponse response = client.call(AuthEndpoints.BLOCK_ID, new BlockIdRequest(who, incident));
        warnings = response.warnings();
        isComplete = AuditSubject.isId(who) || response.coversTenantRoles();
      }
    } catch (SpikeException | CommandException e) {
      console.notice("did not block " + who + ": " + e.getMessage());
      return ExitCode.CHANGES;
    }
    warnings.forEach(warning -> console.notice("warning: " + warning));
    console.notice(isComplete
        ? "blocked " + who
        : "incomplete: only the listed IDs are blocked, and no other certificate with this name, such as one for a"
            + " tenant or folder; repeat this after the upgrade");
    return isComplete ? ExitCode.OK : ExitCode.INCOMPLETE;
  }
}
