package io.spike.nexus.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.Limits;
import io.spike.api.ListNamesAnswer.Summary;
import io.spike.api.ListRotationsResponse;
import io.spike.api.Rotation;
import io.spike.api.SecretInfo;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.store.EventStore;
import io.spike.store.PageCursors;
import io.spike.store.log.LogState;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the secret names that the caller may see: all if it may list all, otherwise those that a policy lets it list or
 * read. Thread-safe.
 */
public final class SecretNames {

  /** Bounds the time that one page takes, however few of the secrets are listed. */
  private static final int MAX_SCANNED = 20_000;
  /** Vault's clients rarely paginate, so listing a folder may take longer. */
  private static final int FOLDER_SCAN_FACTOR = 5;
  private static final String TENANT_PATH_PREFIX = "tenants/";
  /** The maximum consecutive slashes. */
  private static final int MAX_SLASHES = 3;
  private static final int MAX_SIMILAR_PATHS = 5;
  private static final String SLASH = "/";
  /** No path starts with this character. */
  private static final String ENCRYPTED_CURSOR_PREFIX = "\u0001";
  /** Appended to a prefix, sorts after every path with that prefix. */
  private static final String MAX_CHAR = "\uffff";

  private final EventStore store;
  private final LogReader reader;
  private final MetadataReader metadata;
  private final int maxScannedPerPage;
  private final int maxScannedPerFolder;

  SecretNames(EventStore store, LogReader reader, MetadataReader metadata) {
    this(store, reader, metadata, MAX_SCANNED, FOLDER_SCAN_FACTOR * MAX_SCANNED);
  }

  /** With limits on how many secrets {@link #find} and {@link #folder} examine. */
  public SecretNames(EventStore store, LogReader reader, MetadataReader metadata, int maxScannedPerPage,
      int maxScannedPerFolder) {
    this.store = store;
    this.reader = reader;
    this.metadata = metadata;
    this.maxScannedPerPage = maxScannedPerPage;
    this.maxScannedPerFolder = maxScannedPerFolder;
  }

  /**
   * A listing request.
   *
   * @param recursive whether to list recursively, instead of one level with its folders
   * @param contains text that paths must contain, ignoring case
   * @param withDeleted whether to include secrets without a live version
   * @param after the last name of the previous page; empty for the first page
   * @param withSummary whether to describe the live secrets whose metadata the caller may read
   */
  public record Query(String prefix, boolean recursive, String contains, boolean withDeleted, String after,
      int limit, boolean withSummary) {

    /** Requests only names. */
    public Query(String prefix, boolean recursive, String contains, boolean withDeleted, String after, int limit) {
      this(prefix, recursive, contains, withDeleted, after, limit, false);
    }
  }

  /** A secret, or a folder if the path ends with a slash. */
  public record Name(String path, boolean folder, boolean deleted, @Nullable Summary summary) {}

  /** A page of names, in order; {@code next} is the cursor for the next page, empty for the last. */
  public record Page(List<Name> names, String next) {}

  /** A page of search results, in order; {@code next} as in {@link Page}. */
  public record Matches(List<SecretInfo> secrets, String next, List<String> skippedTenants) {}

  /** Narrows a scan to some of the visible secrets. */
  interface Selection {

    Selection ALL = (_, _) -> true;

    /** Called once for each candidate, in order. */
    boolean accept(String path, SecretState secret);

    default boolean includesDestroyed() {
      return false;
    }

    /** Whether the page must end although it is below its limit. */
    default boolean isFull() {
      return false;
    }
  }

  /**
   * The contents of a folder.
   *
   * @param names relative to the folder, in order; folders end with a slash
   * @param hasOmittedPaths whether the caller may see secrets there that are left out because Vault's clients cannot address them
   */
  public record Folder(List<String> names, boolean hasOmittedPaths) {}

  /** Go SPIKE's list: the paths of all secrets in the caller's scope, deleted ones included, in order. */
  public Result<List<String>> listAll(Call call) throws Exception {
    return reader.read(call, view -> view.paths(scopeRoot(call)));
  }

  /** A page of names, across tenants. */
  public Result<Page> find(Call call, Query query) throws Exception {
    return reader.read(call, view -> page(call, view, query, Selection.ALL));
  }

  /** A page of the live secrets that match {@code filter} and whose metadata the caller may read, across tenants. */
  public Result<Matches> search(Call call, String prefix, SecretFilter filter, String after, int limit)
      throws Exception {
    return reader.read(call, view -> {
      SearchResultCollector search = new SearchResultCollector(call, view.state(), filter,
          path -> filter.due() && isInOtherClosedTenant(call, view, prefix, path));
      String next = page(call, view, new Query(prefix, true, "", false, after, limit), search).next;
      return new Matches(search.matches(), next,
          SearchResultCollector.skippedTenants(call, view.state(), store, prefix));
    });
  }

  /** Whether an operator's search across tenants has reached a closed one, which the cluster's status does not count. */
  private static boolean isInOtherClosedTenant(Call call, ReadView view, String prefix, String path) {
    String tenant = TenantPath.parse(path).tenant();
    return call.principal().isAdministrator() && call.principal().scope().isEmpty()
        && !prefix.startsWith(TENANT_PATH_PREFIX + tenant + SLASH)
        && view.tenantNumber(tenant).map(view.state().tenants()::get)
            .filter(found -> found.settings().isEnabled(TenantSetting.CLOSED_TO_OPERATOR)).isPresent();
  }

  /** A page of the rotation rules of secrets whose metadata the caller may read, deleted and destroyed secrets included. */
  public Result<ListRotationsResponse> rotations(Call call, String prefix, String after) throws Exception {
    return reader.read(call, view -> {
      List<Rotation> found = new ArrayList<>();
      Page page = page(call, view, new Query(prefix, true, "", true, after, Limits.MAX_NAMES), new Selection() {
        @Override
        public boolean includesDestroyed() {
          return true;
        }

        @Override
        public boolean accept(String path, SecretState secret) {
          Rotation rotation = secret.rotation(path);
          return rotation != null && call.permissions().allows(Operation.SECRET_METADATA, path, view.state())
              && found.add(rotation);
        }
      });
      return new ListRotationsResponse(found, page.next,
          SearchResultCollector.skippedTenants(call, view.state(), store, prefix), null);
    });
  }

  Page page(Call call, ReadView view, Query query, Selection selection) throws Exception {
    String prefix = query.prefix.startsWith(scopeRoot(call)) ? query.prefix : scopeRoot(call);
    if (!prefix.startsWith(query.prefix)) {
      return new Page(List.of(), "");
    }
    Scan scan = new Scan(call, view, VersionSelection.CURRENT,
        new Query(prefix, query.recursive, query.contains, query.withDeleted, decryptCursor(query.after), query.limit,
            query.withSummary));
    boolean complete = scan.run(maxScannedPerPage, selection);
    return new Page(scan.names, complete ? "" : scan.isLastVisible ? scan.last : encryptCursor(scan.last));
  }

  /**
   * Lists a folder of one tenant as KV version 2 does, deleted secrets included.
   *
   * @param folder ends with a slash, or is empty for the whole tenant
   * @param after only greater names are listed; empty for all
   * @param limit 0 for none
   * @throws io.spike.nexus.access.DeniedException if the caller sees nothing there and may not know that the folder is empty
   */
  public Result<Folder> folder(Call call, String tenant, String folder, boolean recursive, String after, int limit)
      throws Exception {
    return folder(call, tenant, folder, recursive, after, limit, Selection.ALL);
  }

  /** Like {@link #folder}, but as KV version 1 does: only the secrets whose newest version is readable. */
  public Result<Folder> liveFolder(Call call, String tenant, String folder, boolean recursive, String after, int limit)
      throws Exception {
    return folder(call, tenant, folder, recursive, after, limit,
        (_, secret) -> secret.hasReadableNewest());
  }

  private Result<Folder> folder(Call call, String tenant, String folder, boolean recursive, String after, int limit,
      Selection selection) throws Exception {
    String root = (tenant.isEmpty() ? "" : TENANT_PATH_PREFIX + tenant + SLASH) + folder;
    int slash = recursive ? -1 : after.indexOf('/');
    String last = root + (slash < 0 ? after : after.substring(0, slash + 1) + MAX_CHAR);
    return reader.read(call, view -> {
      Scan scan = new Scan(call, view, VersionSelection.NEWEST, new Query(root, recursive, "", true, last, limit));
      if (!scan.run(maxScannedPerFolder, selection) && !scan.isFull()) {
        throw Failure.badRequest("too many names for one response: paginate with limit and after");
      }
      boolean isInCallerScope = call.principal().scope()
          .filter(scope -> !scope.auditor() && root.startsWith(scope.pathPrefix()))
          .isPresent();
      if (scan.names.isEmpty() && !scan.hasOmittedPaths && !scan.seesAll && !isInCallerScope
          && !call.permissions().allows(Operation.SECRET_LIST, root.isEmpty() ? SLASH : root, view.state())) {
        // Some clients delete their copy of whatever is reported as missing.
        call.permissions().deny("nothing below is visible");
      }
      return new Folder(scan.names.stream().map(name -> name.path.substring(root.length())).toList(),
          scan.hasOmittedPaths);
    });
  }

  private static String scopeRoot(Call call) {
    return call.principal().scope().map(Scope::pathPrefix).orElse("");
  }

  /** One walk over the paths after {@code query.after}. */
  private final class Scan {

    private final Call call;
    private final ReadView view;
    private final boolean isVaultListing;
    private final Query query;
    private final boolean seesAll;
    private final List<Name> names = new ArrayList<>();
    private String last;
    private boolean isLastVisible = true;
    private boolean hasOmittedPaths;

    Scan(Call call, ReadView view, VersionSelection selection, Query query) {
      this.call = call;
      this.view = view;
      this.isVaultListing = selection == VersionSelection.NEWEST;
      this.query = query;
      this.last = query.after;
      // A KV folder is not narrowed to the caller's scope beforehand.
      this.seesAll = call.permissions().allows(Operation.SECRET_LIST, ReservedPaths.SECRETS, view.state())
          && (!isVaultListing || call.principal().scope().isEmpty());
    }

    boolean isFull() {
      return query.limit != 0 && names.size() == query.limit;
    }

    /** Returns whether it reached the last path. */
    boolean run(int maxScanned, Selection selection) throws Exception {
      VisibleNames visible = VisibleNames.forPrefix(query.prefix, call, store, view.state());
      MetadataReader.Snapshot snapshot = metadata.snapshotFor(call, view);
      String text = query.contains.toLowerCase(Locale.ROOT);
      for (int scanned = 0; scanned < maxScanned && !isFull() && !selection.isFull(); scanned++) {
        Optional<String> next = view.firstPath(query.prefix, last.isEmpty() ? query.prefix : last + "\0");
        if (next.isEmpty()) {
          return true;
        }
        String path = next.get();
        if (isVaultListing && query.prefix.isEmpty() && path.startsWith(TENANT_PATH_PREFIX)) {
          // The root namespace does not contain the other tenants.
          last = TENANT_PATH_PREFIX + MAX_CHAR;
          continue;
        }
        last = path;
        boolean matches = text.isEmpty() || path.toLowerCase(Locale.ROOT).contains(text);
        isLastVisible = seesAll || (matches && visible.authorizeName(path));
        TenantPath tenantPath = TenantPath.parse(path);
        Optional<SecretState> secret = matches && isLastVisible
            ? view.tenantNumber(tenantPath.tenant()).map(tenant -> snapshot.secret(tenant, tenantPath.path()))
                .filter(found -> isListed(found) || selection.includesDestroyed())
            : Optional.empty();
        if (secret.isPresent() && selection.accept(path, secret.get())) {
          visible.recordDisclosure(path);
          add(path, secret.get());
        }
      }
      return false;
    }

    private boolean isListed(SecretState secret) {
      return isVaultListing
          ? secret.selectedVersionNumber(VersionSelection.NEWEST) != 0
          : secret.currentVersionNumber() != 0 || (query.withDeleted
              && secret.versions(VersionSelection.CURRENT).stream().anyMatch(version -> !version.isDestroyed()));
    }

    private void add(String path, SecretState secret) {
      int slash = query.recursive ? -1 : path.indexOf('/', query.prefix.length());
      if (isVaultListing && !isAddressable(path.substring(query.prefix.length()))) {
        hasOmittedPaths = true;
      } else if (slash < 0) {
        names.add(new Name(path, false, secret.currentVersionNumber() == 0, summary(path, secret)));
      } else {
        names.add(new Name(path.substring(0, slash + 1), true, false, null));
        last = names.getLast().path + MAX_CHAR;
      }
    }

    private @Nullable Summary summary(String path, SecretState secret) {
      if (!query.withSummary || secret.currentVersionNumber() == 0
          || !call.permissions().allows(Operation.SECRET_METADATA, path, view.state())) {
        return null;
      }
      SecretInfo info = secret.info(path);
      return new Summary(info.version(), info.lastUpdated(), info.expiryTime(), !secret.managedKeys(path).isEmpty(),
          info.renewal());
    }
  }

  /**
   * Vault's clients clean the paths that they join. A folder named {@code /} or {@code ./} would lead them back to its parent, and a
   * recursive listing would never end.
   */
  private static boolean isAddressable(String relative) {
    return Arrays.stream(relative.split(SLASH, -1))
        .noneMatch(segment -> segment.isEmpty() || segment.equals(".") || segment.equals(".."));
  }

  /** Hides the cursor, which may name a secret that the caller must not see. */
  private String encryptCursor(String path) {
    return ENCRYPTED_CURSOR_PREFIX
        + store.keys().cursors().encrypt(PageCursors.Purpose.SECRET_NAMES, path.getBytes(UTF_8));
  }

  private String decryptCursor(String after) throws Failure {
    if (!after.startsWith(ENCRYPTED_CURSOR_PREFIX)) {
      return after;
    }
    return store.keys().cursors()
        .decrypt(PageCursors.Purpose.SECRET_NAMES, after.substring(ENCRYPTED_CURSOR_PREFIX.length()))
        .map(path -> new String(path, UTF_8))
        .orElseThrow(() -> Failure.badRequest("after must be the 'next' value from a previous response"));
  }

  /** The failure for a missing secret; names an existing one that the caller probably meant. */
  public Failure secretNotFound(Call call, TenantPath tenantPath) {
    Optional<String> similar = findSimilarPaths(call, tenantPath).stream().findFirst();
    return similar.isEmpty() && isVisibleFolder(call, tenantPath.fullPath())
        ? Failure.notFound("there is no such secret; the path is a folder: list it with 'spike secret list'")
        : Failure.secretNotFound(similar);
  }

  /** Examines only the first few paths, so that a miss stays cheap. */
  private boolean isVisibleFolder(Call call, String path) {
    String prefix = path.endsWith(SLASH) ? path : path + SLASH;
    LogState state = store.state();
    return store.history().asOf(state.sequence()).firstPaths(prefix, prefix, MAX_SIMILAR_PATHS).stream()
        .anyMatch(child -> VisibleNames.isVisible(call, child, state) && isLive(child));
  }

  /** Up to a few full paths of live, visible secrets that differ from {@code tenantPath} only in slashes. */
  public List<String> findSimilarPaths(Call call, TenantPath tenantPath) {
    List<String> segments = Arrays.stream(tenantPath.path().split(SLASH)).filter(segment -> !segment.isEmpty())
        .toList();
    LogState state = store.state();
    String root = tenantPath.fullPath().substring(0, tenantPath.fullPath().length() - tenantPath.path().length());
    return segments.isEmpty()
        ? List.of()
        : slashVariants(state, root, segments, true)
            .filter(
                path -> !path.equals(tenantPath.fullPath()) && VisibleNames.isVisible(call, path, state)
                    && isLive(path))
            .limit(MAX_SIMILAR_PATHS).toList();
  }

  /**
   * The secret paths that continue {@code pathSoFar} with {@code segments}, with any slashes between them. Each step
   * checks that some path has the prefix, so only existing branches are searched.
   */
  private Stream<String> slashVariants(LogState state, String pathSoFar, List<String> segments, boolean first) {
    return slashes(first ? 0 : 1).map(slashes -> pathSoFar + slashes + segments.getFirst())
        .filter(path -> store.secrets().firstPath(path, path, state).isPresent())
        .flatMap(path -> segments.size() > 1
            ? slashVariants(state, path, segments.subList(1, segments.size()), false)
            : slashes(0).map(path::concat)
                .filter(end -> store.secrets().firstPath(end, end, state).filter(end::equals).isPresent()));
  }

  private static Stream<String> slashes(int minCount) {
    return IntStream.rangeClosed(minCount, MAX_SLASHES).mapToObj(SLASH::repeat);
  }

  private boolean isLive(String path) {
    TenantPath tenantPath = TenantPath.parse(path);
    return store.tenants().number(tenantPath.tenant())
        .filter(tenant -> metadata.latest().secret(tenant, tenantPath.path()).currentVersionNumber() != 0)
        .isPresent();
  }
}
