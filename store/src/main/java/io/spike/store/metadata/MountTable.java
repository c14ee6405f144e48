package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.store.proto.MountAliases;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A tenant's mount aliases, which map mount paths of the Vault-compatible API to folders and engines. They are stored as one
 * record, so that its check-and-set protects the rules between them.
 *
 * @param aliases by mount path. Each path and folder ends with a slash, except that an empty folder is the whole tenant. No path is a
 *     prefix of another
 */
public record MountTable(NavigableMap<String, Mount> aliases) {
  public static final MountTable EMPTY = new MountTable(new TreeMap<>());

  public MountTable {
    aliases = Collections.unmodifiableNavigableMap(new TreeMap<>(aliases));
  }

  /** The alias whose mount path is a prefix of {@code path}. Clients list the root of KV version 1 without the trailing slash. */
  public Optional<Mount> find(String path) {
    return Optional.ofNullable(aliases.floorEntry(path + "/")).map(Map.Entry::getValue)
        .filter(alias -> (alias.type() == MountType.KV1 ? path + "/" : path).startsWith(alias.path()));
  }

  /** What an alias leads to. Tenant exports contain this text. */
  public static String describe(Mount alias) {
    return switch (alias.type()) {
      case KV2 -> "/" + alias.folder();
      case KV1 -> "/" + alias.folder() + " as kv1";
      case TRANSIT -> "transit";
    };
  }

  public MountTable with(Mount alias) {
    NavigableMap<String, Mount> next = new TreeMap<>(aliases);
    next.put(alias.path(), alias);
    return new MountTable(next);
  }

  public MountTable without(String path) {
    NavigableMap<String, Mount> next = new TreeMap<>(aliases);
    next.remove(path);
    return new MountTable(next);
  }

  /** The record's text: protobuf. */
  public byte[] encode() {
    MountAliases.Builder out = MountAliases.newBuilder();
    aliases.forEach((path, alias) -> out.addAliasesBuilder().setPath(path).setFolder(alias.folder())
        .setType(alias.type() == MountType.KV2 ? "" : alias.type().wire()));
    return out.build().toByteArray();
  }

  public static MountTable decode(byte[] content) {
    try {
      NavigableMap<String, Mount> aliases = new TreeMap<>();
      for (MountAliases.Alias alias : MountAliases.parseFrom(content).getAliasesList()) {
        MountType type = alias.getType().isEmpty() ? MountType.KV2 : MountType.fromWire(alias.getType());
        aliases.put(alias.getPath(), new Mount(alias.getPath(), alias.getFolder(), type));
      }
      return new MountTable(aliases);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("malformed mount aliases", e);
    }
  }
}
