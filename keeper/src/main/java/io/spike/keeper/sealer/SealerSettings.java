package io.spike.keeper.sealer;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Sources;
import io.spike.server.ServerSetting;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * How a Keeper saves its shards.
 *
 * @param previous opens a file that {@code current} cannot; null for none
 * @param keeperName what the built-in sealers bind the ciphertext to; may be empty for a program
 * @param file holds the ciphertext
 */
public record SealerSettings(SealerAddress current, @Nullable SealerAddress previous, String keeperName, Path file) {

  public static final ServerSetting SEALER = new ServerSetting("SPIKE_KEEPER_SEALER", "--sealer", null);
  public static final ServerSetting PREVIOUS = new ServerSetting("SPIKE_KEEPER_PREVIOUS_SEALER", "--previous-sealer",
      null);
  public static final ServerSetting FILE = new ServerSetting("SPIKE_KEEPER_SEALED_FILE", "--sealed-file", null);
  public static final ServerSetting NAME = new ServerSetting("SPIKE_KEEPER_NAME", "--name", null);

  /** Null if the Keeper holds its shards only in memory. */
  public static @Nullable SealerSettings read(Sources sources) throws ConfigException {
    SealerAddress current = address(sources, SEALER);
    SealerAddress previous = address(sources, PREVIOUS);
    String file = sources.get(FILE);
    if (current == null && previous != null) {
      throw new ConfigException(sources.nameOf(PREVIOUS) + " requires " + SEALER.variable());
    }
    if (current == null && file == null) {
      return null;
    }
    if (current == null || file == null || !file.startsWith("/")) {
      throw new ConfigException(SEALER.variable() + " and " + FILE.variable()
          + " must be set together, and the file must be an absolute path");
    }
    String name = sources.get(NAME);
    if (name == null ? isBuiltIn(current) || isBuiltIn(previous) : !name.matches("[A-Za-z0-9._:/-]{1,253}")) {
      throw new ConfigException(sources.nameOf(NAME) + " must be a lasting name for this Keeper, such as keeper-1, "
          + "of letters, digits and ._:/-; the sealer binds the saved shards to it");
    }
    return new SealerSettings(current, previous, name == null ? "" : name, Path.of(file));
  }

  private static boolean isBuiltIn(@Nullable SealerAddress address) {
    return address != null && !(address instanceof SealerAddress.Program);
  }

  private static @Nullable SealerAddress address(Sources sources, ServerSetting setting) throws ConfigException {
    String text = sources.get(setting);
    return text == null ? null : new SealerAddressParser(sources.nameOf(setting)).parse(text);
  }
}
