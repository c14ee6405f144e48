package io.spike.cli.context;

import io.spike.api.wire.RawJson;
import io.spike.cli.command.Console;
import io.spike.cli.io.PrivateFiles;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.output.Fields;
import io.spike.identity.IdentityUnavailableException;
import io.spike.identity.PemFiles;
import io.spike.identity.SvidConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;

/** A directory that can be handed to a person: a context, and the certificate, key and CA bundle that it needs. */
public final class ContextDirectory {

  public static final String CONTEXT = "context.json";
  public static final String CERTIFICATE = "tls.crt";
  public static final String KEY = "tls.key";
  public static final String BUNDLE = "ca.crt";
  private static final Map<Setting, String> FILES = Map.of(Setting.SVID_CERT, CERTIFICATE, Setting.SVID_KEY, KEY,
      Setting.CA_BUNDLE, BUNDLE);

  private ContextDirectory() {}

  /** The content of {@link #CONTEXT}. A context without a socket uses the files beside it. */
  public static String format(Context context) {
    return JsonFiles.format(new Fields().add("name", context.name()).add("context", context.addTo(new Fields())));
  }

  /**
   * Copies the context and its files into the user's configuration. A new context becomes the current one.
   *
   * @param name empty for the name in the directory
   * @param isVerified whether the servers are known to use its CA
   */
  public static Context importFrom(Path directory, String name, boolean isVerified, Console console)
      throws CommandException {
    Context given = read(directory, name);
    ConfigFile.update(console, (config, _) -> {
      Context before = config.getOrNew(given.name());
      Path copies = config.importedFiles(given.name());
      Map<Setting, String> files = given.has(Setting.SOCKET) ? Map.of() : FILES;
      Context after = given;
      for (Map.Entry<Setting, String> file : files.entrySet()) {
        after = after.with(file.getKey(), copies.resolve(file.getValue()).toString());
      }
      config.put(after.validated());
      try {
        if (!files.isEmpty())
          requireUsable(directory);
        if (before.settings().isEmpty())
          config.use(given.name());
        else if (!isUpdate(before, after, directory))
          throw new CommandException(ExitCode.CONFLICT,
              "the context '" + given.name() + "' exists for another cluster or "
                  + "login; delete it with 'spike context delete', or run 'spike context import --name NAME "
                  + directory + "'.");
        else if (!isVerified && !files.isEmpty() && Files.exists(copies.resolve(BUNDLE))
            && oldestCa(directory).isBefore(oldestCa(copies)))
          throw new CommandException(ExitCode.CONFLICT, "'" + directory + "' is older than the context '" + given.name()
              + "', and may trust a retired CA; import a current directory, or delete the context first.");
        for (String file : files.values()) {
          PrivateFiles.write(copies.resolve(file), Files.readAllBytes(directory.resolve(file)));
        }
      } catch (IOException e) {
        throw PrivateFiles.toError(e);
      }
    });
    return given;
  }

  private static Context read(Path directory, String name) throws CommandException {
    Path file = directory.resolve(CONTEXT);
    if (!Files.isRegularFile(file))
      throw CommandException.usage("'" + directory + "' has no readable " + CONTEXT
          + "; name a directory that 'spike init' wrote below clients/.");
    try {
      Map<String, RawJson> json = JsonFiles.read(file);
      String chosen = Context.named(name.isEmpty() ? JsonFiles.string(json.get("name"), "name") : name).name();
      return Context.fromJson(chosen, json.getOrDefault("context", RawJson.NULL));
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("cannot use '" + file + "': " + e.getMessage() + "; copy the directory again.");
    }
  }

  /** Throws unless the key, the certificate and the bundle in a directory belong together, and are valid now. */
  public static void requireUsable(Path directory) throws CommandException {
    try {
      var _ = SvidConfig
          .from(Map.of(SvidConfig.CERT_FILE, directory.resolve(CERTIFICATE).toString(), SvidConfig.KEY_FILE,
              directory.resolve(KEY).toString(), SvidConfig.BUNDLE_FILE, directory.resolve(BUNDLE).toString()))
          .fetch(Duration.ZERO, _ -> true);
    } catch (IdentityUnavailableException e) {
      throw CommandException.usage(e.getMessage() + "; check this machine's clock, and copy current files.");
    }
  }

  private static Instant oldestCa(Path directory) throws IOException {
    return PemFiles.completeCertificates(directory.resolve(BUNDLE)).stream().map(ca -> ca.getNotBefore().toInstant())
        .min(Comparator.naturalOrder()).orElseThrow();
  }

  /** A cluster keeps an address when its CA is replaced, and its CA when it moves. */
  private static boolean isUpdate(Context before, Context after, Path directory) throws IOException {
    if (before.has(Setting.ISSUER) || !before.get(Setting.SVID_KEY).equals(after.get(Setting.SVID_KEY)))
      return false;
    return !Collections.disjoint(before.addresses(), after.addresses())
        || (before.has(Setting.CA_BUNDLE)
            && !Collections.disjoint(PemFiles.completeCertificates(directory.resolve(BUNDLE)),
                PemFiles.completeCertificates(Path.of(before.get(Setting.CA_BUNDLE)))));
  }

  /** Keeps the files if another context refers to them. */
  static void deleteImportedFiles(ConfigFile config, String name) throws CommandException {
    if (!Context.isName(name))
      return;
    Path copies = config.importedFiles(name);
    try {
      if (config.contexts().stream().flatMap(other -> other.settings().values().stream())
          .noneMatch(value -> value.startsWith(copies + "/")))
        PrivateFiles.delete(copies);
    } catch (IOException e) {
      throw PrivateFiles.toError(e);
    }
  }
}
