package io.spike.cli.config.kind;

import io.spike.api.NonSecretKeysRequest;
import io.spike.cli.config.model.Cluster;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectKind;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Step;
import io.spike.cli.config.model.StoredObject;
import io.spike.cli.config.model.Values;
import java.util.List;
import java.util.Map;

/** The keys that exposure reports ignore in a tenant. Unlike the other audit settings, its pilot manages them. */
final class NonSecretKeysKind implements ObjectKind {

  private static final String KEYS = "keys";

  @Override
  public String name() {
    return "NonSecretKeys";
  }

  @Override
  public ObjectType type() {
    return ObjectType.IN_TENANT.optional(FieldType.TEXT_SET, KEYS);
  }

  @Override
  public List<StoredObject> read(Cluster cluster, String tenant) {
    List<String> keys = cluster.client().audit().nonSecretKeys(new NonSecretKeysRequest(tenant, List.of(), List.of()));
    return List
        .of(StoredObject.kept(new Values(Map.of("tenant", tenant, KEYS, keys)), "audit settings are never pruned"));
  }

  @Override
  public boolean isImplicit(Values values) {
    return values.texts(KEYS).isEmpty();
  }

  @Override
  public Step prepareWrite(Cluster cluster, ObjectChange change) {
    List<String> keys = change.after().texts(KEYS);
    NonSecretKeysRequest request = new NonSecretKeysRequest(change.tenant(), keys,
        change.before().texts(KEYS).stream().filter(key -> !keys.contains(key)).toList());
    return Step.of(change, () -> cluster.client().audit().nonSecretKeys(request)).wideningIf(false);
  }
}
