package io.spike.nexus.policy;

import io.spike.api.access.AccessLevel;
import io.spike.api.secret.PendingPaths;
import io.spike.api.secret.TransitPaths;
import io.spike.api.secret.Validation;
import io.spike.nexus.call.Failure;
import io.spike.store.policy.ActivePolicy;
import io.spike.store.policy.IdShape;
import io.spike.store.policy.Literals;
import io.spike.store.policy.Permission;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import io.spike.store.transit.TransitAction;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a grant is for: a secret, a folder or a transit key.
 *
 * @param tenant empty for the system tenant
 * @param name the path inside the tenant, or the key's qualified name; empty for the folder of a whole tenant
 */
public record GrantTarget(Kind kind, String tenant, String name) {

  private static final String TRANSIT = "transit:";
  private static final String SYSTEM_FOLDER = "spike/system/";
  /** The rotation controller keeps a secret's next value under the same path in its own folder. */
  private static final String PENDING_VALUES = "(" + PendingPaths.FOLDER + ")?";
  /** Stands for the action in a transit path. No key or mount contains it. */
  private static final String ACTION = "#";

  public enum Kind {
    SECRET, FOLDER, TRANSIT_KEY
  }

  /** All of a tenant; for the system tenant, all paths. */
  public static GrantTarget root(String tenant) {
    return new GrantTarget(Kind.FOLDER, tenant, "");
  }

  public static GrantTarget parse(String text) throws Failure {
    String error = Validation.secretPath(text);
    if (error != null) {
      throw Failure.badRequest(error);
    }
    if (text.equals("/") || text.equals("tenants/")) {
      throw Failure.badRequest("a grant cannot span tenants; name one folder, such as tenants/shop/");
    }
    String tenant = TenantPath.tenantOfPrefix(text);
    if (tenant.isEmpty() && TenantPath.find(text).isEmpty()) {
      throw Failure.badRequest(TenantPath.tenantOfPrefix(text + "/").isEmpty()
          ? "a tenant's paths start with tenants/NAME/, in lower case and without wildcards"
          : text + " is a folder; write " + text + "/");
    }
    String name = text.substring(root(tenant).toString().length());
    if (name.startsWith(SYSTEM_FOLDER) || name.startsWith(ReservedPaths.SECRET_IDS)) {
      throw Failure
          .badRequest("this path stands for an operation, and only a policy grants those; write a transit key as "
              + root(tenant) + TRANSIT + "KEY");
    }
    if (!name.startsWith(TRANSIT)) {
      return new GrantTarget(text.endsWith("/") ? Kind.FOLDER : Kind.SECRET, tenant, name);
    }
    String key = name.substring(TRANSIT.length());
    String keyError = TransitPaths.nameError(key);
    if (keyError != null) {
      throw Failure.badRequest(keyError);
    }
    return new GrantTarget(Kind.TRANSIT_KEY, tenant, key);
  }

  /** The secret or transit key on which a request was authorized; empty if no grant can name it. */
  public static Optional<GrantTarget> ofRequestPath(String fullPath) {
    return TenantPath.find(fullPath)
        .flatMap(at -> TransitAction.ofPath(at.path()).flatMap(action -> action.keyOf(at.path()))
            .flatMap(key -> find(root(at.tenant()) + TRANSIT + key, Kind.TRANSIT_KEY)))
        .or(() -> find(fullPath, Kind.SECRET));
  }

  /** Empty unless the path is a folder that a grant can name. */
  public static Optional<GrantTarget> ofFolder(String fullPath) {
    return find(fullPath, Kind.FOLDER);
  }

  /** The target for which a policy's pattern may have been written. The caller compares the rest of the policy. */
  static Optional<GrantTarget> ofPattern(String pathPattern) {
    String pattern = pathPattern.replace(PENDING_VALUES, "");
    return Literals.findPrefix(pattern).flatMap(prefix -> find(prefix, Kind.FOLDER))
        .or(() -> Literals.findExact(pattern).flatMap(path -> find(path, Kind.SECRET)))
        .or(() -> Literals.findExact(pattern.replaceFirst("\\([a-z/|]+\\)", "read")).flatMap(GrantTarget::ofRequestPath)
            .filter(target -> target.kind == Kind.TRANSIT_KEY));
  }

  private static Optional<GrantTarget> find(String text, Kind kind) {
    try {
      return Optional.of(parse(text)).filter(target -> target.kind == kind);
    } catch (Failure _) {
      return Optional.empty();
    }
  }

  /** The levels that apply to it, narrowest first. */
  public List<AccessLevel> levels() {
    return Stream.of(AccessLevel.values())
        .filter(level -> !(kind == Kind.TRANSIT_KEY ? level.transitActions() : level.permissions()).isEmpty())
        .toList();
  }

  /** @param level one of {@link #levels} */
  public PolicyDraft toDraft(String policyName, String grantee, AccessLevel level) {
    String start = "^" + Literals.quote(root(tenant).toString())
        + (level == AccessLevel.ROTATOR && !name.isEmpty() ? PENDING_VALUES : "") + Literals.quote(name);
    String pattern = switch (kind) {
      case SECRET -> start + "$";
      case FOLDER -> start + ".*$";
      case TRANSIT_KEY ->
        Literals.exactly(actionPath(ACTION)).replace(ACTION, "(" + String.join("|", level.transitActions()) + ")");
    };
    List<String> exclusions = kind == Kind.FOLDER && SYSTEM_FOLDER.startsWith(name)
        ? List.of(Literals.startingWith(root(tenant) + SYSTEM_FOLDER))
        : List.of();
    return new PolicyDraft(policyName, grantee, pattern,
        kind == Kind.TRANSIT_KEY ? List.of("execute") : level.permissions(), exclusions, false);
  }

  /** Whether the other is this target, or lies inside it. */
  public boolean contains(GrantTarget other) {
    return equals(other) || equals(root(""))
        || (kind == Kind.FOLDER && other.kind != Kind.TRANSIT_KEY && tenant.equals(other.tenant)
            && other.name.startsWith(name));
  }

  public boolean overlaps(GrantTarget other) {
    return contains(other) || other.contains(this) || equals(root(other.tenant)) || other.equals(root(tenant));
  }

  /** The full path of an action on its transit key. */
  public String actionPath(String action) {
    return root(tenant) + TransitPaths.policyPath(TransitPaths.mountOf(name), action, TransitPaths.keyOf(name));
  }

  /** Whether a policy that applies to its tenant grants anything on it, or in it, to some caller; true if that is undecidable. */
  public boolean isReachedBy(ActivePolicy policy) {
    return kind == Kind.FOLDER ? policy.reaches(new TenantPath(tenant, name)) : !grantedPaths(policy).isEmpty();
  }

  /** The same for some caller with one of these IDs. The policy must reach the target. */
  public boolean isReachedBy(ActivePolicy policy, IdShape ids) {
    if (ids.isSingle() && !policy.matchesCaller(ids.example())) {
      return false;
    }
    if (kind != Kind.FOLDER) {
      return grantedPaths(policy).stream().anyMatch(path -> policy.matchesAnyCaller(ids, path));
    }
    // Of a folder, only the complete segments constrain what the policy captures from its caller.
    return policy.matchesAnyCaller(ids,
        name.length() <= 1 ? null : root(tenant) + name.substring(0, name.length() - 1));
  }

  private List<String> grantedPaths(ActivePolicy policy) {
    return kind == Kind.SECRET
        ? Stream.of(toString()).filter(path -> policy.appliesTo(path, Permission.READ)).toList()
        : AccessLevel.OWNER.transitActions().stream().map(this::actionPath)
            .filter(path -> policy.text().permits(Permission.EXECUTE) && policy.appliesTo(path, Permission.EXECUTE))
            .toList();
  }

  /** As people write it. */
  @Override
  public String toString() {
    return (tenant.isEmpty() ? "" : "tenants/" + tenant + "/") + (kind == Kind.TRANSIT_KEY ? TRANSIT : "") + name;
  }
}
