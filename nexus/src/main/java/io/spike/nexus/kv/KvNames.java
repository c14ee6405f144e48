package io.spike.nexus.kv;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Reader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.VisibleNames;
import io.spike.store.EventStore;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Names of secrets below a path, deleted ones included, as far as the caller may see them. Thread-safe. */
public final class KvNames {

  private static final int MAX_SCANNED = 100_000;
  private static final String TENANTS = "tenants/";
  /** Behind everything that begins with the text before it. */
  private static final String LAST = "\uffff";

  private final EventStore store;
  private final Reader reader;
  private final MetadataReader terms;
  private final int maxScanned;

  /** Of this store. */
  public KvNames(EventStore store, Reader reader) {
    this(store, reader, MAX_SCANNED);
  }

  /** The same with another bound on how many secrets one answer looks at. */
  public KvNames(EventStore store, Reader reader, int maxScanned) {
    this.maxScanned = maxScanned;
    this.store = store;
    this.reader = reader;
    this.terms = new MetadataReader(store);
  }

  /**
   * Which names are wanted.
   *
   * @param below a folder, ending with a slash, or empty for all of the tenant
   * @param deep all below, instead of one level with its folders
   * @param after names that are greater alone; empty: all
   * @param limit how many at most; 0: all
   */
  public record Wanted(String tenant, String below, boolean deep, String after, int limit) {

    /** What all their SPIKE paths begin with. */
    String root() {
      return (tenant.isEmpty() ? "" : TENANTS + tenant + "/") + below;
    }
  }

  /**
   * What is below a folder.
   *
   * @param names relative to the folder, in order; folders end with a slash
   * @param omitted whether the caller may see secrets there that are left out, because Vault's clients cannot address them
   */
  public record Listing(List<String> names, boolean omitted) {}

  /** The names of {@link #list}. */
  public Result<List<String>> find(Call call, Wanted wanted) throws Exception {
    Result<Listing> listing = list(call, wanted);
    return new Result<>(listing.value().names(), listing.position());
  }

  /**
   * Lists a folder.
   *
   * @throws io.spike.nexus.access.DeniedException where there is nothing that the caller may see, and he may not know that
   */
  public Result<Listing> list(Call call, Wanted wanted) throws Exception {
    return reader.read(call, view -> names(call, view, wanted));
  }

  /**
   * Clients clean the paths that they join. A folder named {@code /} or {@code ./} would lead them back to its parent, and a recursive
   * listing would never end.
   */
  private static boolean isAddressable(String relative) {
    return Arrays.stream(relative.split("/", -1))
        .noneMatch(segment -> segment.isEmpty() || segment.equals(".") || segment.equals(".."));
  }

  private Listing names(Call call, ReadView view, Wanted wanted) throws Exception {
    String root = wanted.root();
    VisibleNames visible = VisibleNames.below(root, call, store, view.state());
    boolean all = call.rights().allow(Operation.SECRET_LIST, ReservedPaths.SECRETS, view.state())
        && call.principal().scope().isEmpty();
    List<String> names = new ArrayList<>();
    boolean omitted = false;
    String from = root + wanted.after;
    for (int looked = 0; looked < maxScanned; looked++) {
      Optional<String> next = view.firstPath(root, from);
      if (next.isEmpty()) {
        return new Listing(omitted ? names : allowed(call, view, root, all, names), omitted);
      }
      String path = next.get();
      if (root.isEmpty() && path.startsWith(TENANTS)) {
        // Other tenants' are not the system tenant's.
        from = TENANTS + LAST;
        continue;
      }
      String name = path.substring(root.length());
      int slash = wanted.deep ? -1 : name.indexOf('/');
      name = slash < 0 ? name : name.substring(0, slash + 1);
      boolean isWanted = !name.isEmpty() && name.compareTo(wanted.after) > 0;
      if (slash >= 0 && !isWanted) {
        from = root + name + LAST;
        continue;
      }
      from = path + "\0";
      if (isWanted && (all || visible.has(path)) && isThere(view, path)) {
        visible.tells(path);
        if (!isAddressable(path.substring(root.length()))) {
          omitted = true;
          continue;
        }
        names.add(name);
        from = slash < 0 ? from : root + name + LAST;
        if (names.size() == wanted.limit) {
          return new Listing(names, omitted);
        }
      }
    }
    throw Failure.badRequest("there are more names than one answer holds: ask for pages with limit and after");
  }

  /** Who may not look here is not told that there is nothing: some delete what is not there. */
  private static List<String> allowed(Call call, ReadView view, String root, boolean all, List<String> names)
      throws Exception {
    boolean own = call.rights().access().principal().scope()
        .filter(scope -> !scope.auditor() && root.startsWith(scope.root())).isPresent();
    if (names.isEmpty() && !all && !own && !call.rights().allow(Operation.SECRET_LIST, root.isEmpty() ? "/" : root,
        view.state())) {
      call.rights().deny("nothing below is visible");
    }
    return names;
  }

  private boolean isThere(ReadView view, String path) {
    TenantPath place = TenantPath.parse(path);
    return view.tenant(place.tenant()).filter(tenant -> store.secret(tenant, place.path()).map(Secret::highest)
        .filter(highest -> highest > terms.ofSecret(tenant, place.path()).terms().removed()).isPresent()).isPresent();
  }
}
