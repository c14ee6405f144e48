package io.spike.nexus.inspect.exposure;

import io.spike.api.SecretUse;
import io.spike.api.SecretUse.State;
import io.spike.api.SecretUsesAnswer;
import io.spike.identity.Role;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.inspect.access.UnconfirmedGroups;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.log.ReadView;
import io.spike.store.index.IndexReader;
import io.spike.store.index.SecretUseSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the current values that are known to an identity that has lost read access. For one page; not thread-safe. */
final class RotationDebtReport {

  /** Secrets scanned per response. */
  private static final int MAX_SECRETS = 5_000;
  /** Less than a client's timeout for one attempt. A client that has gone requests no further page. */
  private static final Duration TIME_LIMIT = Duration.ofSeconds(3);
  /** Each page has fixed costs. */
  private static final int MIN_SECRETS = 500;
  /** Each page looks for their sources again, which for more secrets takes longer than a scan of all. */
  private static final int MAX_TRACED = 500;

  private final ExposurePage page;
  private final KnownCallers callers;
  private final BlockedUseFinder blockedUses;
  private final UnconfirmedGroups unconfirmed = new UnconfirmedGroups();

  RotationDebtReport(ExposurePage page, KnownCallers callers, IndexReader indexReader) {
    this.page = page;
    this.callers = callers;
    this.blockedUses = new BlockedUseFinder(indexReader, page.range.tenant(), page.range.since(), page.range.until(),
        callers);
  }

  SecretUsesAnswer find(Principal viewer, ReadView view) {
    String pathPrefix = viewer.scope().map(Scope::pathPrefix).orElse("");
    List<SecretUse> uses = new ArrayList<>();
    String last = page.request.after();
    String from = last.isEmpty() ? pathPrefix : last + "\0";
    List<String> paths = findPathsConcerned(view, pathPrefix)
        .map(all -> all.tailSet(from).stream().filter(path -> path.startsWith(pathPrefix)).limit(MAX_SECRETS).toList())
        .orElseGet(() -> view.firstPaths(pathPrefix, from, MAX_SECRETS));
    long started = System.nanoTime();
    int scanned = 0;
    for (int i = 0; i < paths.size(); i++) {
      String path = paths.get(i);
      // In chunks, because the page can end early.
      if (i % MIN_SECRETS == 0) {
        page.prefetchUses(paths.subList(i, Math.min(paths.size(), i + MIN_SECRETS)));
      }
      // Any other secret can be the source of a copy in a requested one.
      boolean isRequested = page.request.includes(path);
      if (!isRequested && !page.request.followsCopies()) {
        continue;
      }
      List<SecretUseSummary> revoked = new ArrayList<>();
      List<SecretUseSummary> allowed = new ArrayList<>();
      for (SecretUseSummary use : page.usesInRange(path)) {
        KnownCallers.RecordedCaller caller = page.callerOf(use).orElse(null);
        if (caller == null || !page.mayRead(caller.principal(), path)) {
          revoked.add(use);
          continue;
        }
        revoked.addAll(blockedUses.within(use, caller.principal()));
        // A superuser may read every copy that a report can link.
        if (!caller.principal().has(Role.SUPERUSER)) {
          allowed.add(use);
        }
        if (dependsOnUnconfirmedGroups(caller, path) && !currentUses(path, List.of(use)).isEmpty()) {
          unconfirmed.add(caller);
        }
      }
      if (isRequested) {
        uses.addAll(currentUses(path, revoked));
      }
      if (page.request.followsCopies()) {
        page.copies.follow(path, revoked, this::lacksAccessToCopy);
        page.copies.followIfDeleted(path, allowed, this::lacksAccessToCopy);
      }
      if (page.copies.isPageFull()
          || (++scanned >= MIN_SECRETS && System.nanoTime() - started > TIME_LIMIT.toNanos())) {
        return toResponse(uses, path);
      }
    }
    return toResponse(uses, paths.size() < MAX_SECRETS ? "" : paths.getLast());
  }

  /** For a hint about a few secrets: those, and their possible sources. Empty if all secrets are to be scanned. */
  private Optional<SortedSet<String>> findPathsConcerned(ReadView view, String scope) {
    if (!page.request.hint() || page.request.within().isEmpty()
        || !page.request.within().stream().allMatch(each -> (each + "/").startsWith(scope))) {
      return Optional.empty();
    }
    List<String> requested = page.request.within().stream().flatMap(each -> {
      String folder = each.endsWith("/") ? each : each + "/";
      return Stream.concat(view.firstPath(each, each).filter(each::equals).stream(),
          view.firstPaths(folder, folder, MAX_TRACED + 1).stream());
    }).toList();
    return requested.size() > MAX_TRACED
        ? Optional.empty()
        : page.copies.findPossibleSources(requested)
            .map(sources -> Stream.concat(requested.stream(), sources).collect(Collectors.toCollection(TreeSet::new)));
  }

  /** Reports a gap if the identity's access to the copy depends on unconfirmed groups. */
  private boolean lacksAccessToCopy(SecretUseSummary use, String path) {
    Optional<KnownCallers.RecordedCaller> reader = page.callerOf(use)
        .filter(caller -> page.mayRead(caller.principal(), path));
    reader.filter(caller -> dependsOnUnconfirmedGroups(caller, path))
        .ifPresent(caller -> unconfirmed.add(caller));
    return reader.isEmpty();
  }

  private List<SecretUse> currentUses(String path, List<SecretUseSummary> uses) {
    return page.describeUsesOfPath(path, uses).stream().filter(use -> use.state() == State.CURRENT).toList();
  }

  private boolean dependsOnUnconfirmedGroups(KnownCallers.RecordedCaller caller, String path) {
    return !caller.hasConfirmedGroups() && caller.principal().grantees().size() > 1
        && !page.mayRead(callers.assumingGroups(caller.principal(), List.of()), path);
  }

  private SecretUsesAnswer toResponse(List<SecretUse> uses, String next) {
    return page.toResponse(uses, next, unconfirmed.appendTo(blockedUses.appendGapTo(page.gaps())));
  }
}
