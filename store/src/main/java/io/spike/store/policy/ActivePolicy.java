package io.spike.store.policy;

import io.spike.store.cluster.FeatureLevel;
import io.spike.store.tenant.TenantPath;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A policy with its patterns compiled, ready to decide requests. Reserved paths stand for operations, such as managing
 * policies, instead of secrets. Immutable. Times are nanoseconds since 1970.
 */
public final class ActivePolicy {

  private final String name;
  private final long version;
  private final long sequence;
  private final long created;
  private final long updated;
  private final PolicyText text;
  private final Set<Permission> permissions;
  private final PolicyPattern spiffeId;
  private final PolicyPattern path;
  private final Exclusions exclusions;
  private final @Nullable CallerSegments callerSegments;
  private final ReservedPaths.Grants reserved;
  private volatile @Nullable List<PatternMistake> mistakes;

  /**
   * Compiles a policy, to decide as at the newest feature level.
   *
   * @param version from 1
   * @param sequence the entry that wrote this version
   * @param created when it was created, or recreated after its last deletion
   * @param updated log time of that entry
   * @throws IllegalArgumentException if a pattern does not compile or exceeds the limits
   */
  public ActivePolicy(String name, long version, long sequence, long created, long updated, PolicyText text) {
    this.name = name;
    this.version = version;
    this.sequence = sequence;
    this.created = created;
    this.updated = updated;
    this.text = text;
    this.permissions = EnumSet.allOf(Permission.class);
    this.permissions.removeIf(permission -> !text.permits(permission));
    this.spiffeId = text.isForGroup()
        ? PolicyPattern.literal(text.spiffeIdPattern())
        : PolicyPattern.of(text.spiffeIdPattern());
    this.path = PolicyPattern.of(text.widestPathPattern());
    this.exclusions = new Exclusions(text.excludePatterns());
    this.callerSegments = CallerSegments.of(text.spiffeIdPattern(), text.pathPattern());
    this.reserved = new ReservedPaths.Grants(text, path, FeatureLevel.NEWEST);
  }

  private ActivePolicy(ActivePolicy original, long created, ReservedPaths.Grants reserved) {
    this.name = original.name;
    this.version = original.version;
    this.sequence = original.sequence;
    this.created = created;
    this.updated = original.updated;
    this.text = original.text;
    this.permissions = original.permissions;
    this.spiffeId = original.spiffeId;
    this.path = original.path;
    this.exclusions = original.exclusions;
    this.callerSegments = original.callerSegments;
    this.reserved = reserved;
  }

  public ActivePolicy withCreated(long time) {
    return new ActivePolicy(this, time, reserved);
  }

  /** The same policy, deciding as all nodes do at this feature level. */
  public ActivePolicy atLevel(int featureLevel) {
    return reserved.operations().contains(ReservedPaths.ACL)
        ? new ActivePolicy(this, created, new ReservedPaths.Grants(text, path, featureLevel))
        : this;
  }

  /** Whether it allows writing policies only through a wildcard, which ends at {@link FeatureLevel#EXPLICIT_POLICIES}. */
  public boolean writesPoliciesByWildcard() {
    return permits(Permission.WRITE) && appliesTo(ReservedPaths.ACL, Permission.WRITE)
        && !atLevel(FeatureLevel.EXPLICIT_POLICIES).appliesTo(ReservedPaths.ACL, Permission.WRITE);
  }

  /**
   * The mistakes in its patterns, which are analyzed once.
   *
   * @param tenant the policy's own; empty for the system tenant
   */
  public List<PatternMistake> mistakes(String tenant) {
    List<PatternMistake> found = mistakes;
    if (found == null) {
      found = List.copyOf(PatternMistake.findAll(tenant, text));
      mistakes = found;
    }
    return found;
  }

  /** Unique in its tenant. */
  public String name() {
    return name;
  }

  /** Starts at 1 and increases with each write. */
  public long version() {
    return version;
  }

  /** Sequence of the entry that wrote this version. */
  public long sequence() {
    return sequence;
  }

  /** When it was created, or recreated after its last deletion. */
  public long created() {
    return created;
  }

  /** When this version was written. */
  public long updated() {
    return updated;
  }

  public PolicyText text() {
    return text;
  }

  /** Whether it grants this permission, ignoring caller and path. */
  boolean permits(Permission permission) {
    return permissions.contains(permission);
  }

  /**
   * Whether it matches this caller and path.
   *
   * @param fullPath the full path
   * @param relativePath the path relative to the policy's tenant
   */
  boolean matches(String caller, String fullPath, String relativePath, Permission permission) {
    String matched = text.form() == PatternForm.FULL ? fullPath : relativePath;
    return admits(caller) && matchesPath(matched) && hasSegmentsOf(caller, matched)
        && reserved.findMismatch(fullPath, matched, permission) == null;
  }

  /**
   * Whether it matches this caller and any path with this prefix.
   *
   * @param fullPath the full path prefix
   * @param relativePath the prefix relative to the policy's tenant
   */
  boolean matchesPrefix(String caller, String fullPath, String relativePath) {
    String prefix = text.form() == PatternForm.FULL ? fullPath : relativePath;
    return admits(caller) && path.matchesAnyWithPrefix(prefix)
        && (callerSegments == null || callerSegments.matchesPrefix(caller, prefix))
        && !excludesAll(prefix, ".+");
  }

  /**
   * Whether the policy matches a path in the folder for some caller; true if that is undecidable.
   *
   * @param folder in a tenant to which the policy applies; its path is empty or ends with a slash
   */
  public boolean reaches(TenantPath folder) {
    String prefix = text.form() == PatternForm.FULL ? folder.fullPath() : folder.path();
    // One matching path spares the automata, which take a millisecond to build.
    return matchesPath((path.prefix().startsWith(prefix) ? path.prefix() : prefix) + "a")
        || (path.matchesAnyWithPrefix(prefix) && !excludesAll(prefix, ".+"));
  }

  /** Whether it provably excludes all its paths that consist of this prefix and a match of the pattern. */
  boolean excludesAll(String prefix, String suffixPattern) {
    return exclusions.containsAll(path, prefix, suffixPattern);
  }

  private boolean hasSegmentsOf(String caller, String matched) {
    return callerSegments == null || callerSegments.matches(caller, matched);
  }

  /** What the ID pattern must capture for a full path that it {@linkplain #appliesTo applies to}, such as {@code ns=web}. */
  public String callerCondition(String fullPath) {
    return captures(fullPath).entrySet().stream().map(each -> each.getKey() + "=" + each.getValue())
        .collect(Collectors.joining(", "));
  }

  private Map<String, String> captures(String fullPath) {
    return callerSegments == null ? Map.of() : callerSegments.captures(matchedPart(fullPath));
  }

  /**
  * Whether its patterns could grant a permission on a full path, which must be within its tenant's reach, to some caller.
  * Ignores which permissions it has.
  */
  public boolean appliesTo(String fullPath, Permission permission) {
    String matched = matchedPart(fullPath);
    return matchesPath(matched) && reserved.findMismatch(fullPath, matched, permission) == null;
  }

  private String matchedPart(String fullPath) {
    return text.form() == PatternForm.FULL
        ? fullPath
        : TenantPath.find(fullPath).map(TenantPath::path).orElse(fullPath);
  }

  /**
   * Whether its SPIFFE ID pattern matches any of these IDs; true if that is undecidable.
   *
   * @param fullPath the path that the ID must fit if the policy refers to its caller; null for any
   */
  public boolean matchesAnyCaller(IdShape ids, @Nullable String fullPath) {
    return !text.isForGroup() && spiffeId.matchesAny(ids, fullPath == null ? Map.of() : captures(fullPath));
  }

  /** Whether its SPIFFE ID pattern matches any ID with this prefix; true if that is undecidable. */
  boolean matchesAnyCallerWithPrefix(String prefix) {
    // A pattern without an anchor would match a text that has a second scheme in it, which no ID has.
    return text.spiffeIdPattern().startsWith("spiffe://")
        ? PathSearch.exists(List.of("^" + text.spiffeIdPattern(), Literals.startingWith(prefix)), List.of())
        : spiffeId.matchesAnyWithPrefix(prefix);
  }

  /** The single reason why it does not allow this; empty if there is none or more than one. */
  Optional<Explanation.Mismatch> findSingleMismatch(String caller, String fullPath, String relativePath,
      Permission permission, PolicyState state) {
    EnumSet<Explanation.Mismatch> mismatches = EnumSet.noneOf(Explanation.Mismatch.class);
    Explanation.Mismatch.of(state).ifPresent(mismatches::add);
    if (!permits(permission)) {
      mismatches.add(Explanation.Mismatch.PERMISSION);
    }
    if (!matchesCaller(caller)) {
      mismatches.add(text.isForGroup() ? Explanation.Mismatch.GROUP : Explanation.Mismatch.CALLER);
    } else if (state == PolicyState.IN_FORCE && !admits(caller)) {
      mismatches.add(Explanation.Mismatch.MEMBERSHIP);
    }
    String matched = text.form() == PatternForm.FULL ? fullPath : relativePath;
    if (!path.matches(matched) || (matchesCaller(caller) && !hasSegmentsOf(caller, matched))) {
      mismatches.add(Explanation.Mismatch.PATH);
    } else if (exclusions.contains(matched)) {
      mismatches.add(Explanation.Mismatch.EXCLUDED);
    } else {
      Optional.ofNullable(reserved.findMismatch(fullPath, matched, permission)).ifPresent(mismatches::add);
    }
    return mismatches.size() == 1 ? mismatches.stream().findFirst() : Optional.empty();
  }

  /** Whether a replacement with this valid text provably allows nothing that it does not. */
  public boolean covers(PolicyText next) {
    return next.isRestrictionOf(text) || covers(new ActivePolicy(name, version, sequence, created, updated, next));
  }

  /** Like {@link #covers(PolicyText)}, but compares what the patterns match, which takes longer. */
  public boolean isNarrowedBy(PolicyText next) {
    if (covers(next)) {
      return true;
    }
    ActivePolicy other = new ActivePolicy(name, version, sequence, created, updated, next);
    String paths = other.path.text();
    boolean hasSameCaptures = callerSegments == null
        || (text.spiffeIdPattern().equals(next.spiffeIdPattern()) && other.callerSegments != null
            && callerSegments.hasSameSegments(other.callerSegments));
    // Even an exclusion that matches nothing withholds a tenant's settings.
    return hasSameCaptures && next.period().isWithin(text.period()) && (next.hasExclusions() || !text.hasExclusions())
        && text.form() == next.form() && text.isForGroup() == next.isForGroup()
        && other.permissions.stream().allMatch(this::permits) && reserved.covers(other.reserved)
        && (spiffeId.covers(other.spiffeId)
            || !PathSearch.exists(List.of(other.spiffeId.text()), List.of(spiffeId.text())))
        && (path.covers(other.path) || !PathSearch.exists(List.of(paths), List.of(path.text())))
        && text.excludePatterns().stream().allMatch(exclusion -> next.excludePatterns().contains(exclusion)
            || !PathSearch.exists(List.of(paths, exclusion), next.excludePatterns()));
  }

  /** Whether it provably allows everything that the other policy does. */
  boolean covers(ActivePolicy other) {
    return callerSegments == null && other.text.period().isWithin(text.period())
        && text.form() == other.text.form() && text.isForGroup() == other.text.isForGroup()
        && other.permissions.stream().allMatch(this::permits)
        && reserved.covers(other.reserved) && spiffeId.covers(other.spiffeId) && path.covers(other.path)
        && other.exclusions.containsAll(exclusions);
  }

  /**
   * Whether its path pattern matches a secret path (full or tenant-relative, according to its form) or a reserved path,
   * for any caller, and no exclusion does.
   */
  public boolean matchesPath(String matched) {
    return path.matches(matched) && !exclusions.contains(matched);
  }

  /** Whether its SPIFFE ID pattern matches {@code caller}. Ignores the group that started access requires. */
  public boolean matchesCaller(String caller) {
    // An unanchored ID pattern must not match a group that someone has named after a SPIFFE ID.
    return text.isForGroup() == GroupGrantee.isGroup(caller) && !GroupMember.isGroupMember(caller)
        && spiffeId.matches(caller);
  }

  private boolean admits(String caller) {
    String group = text.period().requiredGroup();
    // The pattern of started access is one literal ID.
    return group.isEmpty() ? matchesCaller(caller) : GroupMember.includes(caller, spiffeId.prefix(), group);
  }

  /** The reserved paths that it may act on. */
  public Set<String> reservedPaths() {
    return reserved.operations();
  }

  /** A prefix of every caller that it admits; may be empty. */
  String callerPrefix() {
    return text.period().requiredGroup().isEmpty() ? spiffeId.prefix() : GroupMember.prefixOf(spiffeId.prefix());
  }

  /** A prefix of every path that it matches, full or tenant-relative according to its form; may be empty. */
  public String pathPrefix() {
    return path.prefix();
  }

  /** Omits the patterns, which reveal who may do what. */
  @Override
  public String toString() {
    return "policy " + name + " version " + version;
  }
}
