package io.spike.cli.config.kind;

import io.spike.api.AccessEntry;
import io.spike.api.GrantAccessRequest;
import io.spike.api.GrantAccessResponse;
import io.spike.api.Issuer;
import io.spike.api.ListAccessRequest;
import io.spike.api.PreviewGrantRequest;
import io.spike.api.PutPolicyRequest;
import io.spike.api.access.AccessLevel;
import io.spike.api.access.EscapedIds;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.cli.command.TimeLimitText;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.ConfigObject;
import io.spike.cli.config.model.Configuration;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The plain form of a policy. A plan replaces it with its policy, so the two are compared and pruned together. */
public final class GrantKind implements ObjectKind {

  private static final String SUBJECT = "subject";
  private static final String PATH = "path";
  private static final String LEVEL = "level";
  private static final String GRANT_PREFIX = "(grant|temporary|on-demand):";

  @Override
  public String name() {
    return "Grant";
  }

  @Override
  public ObjectType type() {
    return ObjectType.EMPTY.required(FieldType.TEXT, SUBJECT, PATH).required(FieldType.oneOf(AccessLevel.wireNames()),
        LEVEL).optional(FieldType.NON_EMPTY_TEXT, TimeLimitText.UNTIL, TimeLimitText.ON_DEMAND)
        .optional(FieldType.TEXT, TimeLimitText.REASON);
  }

  @Override
  public Values validate(Values desired) throws CommandException {
    PolicyKind.timeLimitOf(desired).parse();
    return desired;
  }

  @Override
  public String nameOf(Values values) {
    String limit = PolicyKind.timeLimitOf(values).saysPermanent() ? "" : PolicyKind.timeLimitOf(values).describe();
    return values.text(SUBJECT) + " on " + values.text(PATH) + (limit.isEmpty() ? "" : " " + limit);
  }

  @Override
  public String tenantOf(Values values) {
    String[] segments = values.text(PATH).split("/", -1);
    return segments.length > 1 && segments[0].equals("tenants") ? segments[1] : "";
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    return List.of();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) {
    throw new IllegalStateException("a grant is planned as its policy");
  }

  /**
   * Has the server resolve a grant.
   *
   * @param issuers the issuers that the same plan writes
   */
  public static ConfigObject toPolicy(Cluster cluster, ConfigObject grant, List<ConfigObject> issuers,
      Consumer<String> notices) throws CommandException {
    List<Issuer> drafts = new ArrayList<>();
    for (ConfigObject issuer : issuers) {
      if (issuer.tenant().isEmpty() || issuer.tenant().equals(grant.tenant()))
        drafts.add(IssuerFields.toIssuer(issuer.values()).toBuilder().keys("").caBundle("").build());
    }
    Values values = grant.values();
    TimeLimitText limit = PolicyKind.timeLimitOf(values);
    GrantAccessRequest request = new GrantAccessRequest(values.text(SUBJECT), values.text(PATH), values.text(LEVEL),
        limit.parse(), 0, limit.saysPermanent());
    GrantAccessResponse preview = cluster.client().call(PolicyEndpoints.PREVIEW_GRANT,
        new PreviewGrantRequest(request, drafts));
    if (request.isLimited() && preview.policy().timeLimit() == null)
      throw CommandException.usage("this node does not know grants with a time limit; finish the upgrade first.");
    // A block must not stop a plan that leaves the grant as it is.
    if (!preview.obstacle().isEmpty() && preview.changed())
      throw CommandException.usage(preview.obstacle() + ".");
    if (preview.changed()) {
      notices.accept(grant.title() + ": " + grant.values().text(LEVEL) + " of " + preview.reach()
          + (preview.previousLevel().isEmpty() ? "" : "; was " + preview.previousLevel()));
      preview.notes().forEach(note -> notices.accept(grant.title() + ": " + note));
    }
    // The preview has checked the stored limits. Those that this plan writes first must not stop the policy.
    PutPolicyRequest policy = preview.policy().withTimeLimit(preview.policy().timeLimit(), true);
    return ConfigObject.of(Kinds.POLICY, PolicyKind.values(preview.tenant(), policy), grant.location());
  }

  /** Replaces each policy with its grant, if that would yield the same policy in a new cluster with the same issuers. */
  public static Configuration fromPolicies(Cluster cluster, Configuration stored) throws CommandException {
    if (stored.objects().stream()
        .noneMatch(object -> object.kind().equals(Kinds.POLICY) && object.name().matches(GRANT_PREFIX + ".*")))
      return stored;
    Map<List<String>, AccessEntry> grants = new HashMap<>();
    cluster.client().call(PolicyEndpoints.LIST_ACCESS, new ListAccessRequest("", "", false, /* rulesOnly= */ true))
        .entries().stream()
        .filter(entry -> entry.kind().equals(AccessEntry.GRANT) && entry.state().equals(AccessEntry.ACTIVE)
            && entry.policy().matches(GRANT_PREFIX + Pattern.quote(entry.subject() + ":" + entry.path())))
        .forEach(entry -> grants.put(List.of(entry.tenant(), entry.policy()), entry));
    Configuration plain = new Configuration();
    for (ConfigObject object : stored.objects()) {
      AccessEntry entry = object.kind().equals(Kinds.POLICY)
          ? grants.get(List.of(object.tenant(), object.name()))
          : null;
      ConfigObject grant = entry == null || needsPastLogin(entry.subject(), object.values().text("spiffeidPattern"))
          ? object
          : ConfigObject.of(Kinds.GRANT,
              PolicyKind.withTimeLimitOf(object.values(),
                  new Values(Map.of(SUBJECT, entry.subject(), PATH, entry.path(), LEVEL, entry.level()))),
              object.location());
      plain.add(grant.tenant().equals(object.tenant()) ? grant : object);
    }
    return plain;
  }

  /** An ID that does not contain the login's name was built from an account number, which only this cluster has recorded. */
  private static boolean needsPastLogin(String subject, String idPattern) {
    String name = subject.substring(subject.lastIndexOf(':') + 1);
    String id = idPattern.replace("\\", "");
    return !subject.matches("(group|role|spiffe):.*") && !id.contains("/" + name)
        && !id.contains(EscapedIds.escape(name));
  }
}
