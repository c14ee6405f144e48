package io.spike.cli.audit;

import static io.spike.api.SecretUsesRequest.isWithin;

import io.spike.api.AuditGap;
import io.spike.api.ListNamesRequest;
import io.spike.api.ResolveSubjectResponse;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesRequest;
import io.spike.cli.auditfilter.AuditSubject;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects rows of the rotation debt. An empty criterion matches all rows. */
record DebtFilter(List<String> paths, String actor, String login) {

  static final DebtFilter NONE = new DebtFilter(List.of(), "", "");

  private static final String PATH = "--path";
  private static final String ACTOR = "--actor";
  private static final String LOGIN = "--login";

  static Command addTo(Command command) {
    return command
        .with(Flag.value("PATH", "only this secret, or the secrets in this folder; repeatable", PATH).repeatable())
        .with(Flag.value("SUBJECT", "only what this identity knows, spelled as in 'spike access grant'", ACTOR))
        .with(Flag.value("LOGIN", "only what this login knows, such as sso:ann@example.org", LOGIN));
  }

  static DebtFilter of(ParsedArguments parsed) throws CommandException {
    String login = parsed.value(LOGIN, "");
    if (parsed.has(LOGIN) && !AuditSubject.isLogin(login))
      throw CommandException.usage(LOGIN + " must have the form ISSUER:SUBJECT, such as sso:ann@example.org.");
    return new DebtFilter(parsed.values(PATH),
        parsed.has(ACTOR) ? AuditSubject.parse(parsed.value(ACTOR, "")).text() : "", login);
  }

  /** Returns the filter that the server makes of the actor, which the following methods need. */
  DebtFilter resolve(SpikeClient client) throws CommandException {
    ResolveSubjectResponse subject = new AuditSubject(actor).resolve(client, login);
    return new DebtFilter(paths, subject.actor(), subject.login());
  }

  /** Leaves the paths to the server. {@link #select} applies them too, because an earlier release does not. */
  SecretUsesRequest narrow(SecretUsesRequest debt) {
    return paths.size() > SecretUsesRequest.MAX_WITHIN ? debt : debt.withinPaths(paths);
  }

  /** @param usesOf finds the uses of an actor or a login, because a row names only a SPIFFE ID, which logins can share */
  List<SecretUse> select(List<SecretUse> debt, BiFunction<String, String, List<SecretUse>> usesOf) {
    return debt.stream().filter(use -> !AuditSubject.isId(actor) || use.actor().equals(actor))
        .filter(use -> paths.isEmpty() || paths.stream().anyMatch(path -> isWithin(use.path(), path)))
        .filter(isKnownTo(AuditSubject.isId(actor) ? "" : actor, "", usesOf).and(isKnownTo("", login, usesOf)))
        .toList();
  }

  private static Predicate<SecretUse> isKnownTo(String subject, String login,
      BiFunction<String, String, List<SecretUse>> usesOf) {
    if (subject.isEmpty() && login.isEmpty())
      return _ -> true;
    Set<List<String>> known = usesOf.apply(subject, login).stream()
        .filter(use -> use.state() == SecretUse.State.CURRENT).map(DebtFilter::key).collect(Collectors.toSet());
    return use -> known.contains(key(use));
  }

  /** Reports each criterion that names nothing, so that a typing error does not look like an empty debt. */
  void reportUnknown(SpikeClient client, List<SecretUse> debt, AuditGapCollector gaps) {
    if (AuditSubject.isId(actor) && debt.stream().noneMatch(use -> use.actor().equals(actor)))
      client.audit().onGap(gaps).uses(new SecretUsesRequest("", actor, null, null, "", List.of(), ""));
    List<String> unknown = paths.stream()
        .filter(path -> debt.stream().noneMatch(use -> isWithin(use.path(), path)) && !exists(client, path)).toList();
    if (!unknown.isEmpty())
      gaps.accept(new AuditGap(AuditGap.PATH_UNKNOWN, "", "no secret that you can list is at or under "
          + String.join(", ", unknown) + "; check the spelling of " + PATH));
  }

  private static boolean exists(SpikeClient client, String path) {
    try {
      return Stream.of(path, path + "/")
          .flatMap(prefix -> client.names(new ListNamesRequest(prefix, true, "", true, "", 1)).names().stream())
          .anyMatch(name -> isWithin(name.path(), path));
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.UNAVAILABLE || e.kind() == SpikeException.Kind.NOT_READY)
        throw e;
      return false;
    }
  }

  /** A login's uses have one row for a whole exported tenant. */
  private static List<String> key(SecretUse use) {
    return use.exported() && use.source() == null
        ? List.of(use.actor(), use.path().replaceFirst("^(tenants/[^/]+/).*", "$1"))
        : List.of(use.actor(), use.path(), Long.toString(use.version()));
  }
}
