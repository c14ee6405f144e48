package io.spike.store.metadata;

import com.google.protobuf.InvalidProtocolBufferException;
import io.spike.store.proto.MountAliases;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A tenant's mount aliases, which map mount paths of the Vault-compatible API to folders. They are stored as one
 * record, so that its check-and-set protects the rules between them.
 *
 * @param folders by mount path. Each path and folder ends with a slash, except that an empty folder is the whole tenant. No path is a
 *     prefix of another
 */
public record MountTable(NavigableMap<String, String> folders) {

  public static final MountTable EMPTY = new MountTable(new TreeMap<>());

  public MountTable {
    folders = Collections.unmodifiableNavigableMap(new TreeMap<>(folders));
  }

  /** The mount path and folder of the alias whose mount path is a prefix of {@code path}. */
  public Optional<Map.Entry<String, String>> find(String path) {
    return Optional.ofNullable(folders.floorEntry(path)).filter(alias -> path.startsWith(alias.getKey()));
  }

  public MountTable with(String path, String folder) {
    NavigableMap<String, String> next = new TreeMap<>(folders);
    next.put(path, folder);
    return new MountTable(next);
  }

  public MountTable without(String path) {
    NavigableMap<String, String> next = new TreeMap<>(folders);
    next.remove(path);
    return new MountTable(next);
  }

  /** The record's text: protobuf. */
  public byte[] encode() {
    MountAliases.Builder out = MountAliases.newBuilder();
    folders.forEach((path, folder) -> out.addAliasesBuilder().setPath(path).setFolder(folder));
    return out.build().toByteArray();
  }

  public static MountTable decode(byte[] content) {
    try {
      NavigableMap<String, String> folders = new TreeMap<>();
      MountAliases.parseFrom(content).getAliasesList()
          .forEach(alias -> folders.put(alias.getPath(), alias.getFolder()));
      return new MountTable(folders);
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalStateException("malformed mount aliases", e);
    }
  }
}
