package io.spike.client.audit;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.Map;

/**
 * Maps a log entry to the operation name, such as {@code secret put}, under which an audit query finds it; see
 * docs/reference/verify.md, section "Findings".
 */
final class EntryOperations {

  /** The start of the names of the metadata records that hold transit keys. */
  static final String TRANSIT_PREFIX = "spike/system/transit/";

  private static final int TENANT_CHANGED = 22;
  private static final int TENANT_KEYS_MOVED = 27;
  private static final int METADATA_WRITTEN = 39;
  private static final int PERMISSION_RECORD_WRITTEN = 40;
  private static final String TENANT_UPDATE = "tenant update";
  private static final Map<Integer, String> BY_KIND = Map.ofEntries(Map.entry(1, "bootstrap verify"),
      Map.entry(4, "operator seal"), Map.entry(5, "operator unseal"), Map.entry(6, "operator recover"),
      Map.entry(7, "operator rotate"), Map.entry(10, "members change"), Map.entry(12, "backup restore"),
      Map.entry(13, "move start"), Map.entry(14, "move cancel"),
      Map.entry(16, "tenant create"), Map.entry(17, "operator rotate"), Map.entry(18, "cipher key import"),
      Map.entry(19, "payloads encrypted anew"), Map.entry(21, "operator rotate"), Map.entry(23, "tenant erase"),
      Map.entry(32, "secret put"), Map.entry(33, "secret delete"), Map.entry(34, "secret undelete"),
      Map.entry(35, "secret destroy"), Map.entry(36, "secret import"), Map.entry(38, "secret destroy"),
      Map.entry(48, "policy put"), Map.entry(49, "policy delete"), Map.entry(76, TENANT_UPDATE),
      Map.entry(78, TENANT_UPDATE),
      Map.entry(112, "tenant part update"), Map.entry(128, "issuer put"), Map.entry(129, "issuer delete"));

  private EntryOperations() {}

  /** @param path the path in the entry's descriptor */
  static String of(StoredEntry entry, String path) {
    return switch (entry.kind()) {
      case TENANT_CHANGED -> ofTenantSettings(entry.eventData().position(4));
      case TENANT_KEYS_MOVED -> entry.eventData().get(5) == 0 ? "tenant return-key" : "tenant hold-key";
      case METADATA_WRITTEN, PERMISSION_RECORD_WRITTEN -> switch (path) {
        case "secrets" -> "tenant terms";
        case "mounts" -> "mount change";
        case "pruning" -> "pruning progress";
        case TRANSIT_PREFIX + "list" -> "transit list change";
        default -> path.startsWith("secret/")
            ? "secret terms"
            : path.startsWith(TRANSIT_PREFIX) ? "transit key change" : "token change";
      };
      default -> BY_KIND.getOrDefault(entry.kind(),
          EntryKinds.names().getOrDefault(entry.kind(), "").replaceAll("\\B([A-Z])", " $1").toLowerCase(Locale.ROOT));
    };
  }

  private static String ofTenantSettings(ByteBuffer settings) {
    if (settings.getShort() != 1) {
      return TENANT_UPDATE;
    }
    int setting = settings.getShort();
    boolean set = settings.getLong() != 0;
    return switch (setting) {
      case 1 -> set ? "tenant suspend" : "tenant resume";
      case 2 -> set ? "tenant seal" : "tenant unseal";
      case 3 -> set ? "tenant close" : "tenant open";
      case 8 -> "tenant break-glass";
      default -> TENANT_UPDATE;
    };
  }
}
