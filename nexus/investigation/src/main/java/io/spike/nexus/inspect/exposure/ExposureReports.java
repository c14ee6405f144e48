package io.spike.nexus.inspect.exposure;

import io.spike.api.ScanProgress;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.nexus.access.Principal;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.MetadataReader;
import io.spike.store.EventStore;
import io.spike.store.StoredSecrets;
import io.spike.store.index.IndexReader;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import io.spike.store.transit.TransitAction;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the reports on who knows which secret, which share one route. A caller confined to a tenant sees only that
 * tenant. Thread-safe.
 */
public final class ExposureReports {

  /** Starts a cursor that repeats a page. */
  private static final String REPEAT = "\0";

  private final ExposurePage.Sources sources;

  public ExposureReports(AuditTrail trail, AccessRules rules, MetadataReader metadata, ValueSplitter values) {
    this.sources = new ExposurePage.Sources(trail, rules, metadata, values, new ValueIndexCache(rules.store(), values));
  }

  /** Returns a page of the report on the request's secret, on its identity or, without either, on rotation debt. */
  public Result<SecretUsesAnswer> find(Call call, SecretUsesRequest request) throws Exception {
    if (!request.path().isEmpty()) {
      call.permissions().requireWithinScope(request.path());
    }
    AuditTrail trail = sources.trail();
    AuditTrail.Query<SecretUsesAnswer> query = (indexReader, view) -> page(call.principal(),
        trail.visibleTenant(call, null), request, indexReader, view);
    // The other reports have flushed all journals by now.
    return request.path().isEmpty() || isKeyPath(request.path()) || request.hint()
        ? trail.run(call, query)
        : trail.runWithOpenCounts(call, request.after().equals(REPEAT) ? "" : request.after(), query);
  }

  /**
   * The same for a viewer that is already authorized.
   *
   * @param tenant the only tenant that it may see; null for all
   */
  public SecretUsesAnswer page(Principal viewer, @Nullable Integer tenant, SecretUsesRequest request,
      IndexReader indexReader, ReadView view) throws Failure {
    boolean namesIdentity = !request.actor().isEmpty() || !request.login().isEmpty();
    String after = request.after().startsWith(REPEAT) ? request.after().substring(1) : request.after();
    ExposurePage page = new ExposurePage(sources, viewer, tenant, view, request.after(after), indexReader,
        request.after().isEmpty());
    try {
      if (!request.path().isEmpty()) {
        return new WhoReadReport(page, new KeyUsersReport(page, sources.trail(), indexReader)).find();
      }
      if (namesIdentity) {
        return new BlastRadiusReport(page, sources.rules().store()).find();
      }
      SecretUsesAnswer debt = new RotationDebtReport(page, sources.rules().callers(), indexReader).find(viewer, view);
      return request.progress() && !debt.next().isEmpty() ? debt.withProgress(pathProgress(viewer, debt.next())) : debt;
    } catch (ValueIndexCache.PendingException _) {
      // An empty page keeps each request short, however many secrets there are.
      return new SecretUsesAnswer(List.of(), REPEAT + after, null, List.of(), request.login(), true)
          .withProgress(request.progress() ? valueProgress(viewer) : null);
    }
  }

  /** Whether a full path stands for the use of a transit key or of the cipher. */
  public static boolean isKeyPath(String path) {
    return TransitAction.ofFullPath(path).isPresent()
        || TenantPath.find(path).filter(inTenant -> inTenant.path().equals(ReservedPaths.CIPHER)).isPresent();
  }

  private ScanProgress pathProgress(Principal viewer, String lastPath) {
    String prefix = viewer.scope().map(Scope::pathPrefix).orElse("");
    StoredSecrets secrets = sources.rules().store().secrets();
    return new ScanProgress("secrets", secrets.countPaths(prefix, lastPath + "\0"),
        secrets.countPaths(prefix, prefix + Character.MAX_VALUE));
  }

  /** How far this node has read the values that an authorized viewer's reports cover; null if it is not reading them. */
  public @Nullable ScanProgress valueProgress(Principal viewer) {
    if (viewer.scope().isEmpty()) {
      return sources.valueIndexes().progress(null);
    }
    // The index of a tenant also counts what is outside a nested scope.
    return viewer.scope().filter(scope -> scope.pathPrefix().equals("tenants/" + scope.tenant() + "/"))
        .flatMap(scope -> sources.rules().store().tenants().number(scope.tenant()))
        .map(sources.valueIndexes()::progress).orElse(null);
  }

  /**
   * Starts a scan of values for a background thread. Decrypts nothing until the result is used.
   *
   * @param tenant the only tenant to search, null for all; the caller must be allowed to see it
   * @param disregardsMarks accepts the full path of a secret whose non-secret marks do not count, and the root of a
   *     tenant ({@code tenants/NAME/} or empty) whose tenant-wide marks do not
   */
  public ExposedValues values(Principal viewer, ReadView view, IndexReader indexReader, @Nullable Integer tenant,
      BiPredicate<String, String> disregardsMarks) {
    return values(viewer, view, indexReader, tenant, disregardsMarks, _ -> true);
  }

  /** The same, but it looks for copies only at the full paths that {@code listsCopiesIn} accepts. */
  public ExposedValues values(Principal viewer, ReadView view, IndexReader indexReader, @Nullable Integer tenant,
      BiPredicate<String, String> disregardsMarks, Predicate<String> listsCopiesIn) {
    EventStore store = sources.rules().store();
    ExportedSecretFinder exports = new ExportedSecretFinder(store, indexReader, 0, 0);
    return new ExposedValues(
        new ValueComparison(sources, viewer, sources.rules().evaluator(view),
            ComparisonOptions.ofScan(disregardsMarks, listsCopiesIn),
            new MoveFinder(store, indexReader, tenant),
            () -> sources.valueIndexes().await(tenant),
            path -> Stream.concat(indexReader.usesOf(path).stream(), exports.of(path, _ -> true).stream()).toList()));
  }
}
