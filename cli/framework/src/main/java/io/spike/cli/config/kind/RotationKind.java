package io.spike.cli.config.kind;

import io.spike.api.DerivedKey;
import io.spike.api.ListRotationsResponse;
import io.spike.api.RotationRule;
import io.spike.api.SetRotationRequest;
import io.spike.api.secret.Validation;
import io.spike.api.text.ShellWord;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A rotation rule, named by the path of its secret within the tenant. */
final class RotationKind implements ObjectKind {

  @Override
  public String name() {
    return "Rotation";
  }

  @Override
  public ObjectType type() {
    RotationRule defaults = RotationRules.DEFAULTS;
    ObjectType derivedKey = ObjectType.EMPTY.optional(FieldType.TEXT, "path").required(FieldType.TEXT, "key",
        "template");
    return ObjectType.IN_TENANT.required(FieldType.TEXT, "name").optional(FieldType.TEXT, "target")
        .optional(FieldType.TEXT_LIST, "keys")
        .withDefault(FieldType.TEXT, "userKey", defaults.userKey())
        .withDefault(FieldType.COUNT, "length", defaults.length()).optional(FieldType.COUNT, "everySeconds")
        .withDefault(FieldType.COUNT, "maxWaitSeconds", defaults.maxWaitSeconds()).optional(FieldType.TEXT, "window")
        .optional(new FieldType.ListOf(derivedKey, true), "derivedKeys");
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    if (tenantOf(desired).isEmpty() && !DerivedKey.tenantRoot(desired.text("name")).isEmpty())
      throw CommandException.usage("name is the path within the tenant; write the tenant in the field 'tenant'.");
    String error = Validation.secretPath(desired.text("name"));
    if (error == null && desired.text("target").isEmpty() && desired.texts("keys").isEmpty())
      error = "a rule without a target stores random text that no database or provider knows; set target, or name the "
          + "keys to generate in keys";
    Values complete = desired.texts("keys").isEmpty() ? desired.with("keys", RotationRules.DEFAULTS.keys()) : desired;
    if (error == null)
      error = rule(complete).validationError();
    if (error != null)
      throw CommandException.usage(error + ".");
    return complete;
  }

  /** A request without a window would keep the stored one. */
  private static RotationRule rule(Values values) throws CommandException {
    return values.without("tenant", "name").with("window", values.text("window")).toMessage(RotationRule.class);
  }

  private static String root(String tenant) {
    return tenant.isEmpty() ? "" : "tenants/" + tenant + "/";
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) throws CommandException {
    cluster.requireOpenToCaller(tenant);
    String root = root(tenant);
    ListRotationsResponse all = cluster.client().rotations().list(root);
    if (all.skippedTenants().contains(tenant))
      throw new CommandException(ExitCode.NOT_READY,
          "the tenant is sealed or suspended; leave it out with --tenant or --kind.");
    return all.rotations().stream().filter(rotation -> DerivedKey.tenantRoot(rotation.path()).equals(root))
        .map(rotation -> StoredObject.prunable(Values.of(RotationRule.class, rotation.rule()).with("tenant", tenant)
            .with("name", rotation.path().substring(root.length())), 0))
        .toList();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) throws CommandException {
    cluster.requireOpenToCaller(change.tenant());
    String path = path(change);
    RotationRule rule = rule(change.after());
    List<DerivedKey> stored = rule(change.before()).derivedKeys();
    List<DerivedKey> removed = stored.stream()
        .filter(old -> rule.derivedKeys().stream().noneMatch(old::hasDestinationOf)).toList();
    // Sending a key makes the caller its author, which would resume delivery for an author who has lost access.
    List<DerivedKey> changed = rule.derivedKeys().stream().filter(key -> !stored.contains(key)).toList();
    RotationRule sent = new RotationRule(rule.target(), rule.keys(), rule.userKey(), rule.length(),
        rule.everySeconds(), rule.maxWaitSeconds(), rule.window(), changed);
    List<Step.Effect> missing = Stream.concat(Stream.of(path), changed.stream().map(key -> key.fullPath(path)))
        .distinct().filter(secret -> !cluster.exists(change.tenant()) || !hasValue(cluster, secret))
        .map(secret -> new Step.Effect(Step.Impact.WAITING,
            "the secret " + secret + " does not exist; write it, and apply again"))
        .toList();
    SetRotationRequest request = new SetRotationRequest(path, sent, false, removed);
    return new Step(change, () -> cluster.client().rotations().set(request), true, missing);
  }

  /** The server gives a key to one rule at a time, so a rule must release it before another takes it. */
  @Override
  public void checkOrder(List<Step> steps) throws CommandException {
    Map<String, String> owners = new HashMap<>();
    for (Step step : steps) {
      String path = path(step.change());
      derivedKeys(path, rule(step.change().before())).forEach(key -> owners.put(key, path));
    }
    for (Step step : steps) {
      if (step.has(Step.Impact.WAITING))
        continue;
      String path = path(step.change());
      List<String> before = derivedKeys(path, rule(step.change().before()));
      before.forEach(key -> owners.remove(key, path));
      for (String key : derivedKeys(path, rule(step.change().after()))) {
        String owner = owners.get(key);
        if (owner != null && !before.contains(key))
          throw new CommandException(ExitCode.CONFLICT,
              path + " takes a derived key from another rule; first run: spike secret rotation set "
                  + ShellWord.of(owner) + " --remove-derived " + ShellWord.of(key));
      }
    }
  }

  private static List<String> derivedKeys(String path, RotationRule rule) {
    return rule.derivedKeys().stream().map(key -> key.fullPath(path) + "#" + key.key()).toList();
  }

  private static String path(ObjectChange change) {
    return root(change.tenant()) + change.name();
  }

  private static boolean hasValue(Cluster cluster, String path) {
    try {
      return cluster.client().readMetadata(path).currentVersion() != 0;
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND)
        return false;
      throw e;
    }
  }

  @Override
  public Step prepareRemoval(Cluster cluster, ObjectChange change) throws CommandException {
    List<Step.Effect> notes = RotationRules.removalNotices(rule(change.before())).stream()
        .map(text -> new Step.Effect(Step.Impact.NOTE, text)).toList();
    return new Step(change, () -> cluster.client().rotations().set(new SetRotationRequest(path(change), null, false)),
        true, notes);
  }
}
