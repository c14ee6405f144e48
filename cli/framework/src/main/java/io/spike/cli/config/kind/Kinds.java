package io.spike.cli.config.kind;

import io.spike.cli.config.model.ObjectKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The kinds of configuration objects. */
public final class Kinds {

  public static final ObjectKind TENANT = new TenantKind();
  public static final ObjectKind AUDIT = new AuditKind();
  public static final ObjectKind MOUNT = new MountKind();
  public static final ObjectKind TRANSIT_KEY = new TransitKeyKind();
  public static final ObjectKind POLICY = new PolicyKind();
  public static final ObjectKind GRANT = new GrantKind();
  public static final ObjectKind ISSUER = new IssuerKind();
  /** In the order of writing. */
  public static final List<ObjectKind> ALL = List.of(TENANT, new ScopeKind(), new AuditStorageKind(), AUDIT,
      new NonSecretKeysKind(),
      MOUNT, TRANSIT_KEY, POLICY, GRANT, new RotationKind(), ISSUER);

  private Kinds() {}

  public static Optional<ObjectKind> find(String name) {
    return ALL.stream().filter(kind -> kind.name().equals(name)).findFirst();
  }

  public static String names() {
    return ALL.stream().map(ObjectKind::name).collect(Collectors.joining(", "));
  }
}
