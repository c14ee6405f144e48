package io.spike.cli.auth;

import io.spike.api.ResolveSubjectRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import io.spike.identity.SpiffeId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Applies a block or a revocation to all that the server finds for a subject. One failure must not leave the rest open. */
final class SubjectTargets {
  /** Changes one login or ID. */
  interface Change {
    void apply() throws CommandException;
  }

  final ResolveSubjectResponse subject;
  private final Console console;
  private final List<String> failures = new ArrayList<>();
  private final Set<String> gaps = new LinkedHashSet<>();
  private @Nullable SpikeException firstFailure;
  private boolean hasSucceeded;

  private SubjectTargets(ResolveSubjectResponse subject, Console console) {
    this.subject = subject;
    this.console = console;
    subject.gaps().forEach(gap -> gaps.add(gap.message()));
  }

  /** Rejects what needs no server to be rejected. */
  static String requireName(String who) throws CommandException {
    if (who.regionMatches(true, 0, "spiffe:", 0, "spiffe:".length())) {
      try {
        return SpiffeId.parse(EscapedIds.fromReadable(who)).toString();
      } catch (IllegalArgumentException e) {
        throw CommandException.usage("invalid SPIFFE ID: " + e.getMessage() + ".");
      }
    }
    if (who.contains("*") || !(who.contains(":") || who.contains("@")))
      throw CommandException.usage("name one identity, without wildcards, as in 'spike access grant'; find a login"
          + " with 'spike audit query --group-by login'.");
    return who;
  }

  /** @param isLifting whether the change gives access back, which must work for any name that was once blocked */
  static SubjectTargets resolve(SpikeClient client, Console console, String who, boolean isLifting)
      throws CommandException {
    if (who.startsWith("spiffe://"))
      return new SubjectTargets(literal(who, ""), console);
    ResolveSubjectResponse subject;
    try {
      subject = client.call(PolicyEndpoints.RESOLVE_SUBJECT, new ResolveSubjectRequest(who));
    } catch (SpikeException e) {
      // The pilot of a suspended tenant can revoke access, but not query.
      if (e.kind() != SpikeException.Kind.CLOSED || !who.contains(":"))
        throw e;
      return new SubjectTargets(literal("", who), console);
    }
    if (!subject.obstacle().isEmpty() && !(isLifting && subject.logins().size() == 1))
      throw CommandException.usage(subject.obstacle() + ".");
    if (!subject.logins().isEmpty() || !subject.spiffeIds().isEmpty())
      return new SubjectTargets(subject, console);
    // A node of the previous release returns only a filter.
    if (subject.login().contains("*"))
      throw CommandException.usage("the cluster must be upgraded for this name; write a login as ISSUER:SUBJECT.");
    SubjectTargets targets = new SubjectTargets(literal(subject.actor(), subject.login()), console);
    if (!isLifting)
      targets.addGap("the node is not upgraded yet, so this may not cover the subject's other logins and certificates,"
          + " or a CI project's jobs; repeat this after the upgrade");
    return targets;
  }

  /** Notes what a change does not cover. */
  void addGap(String message) {
    gaps.add(message);
  }

  private static ResolveSubjectResponse literal(String id, String login) {
    return new ResolveSubjectResponse(id, login, null, id.isEmpty() ? List.of() : List.of(id),
        login.isEmpty() ? List.of() : List.of(login), List.of(), List.of(), "");
  }

  /** @param mayBeAbsent whether there is nothing to do if the server does not find it, as long as it finds another */
  void apply(String target, boolean mayBeAbsent, Change change) throws CommandException {
    try {
      change.apply();
      hasSucceeded = true;
    } catch (SpikeException e) {
      firstFailure = firstFailure == null ? e : firstFailure;
      if (!mayBeAbsent || e.kind() != SpikeException.Kind.NOT_FOUND)
        failures.add("nothing changed for " + target + ": " + e.getMessage());
    }
  }

  /** Throws if nothing has changed; otherwise reports what is left, and returns the exit code. */
  int finish() {
    if (!hasSucceeded && firstFailure != null)
      throw firstFailure;
    failures.forEach(console::notice);
    gaps.forEach(gap -> console.notice("incomplete: " + gap));
    return !failures.isEmpty() ? ExitCode.CHANGES : gaps.isEmpty() ? ExitCode.OK : ExitCode.INCOMPLETE;
  }
}
