package io.spike.store.tenant;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.crypto.DecryptionException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * A tenant's description. It is encrypted and affects no decision.
 *
 * @param tenantClass such as {@code enterprise}; empty for none
 */
public record TenantDescription(String tenantClass, Map<String, String> labels) {

  public static final TenantDescription NONE = new TenantDescription("", Map.of());

  /** Sorts the labels by name. */
  public TenantDescription {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
  }

  /** The content of the value payload. Never empty, because an entry without a payload keeps the old description. */
  public byte[] toPayload() {
    // An explicit empty class, which every release can read.
    return equals(NONE) ? new byte[]{0x0a, 0} : encode();
  }

  /** Deterministic protobuf. */
  public byte[] encode() {
    var out = io.spike.store.proto.TenantDescription.newBuilder().setTenantClass(tenantClass);
    labels.forEach((name, value) -> out.addLabelsBuilder().setName(name).setValue(value));
    return out.build().toByteArray();
  }

  public static TenantDescription decode(byte[] content) throws DecryptionException {
    try {
      var in = io.spike.store.proto.TenantDescription.parseFrom(content);
      Map<String, String> labels = new TreeMap<>();
      in.getLabelsList().forEach(label -> labels.put(label.getName(), label.getValue()));
      return new TenantDescription(in.getTenantClass(), labels);
    } catch (InvalidProtocolBufferException e) {
      throw new DecryptionException("malformed tenant description: " + e.getMessage());
    }
  }

  /** Omits the contents. */
  @Override
  public String toString() {
    return "TenantDescription[" + labels.size() + " labels]";
  }
}
