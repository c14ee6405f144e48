package io.spike.nexus.secret;

import io.spike.api.AsOf;
import io.spike.api.UndoPlanRequest;
import io.spike.api.UndoPlanResponse;
import io.spike.api.UndoStep;
import io.spike.api.secret.PendingPaths;
import io.spike.api.text.ShellWord;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.PositionException;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Plans an undo. The caller carries it out with ordinary requests, so an undo is authorized, limited and audited like
 * any other change. Thread-safe.
 */
public record UndoService(EventStore store, LogReader reader, MetadataReader metadata, SecretNames names,
    ManagedKeyWarnings managedKeyWarnings) {

  private static final int MAX_SECRETS = 500;
  private static final int MAX_ENTRIES = 20_000;

  public Result<UndoPlanResponse> plan(Call call, UndoPlanRequest request) throws Exception {
    if (call.mode().asOf() != null) {
      throw Failure.badRequest("an undo is planned on the current state; send the earlier time in 'to'");
    }
    return reader.read(call, view -> {
      Page page = new Page(call, view, request);
      String next = names.page(call, view,
          new SecretNames.Query(request.prefix(), true, "", true, request.after(), MAX_SECRETS), page).next();
      if (next.isEmpty()) {
        SearchResultCollector.skippedTenants(call, view.state(), store, request.prefix())
            .forEach(tenant -> page.unchecked.add("tenants/" + tenant + "/"));
      }
      return new UndoPlanResponse(page.steps, page.checked, page.unchecked, page.warnings, next, null);
    });
  }

  private final class Page implements SecretNames.Selection {

    private final Call call;
    private final ReadView view;
    private final UndoPlanRequest request;
    private final long from;
    private final OptionalLong until;
    private final ChangeFinder finder;
    private final UndoStepPlanner planner;
    private final List<UndoStep> steps = new ArrayList<>();
    private final List<String> unchecked = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private long checked;

    Page(Call call, ReadView view, UndoPlanRequest request) throws PositionException, Failure {
      this.call = call;
      this.view = view;
      this.request = request;
      this.from = sequenceOf(request.to()).orElse(0);
      this.until = sequenceOf(request.until());
      if (until.orElse(from) < from) {
        throw Failure.badRequest("'until' is before the point to roll back to; swap them");
      }
      this.finder = new ChangeFinder(store, metadata, from);
      this.planner = new UndoStepPlanner(store, metadata, managedKeyWarnings, call, view.state(), request, finder,
          new RestorePlanner(store, metadata, request.prefix(), warnings::add));
    }

    private OptionalLong sequenceOf(String moment) throws PositionException {
      return moment.isEmpty()
          ? OptionalLong.empty()
          : OptionalLong.of(reader.asOf(view.state(), AsOf.parse(moment)).sequence());
    }

    @Override
    public boolean includesDestroyed() {
      return true;
    }

    @Override
    public boolean isFull() {
      return finder.entriesRead() >= MAX_ENTRIES;
    }

    @Override
    public boolean accept(String fullPath, SecretState secret) {
      Secret stored = Objects.requireNonNull(secret.stored());
      if (!call.permissions().allows(Operation.SECRET_METADATA, fullPath, view.state())) {
        // The list permission reveals neither whether a secret has changed, nor the names of destroyed ones.
        return stored.versions().stream().anyMatch(Secret.Version::hasValue) && unchecked.add(fullPath);
      }
      checked++;
      TenantPath path = TenantPath.parse(fullPath);
      int tenant = view.tenantNumber(path.tenant()).orElseThrow();
      Optional<ChangeFinder.Found> change = request.deletions()
          // The rotation controller deletes its pending values routinely, which must not count as the latest deletion.
          ? finder.findDeletion(tenant, path.path(), stored)
              .filter(_ -> !PendingPaths.isEnclosedBy(request.prefix(), fullPath))
          : finder.findChanges(stored, until, request.actor());
      change.ifPresent(found -> steps.add(planner.plan(tenant, fullPath, secret, found)));
      if (!request.deletions() && stored.firstSequence() <= from && secret.metadataSequence() > from
          && !editableMetadata(secret).equals(editableMetadata(metadata.secretAt(tenant, path.path(), from)))) {
        warnings.add(fullPath + ": its metadata has changed, and is not rolled back; see 'spike secret metadata get "
            + ShellWord.of(fullPath) + " --as-of " + request.to() + "'");
      }
      return true;
    }

    private static List<Object> editableMetadata(SecretState secret) {
      MetadataFields fields = secret.metadata();
      return List.of(fields.attributes(), fields.customMetadata(), fields.maxVersions(), fields.isCasRequired(),
          secret.lifetime());
    }
  }
}
