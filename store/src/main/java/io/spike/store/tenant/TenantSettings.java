package io.spike.store.tenant;

import static io.spike.store.proposal.ProtoFields.require;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A tenant's settings, or changes to some of them. Immutable. */
public record TenantSettings(Map<TenantSetting, Long> values) {

  public static final TenantSettings NONE = new TenantSettings(Map.of());

  /** Sorts by code; throws {@link IllegalArgumentException} for an invalid value. */
  public TenantSettings {
    Map<TenantSetting, Long> sorted = new EnumMap<>(TenantSetting.class);
    sorted.putAll(values);
    sorted.forEach((setting, value) -> {
      if (!setting.accepts(value)) {
        throw new IllegalArgumentException("tenant setting " + setting + " does not accept the value " + value);
      }
    });
    values = Collections.unmodifiableMap(sorted);
  }

  public static TenantSettings of(TenantSetting setting, long value) {
    return new TenantSettings(Map.of(setting, value));
  }

  /** The setting's value; 0 if it was never set. */
  public long get(TenantSetting setting) {
    return values.getOrDefault(setting, 0L);
  }

  /** Whether it is set to 1. */
  public boolean isEnabled(TenantSetting setting) {
    return get(setting) == 1;
  }

  /** A copy with {@code changes} applied. */
  public TenantSettings with(TenantSettings changes) {
    Map<TenantSetting, Long> next = new EnumMap<>(TenantSetting.class);
    next.putAll(values);
    next.putAll(changes.values);
    next.values().removeIf(value -> value == 0);
    return new TenantSettings(next);
  }

  public int encodedSize() {
    return 2 + (2 + 8) * values.size();
  }

  /** Writes the count, then each code and value. */
  public ByteBuffer put(ByteBuffer out) {
    out.putShort((short) values.size());
    values.forEach((setting, value) -> out.putShort((short) setting.code()).putLong(value));
    return out;
  }

  public static TenantSettings read(ByteBuffer in) {
    Map<TenantSetting, Long> values = new EnumMap<>(TenantSetting.class);
    for (int n = Short.toUnsignedInt(in.getShort()); n > 0; n--) {
      values.put(TenantSetting.of(Short.toUnsignedInt(in.getShort())), in.getLong());
    }
    return new TenantSettings(values);
  }

  /** The wire format. */
  public List<io.spike.store.proto.TenantSetting> toProto() {
    return values.entrySet().stream().map(each -> io.spike.store.proto.TenantSetting.newBuilder()
        .setNumber(each.getKey().code()).setValue(each.getValue()).build()).toList();
  }

  /** Decodes {@link #toProto}; throws {@link IllegalArgumentException} for a duplicate setting. */
  public static TenantSettings of(List<io.spike.store.proto.TenantSetting> in) {
    Map<TenantSetting, Long> values = new EnumMap<>(TenantSetting.class);
    in.forEach(each -> values.put(TenantSetting.of(each.getNumber()), each.getValue()));
    require(values.size() == in.size());
    return new TenantSettings(values);
  }
}
