package io.spike.cli.config.kind;

import io.spike.api.secret.TenantLimit;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectChange;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.Values;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@code limits} of a tenant or scope. */
final class LimitFields {

  private LimitFields() {}

  static ObjectType type(TenantLimit... limits) {
    return ObjectType.EMPTY.optional(FieldType.COUNT, Stream.of(limits).map(TenantLimit::wire).toArray(String[]::new));
  }

  /** The limits to send, with 0 for those that are lifted. */
  static Map<String, Long> changed(ObjectChange change) {
    Values after = change.after().object("limits");
    return Stream.of(TenantLimit.values()).map(TenantLimit::wire)
        .filter(name -> after.number(name) != change.before().object("limits").number(name))
        .collect(Collectors.toMap(name -> name, after::number));
  }

  /** 0 stands for no limit. */
  static boolean isLowered(ObjectChange change, String field) {
    long before = change.before().number(field);
    long after = change.after().number(field);
    return after != 0 && (before == 0 || after < before);
  }
}
