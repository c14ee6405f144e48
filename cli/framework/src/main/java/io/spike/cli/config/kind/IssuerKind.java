package io.spike.cli.config.kind;

import io.spike.api.AppRoleSettings;
import io.spike.api.ErrorCause;
import io.spike.api.Issuer;
import io.spike.api.IssuerChange;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerRole;
import io.spike.api.IssuersAnswer;
import io.spike.api.WhoAmIAnswer;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** An issuer with all its roles. The server keeps its blocks through every write. */
final class IssuerKind implements ObjectKind {

  private static final String SECRET_ADVICE = "name a clientSecretFile or clientSecretEnv";

  @Override
  public String name() {
    return "Issuer";
  }

  @Override
  public ObjectType type() {
    return IssuerFields.TYPE;
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    Issuer issuer = IssuerFields.toIssuer(desired);
    if (issuer.hasLiteralClientSecret())
      throw CommandException.usage("clientSecret can only be " + Issuer.STORED_SECRET + "; " + SECRET_ADVICE + ".");
    if (!desired.text(IssuerFields.SECRET_FILE).isEmpty() && !desired.text(IssuerFields.SECRET_VARIABLE).isEmpty())
      throw CommandException.usage(SECRET_ADVICE + ", not both.");
    Set<String> names = new HashSet<>();
    for (IssuerRole role : issuer.roles()) {
      if (!names.add(role.name()))
        throw CommandException.usage("role '" + role.name() + "' is defined twice; keep one definition.");
    }
    return desired;
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    return cluster.client().call(AuthEndpoints.LIST_ISSUERS, IssuerRequest.extended(tenant, "")).issuers().stream()
        .map(issuer -> new StoredObject(IssuerFields.of(issuer), issuer.version(), keepReason(cluster, issuer),
            issuer.blockedSubjects().isEmpty() ? "" : "its login blocks are not exported"))
        .toList();
  }

  private static String keepReason(Cluster cluster, Issuer issuer) {
    if (isCallersIssuer(cluster.caller(), issuer))
      return "you logged in through it";
    return issuer.blockedSubjects().isEmpty() ? "" : "it holds login blocks";
  }

  private static boolean isCallersIssuer(WhoAmIAnswer caller, Issuer issuer) {
    return caller.tenant().equals(issuer.tenant())
        && caller.login().replaceFirst("^tenants/[^/]+/", "").startsWith(issuer.name() + ":");
  }

  /** The server does not say which role a token has, so this compares the literal start of the role's ID. */
  private static boolean mayBeCallersRole(WhoAmIAnswer caller, IssuerRole role) {
    return caller.spiffeId().contains(role.spiffeId().split("\\{", -1)[0]);
  }

  @Override
  public Values complete(Values desired, Values stored) throws CommandException {
    Issuer issuer = IssuerFields.toIssuer(desired);
    Issuer old = IssuerFields.toIssuer(stored);
    if (!IssuerFields.secretSource(desired).isEmpty()
        || (!issuer.clientId().isEmpty() && !old.clientSecret().isEmpty()))
      issuer = issuer.withClientSecret(Issuer.STORED_SECRET);
    if (issuer.isAppRole())
      issuer = issuer.with(issuer.roles().stream().map(role -> withStoredRoleId(role, old)).toList(), 0);
    return IssuerFields.of(issuer);
  }

  private static IssuerRole withStoredRoleId(IssuerRole role, Issuer old) {
    AppRoleSettings settings = role.appRoleOrDefaults();
    return old.findRole(role.name()).filter(_ -> settings.roleId().isEmpty())
        .map(stored -> role.withAppRole(settings.withRoleId(stored.appRoleOrDefaults().roleId()))).orElse(role);
  }

  @Override
  public Optional<String> comparisonWarning(Values desired) {
    return Optional.of(IssuerFields.secretSource(desired)).filter(source -> !source.isEmpty())
        .map(source -> "the client secret in " + source
            + " cannot be compared, and is sent only when the issuer is created or changed");
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    Issuer old = IssuerFields.toIssuer(change.before());
    Issuer desired = withSecret(cluster, change);
    List<IssuerRole> removed = old.roles().stream().filter(role -> desired.findRole(role.name()).isEmpty()).toList();
    if (isCallersIssuer(cluster.caller(), old)
        && removed.stream().anyMatch(role -> mayBeCallersRole(cluster.caller(), role)))
      throw new CommandException(ExitCode.CONFLICT,
          "you may have logged in with a role that the files omit; keep it, or use 'spike auth role delete'.");
    IssuerWrite write = new IssuerWrite(desired, change.version());
    Optional<IssuersAnswer> review = dryRun(cluster, change.tenant(), write);
    boolean mayWiden = review.map(IssuersAnswer::mayWidenAccess).orElse(true);
    // The server has checked a tenant that is closed now, but does not know those that this plan closes.
    if (mayWiden && cluster.closing().contains(change.tenant()))
      cluster.requireOpenToCaller(change.tenant());
    return new Step(change, () -> write.send(cluster.client(), false), mayWiden,
        review.map(response -> effects(cluster, change, response)).orElse(List.of()));
  }

  /** Empty if the plan has yet to create the tenant. */
  private static Optional<IssuersAnswer> dryRun(Cluster cluster, String tenant, IssuerWrite write)
      throws CommandException {
    List<IssuersAnswer> responses = new ArrayList<>();
    try {
      cluster.check(tenant, () -> responses.add(write.send(cluster.client(), true)));
    } catch (SpikeException e) {
      // The server rejects a widening in a closed tenant as invalid, but a plan reports it as a denial.
      if (e.errorCause() == ErrorCause.ISSUER_OF_CLOSED_TENANT)
        cluster.requireOpenToCaller(tenant);
      throw e;
    }
    return responses.stream().findFirst();
  }

  private static Issuer withSecret(Cluster cluster, ObjectChange change) throws CommandException {
    Issuer desired = IssuerFields.toIssuer(change.after());
    if (!IssuerFields.secretSource(change.object().values()).isEmpty())
      return desired.withClientSecret(IssuerFields.readSecret(change.object().values(), cluster.secrets()));
    if (!desired.clientSecret().isEmpty() && change.changes(IssuerFields.SECRET))
      throw CommandException.usage("this cluster has no client secret for it; " + SECRET_ADVICE + ".");
    return desired;
  }

  private static List<Step.Effect> effects(Cluster cluster, ObjectChange change, IssuersAnswer response) {
    List<Step.Effect> effects = new ArrayList<>();
    if (response.warnings() != null)
      response.warnings().forEach(warning -> effects.add(new Step.Effect(Step.Impact.NOTE, warning.text())));
    if (change.isCreation())
      return effects;
    if (response.changes() != null)
      response.changes().stream().filter(IssuerChange::removal)
          .forEach(removal -> effects.add(new Step.Effect(Step.Impact.REMOVAL, removal.text())));
    Issuer old = fetch(cluster, change);
    for (IssuerRole role : IssuerWrite.revokedRoles(old, response)) {
      Optional<IssuerRole> next = response.issuers().getFirst().findRole(role.name());
      boolean mayLogOut = isCallersIssuer(cluster.caller(), old) && mayBeCallersRole(cluster.caller(), role);
      effects
          .add(new Step.Effect(next.isEmpty() || old.isAppRole() || mayLogOut ? Step.Impact.REMOVAL : Step.Impact.NOTE,
              "the " + IssuerWrite.credentials(old) + " of role '" + role.name() + "' become invalid"));
      if (mayLogOut)
        effects.add(new Step.Effect(Step.Impact.LOGOUT,
            "you may have logged in with role '" + role.name() + "', so this change is made last"));
    }
    return effects;
  }

  private static Issuer fetch(Cluster cluster, ObjectChange change) {
    return cluster.client().call(AuthEndpoints.GET_ISSUER, new IssuerRequest(change.tenant(), change.name())).issuers()
        .getFirst();
  }

  @Override
  public Step prepareRemoval(Cluster cluster, ObjectChange change) throws CommandException {
    Step.Effect revocation = new Step.Effect(Step.Impact.REMOVAL,
        "all its " + IssuerWrite.credentials(IssuerFields.toIssuer(change.before())) + " become invalid");
    return new Step(change, () -> {
      // Deletion has no check-and-set, and a login may have been blocked while the plan waited for confirmation.
      if (fetch(cluster, change).version() != change.version())
        throw new CommandException(ExitCode.CONFLICT, "someone changed the issuer after the plan was made.");
      cluster.client().call(AuthEndpoints.DELETE_ISSUER, new IssuerRequest(change.tenant(), change.name()));
    }, false, List.of(revocation));
  }
}
