package io.spike.nexus.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.log.Reader;
import io.spike.store.EventStore;
import io.spike.store.log.LogState;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds secrets by their paths, as far as the caller may see them: all where it may list all, else those that a policy lets it list
 * or read. Thread-safe.
 */
public final class SecretNames {

  /** One page looks at no more, so that none takes long, however many are not shown. */
  private static final int MAX_SCANNED = 20_000;
  /** Of slashes that follow each other. */
  private static final int MAX_SLASHES = 3;
  private static final int MAX_NEIGHBOURS = 5;
  private static final String SLASH = "/";
  /** No path begins so. */
  private static final String CLOSED = "\u0001";
  /** Behind everything that begins with the text before it. */
  private static final String LAST = "\uffff";

  private final EventStore store;
  private final Reader reader;
  private final MetadataReader terms;
  private final int maxScanned;

  /** Of this store. */
  public SecretNames(EventStore store, Reader reader) {
    this(store, reader, MAX_SCANNED);
  }

  /** The same with another bound on what one page looks at. */
  public SecretNames(EventStore store, Reader reader, int maxScanned) {
    this.store = store;
    this.reader = reader;
    this.terms = new MetadataReader(store);
    this.maxScanned = maxScanned;
  }

  /**
   * Which names are wanted.
   *
   * @param prefix of their paths
   * @param deep all below, instead of one level with its folders
   * @param contains text that paths have, in any case
   * @param withDeleted those without a live version as well
   * @param after the last of the page before; empty for the first page
   * @param limit of the page
   */
  public record Wanted(String prefix, boolean deep, String contains, boolean withDeleted, String after, int limit) {}

  /** A secret, or, its path ending with a slash, a folder of them. */
  public record Name(String path, boolean folder, boolean deleted) {}

  /**
   * Some names, in order.
   *
   * @param next what the next page begins after; empty where this is the last
   */
  public record Page(List<Name> names, String next) {}

  /** A page of names. */
  public Result<Page> find(Call call, Wanted wanted) throws Exception {
    return reader.read(call, view -> page(call, view, wanted));
  }

  private Page page(Call call, ReadView view, Wanted wanted) throws Exception {
    String root = call.principal().scope().map(Scope::root).orElse("");
    String prefix = wanted.prefix.startsWith(root) ? wanted.prefix : root;
    if (!prefix.startsWith(wanted.prefix)) {
      return new Page(List.of(), "");
    }
    VisibleNames visible = VisibleNames.below(prefix, call, store, view.state());
    boolean all = call.rights().allow(Operation.SECRET_LIST, ReservedPaths.SECRETS, view.state());
    String text = wanted.contains.toLowerCase(Locale.ROOT);
    List<Name> names = new ArrayList<>();
    Map<Integer, MetadataFields> ofAll = new HashMap<>();
    String last = opened(wanted.after);
    boolean isShown = true;
    for (int looked = 0; looked < maxScanned; looked++) {
      Optional<String> next = view.firstPath(prefix, last.isEmpty() ? prefix : last + "\0");
      if (next.isEmpty()) {
        return new Page(names, "");
      }
      String path = next.get();
      last = path;
      isShown = all;
      if (!text.isEmpty() && !path.toLowerCase(Locale.ROOT).contains(text)
          || !all && !visible.has(path)) {
        continue;
      }
      isShown = true;
      Optional<Secret> secret = secret(view, path, ofAll);
      boolean deleted = secret.filter(Secret::isLive).isEmpty();
      // A name is gone with the last value that could come back.
      if (deleted && (!wanted.withDeleted || secret.filter(Secret::isRestorable).isEmpty())) {
        continue;
      }
      visible.tells(path);
      int slash = wanted.deep ? -1 : path.indexOf('/', prefix.length());
      if (slash >= 0) {
        path = path.substring(0, slash + 1);
        last = path + LAST;
      }
      names.add(new Name(path, slash >= 0, slash < 0 && deleted));
      if (names.size() == wanted.limit) {
        break;
      }
    }
    return new Page(names, isShown ? last : closed(last));
  }

  /** The next page may begin behind a secret that the caller must not learn of. */
  private String closed(String path) {
    return CLOSED
        + Base64.getUrlEncoder().withoutPadding().encodeToString(store.cipherKeys(0).encrypt(path.getBytes(UTF_8)));
  }

  private String opened(String after) throws Failure {
    if (!after.startsWith(CLOSED)) {
      return after;
    }
    try {
      return store.cipherKeys(0).decrypt(Base64.getUrlDecoder().decode(after.substring(CLOSED.length())), 0)
          .map(path -> new String(path, UTF_8)).orElseThrow(IllegalArgumentException::new);
    } catch (IllegalArgumentException _) {
      throw Failure.badRequest("after must be the 'next' of an answer");
    }
  }

  private Optional<Secret> secret(ReadView view, String path, Map<Integer, MetadataFields> ofAll) {
    TenantPath place = TenantPath.parse(path);
    return view.tenant(place.tenant()).flatMap(tenant -> terms.secret(view, tenant, place.path(), ofAll));
  }

  /** What a caller is told where there is no secret: one that is there and that it probably meant is named. */
  public Failure noSecret(Call call, TenantPath place) {
    return Failure.noSecretBut(neighbours(call, place).stream().findFirst());
  }

  /** SPIKE paths of live secrets that the caller may see and that differ from {@code place} by slashes alone, a few at most. */
  public List<String> neighbours(Call call, TenantPath place) {
    List<String> segments = Arrays.stream(place.path().split(SLASH)).filter(part -> !part.isEmpty()).toList();
    LogState state = store.state();
    String root = place.full().substring(0, place.full().length() - place.path().length());
    return segments.isEmpty()
        ? List.of()
        : spellings(state, root, segments, true)
            .filter(path -> !path.equals(place.full()) && VisibleNames.isVisible(call, path, state) && isLive(path))
            .limit(MAX_NEIGHBOURS).toList();
  }

  /**
   * Paths of secrets that go on from {@code begun} by {@code segments}, whatever slashes are between them. It walks only where there
   * are secrets: each step asks whether any path begins so.
   */
  private Stream<String> spellings(LogState state, String begun, List<String> segments, boolean first) {
    return slashes(first ? 0 : 1).map(slashes -> begun + slashes + segments.getFirst())
        .filter(path -> store.firstPath(path, path, state).isPresent())
        .flatMap(path -> segments.size() > 1
            ? spellings(state, path, segments.subList(1, segments.size()), false)
            : slashes(0).map(path::concat)
                .filter(end -> store.firstPath(end, end, state).filter(end::equals).isPresent()));
  }

  private static Stream<String> slashes(int least) {
    return IntStream.rangeClosed(least, MAX_SLASHES).mapToObj(SLASH::repeat);
  }

  private boolean isLive(String path) {
    TenantPath place = TenantPath.parse(path);
    return store.tenant(place.tenant()).flatMap(tenant -> terms.current(tenant, place.path())).isPresent();
  }
}
