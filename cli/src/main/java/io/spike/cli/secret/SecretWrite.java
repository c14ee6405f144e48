package io.spike.cli.secret;

import io.spike.api.SecretValues;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.api.file.FileFormat;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import io.spike.cli.command.ClusterVerb;
import io.spike.cli.command.Confirmation;
import io.spike.cli.command.Console;
import io.spike.cli.command.UndoAdvice;
import io.spike.cli.env.ValuesFile;
import io.spike.cli.env.JsonFile;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;

/**
 * The commands {@code spike secret put} and {@code patch}: write a new version of a secret, replacing all of its keys
 * or only the given ones.
 */
public final class SecretWrite extends ClusterVerb {

  private static final String LITERAL = "--literal";
  private static final String RAW = "--raw";
  private static final String ENV_FILE = "--env-file";
  private static final String JSON = "--json";
  private static final String FILE = FileFormat.FILE_FLAG;
  private static final String FILE_FORMAT = FileFormat.FORMAT_FLAG;
  private static final String REMOVE = "--remove";

  private final boolean isPatch;

  private SecretWrite(boolean isPatch) {
    super(/* write= */ true);
    this.isPatch = isPatch;
  }

  public static SecretWrite put() {
    return new SecretWrite(false);
  }

  public static SecretWrite patch() {
    return new SecretWrite(true);
  }

  @Override
  protected Command declareCommand() {
    Command command = isPatch
        ? Command.named("patch", "<path> [key=value]...", "Update or remove some keys of a secret and keep the others.",
            "Creates a new version. Values use the same syntax as in 'spike secret put'." + "\n\nExample:"
                + "\n  spike secret patch app/db password=@password.txt --remove old-password")
            .with(Flag.value("KEY", "remove this key; repeatable", REMOVE).repeatable())
        : AttributeFlags.addTo(Command.named("put", "<path> <key=value>...", "Write a new version of a secret.",
            "key=- reads a value from standard input (one key only), key=@FILE from a text file, and",
            "key=@base64:FILE from a binary file. A single-line value loses its trailing newline and byte order mark.",
            "@FILE or - without a key reads a JSON object of keys and values. Values on the command line are",
            "visible to every process on this machine; set SPIKE_NO_ARGV_SECRETS=true to reject them." + "\n\nExamples:"
                + "\n  spike secret put app/db user=app password=-"
                + "\n  spike secret put app/tls tls.crt=@tls.crt tls.key=@tls.key"
                + "\n  spike secret put app/db user=app --generate password=40"
                + "\n  spike secret put app/config --file application.properties"
                + "\n  kubectl get secret db -o yaml | spike secret put app/db --file - --file-format yaml"
                + "\n  spike secret put app/key key=- --type workload --spiffe-id spiffe://example.org/shop"));
    return SecretArguments.addCas(GeneratedValues.addTo(Confirmation.addTo(command))
        .with(Flag.value("FILE",
            "read a .env, .properties, JSON or YAML file, or a Kubernetes Secret; - is standard input", FILE))
        .with(Flag.value("FORMAT", "the format of " + FILE + ": env, properties, json or yaml (default: by its name)",
            FILE_FORMAT).withChoices("env", "properties", "json", "yaml"))
        .with(Flag.value("FILE", isPatch
            ? "apply a JSON merge patch (RFC 7386), keeping its types; - is standard input"
            : "write a JSON object, keeping its nesting and types; - is standard input", JSON))
        .with(Flag.value("FILE", "read keys and values from a .env file; key=value arguments override them", ENV_FILE)
            .repeatable())
        .with(Flag.toggle("treat values that start with - or @ as literal text, as SPIKE (Go) does", LITERAL))
        .with(Flag.toggle("keep the trailing newline and byte order mark of a single-line value", RAW)));
  }

  @Override
  protected Call prepareCall(ParsedArguments parsed, Console console) throws CommandException {
    if (parsed.has(FILE_FORMAT) && !parsed.has(FILE))
      throw CommandException.usage(FILE_FORMAT + " requires " + FILE + ".");
    boolean isDocument = parsed.has(FILE) || parsed.has(JSON);
    boolean valuesInFlags = isDocument || parsed.has(ENV_FILE) || parsed.has(GeneratedValues.GENERATE);
    List<String> arguments = parsed.arguments(isPatch || valuesInFlags ? 1 : 2, Integer.MAX_VALUE);
    String path = SecretArguments.path(arguments.getFirst());
    List<String> removed = parsed.values(REMOVE);
    OptionalLong cas = SecretArguments.cas(parsed);
    Map<String, byte[]> generated = GeneratedValues.of(parsed);
    Optional<AttributeFlags> flags = AttributeFlags.of(parsed);
    if (isDocument) {
      byte[] json = readDocument(parsed, arguments.size() > 1, console);
      ManagedKeyGuard guard = guard(parsed, console, path, ValuesJson.names(json)::contains);
      return confirmFirst(parsed, console, path, flags.isPresent()
          ? writeWithAttributes(guard, json, flags.get(), cas, console)
          : writeJson(guard, new WriteJsonRequest(path, json, isPatch, cas), parsed, console));
    }
    SecretValues values = new ValueReader(console, parsed.has(LITERAL), parsed.has(RAW))
        .read(parsed.values(ENV_FILE), arguments.subList(1, arguments.size()), generated);
    if (isPatch && values.isEmpty() && removed.isEmpty())
      throw CommandException.usage("nothing to change; specify key=value, " + FILE + " or " + REMOVE + " KEY.");
    for (String key : removed) {
      if (values.utf8(key) != null)
        throw CommandException.usage("the key '" + key + "' cannot be both set and removed.");
    }
    if (flags.isPresent()) {
      try (values) {
        return confirmFirst(parsed, console, path, writeWithAttributes(guard(parsed, console, path, _ -> true),
            ValuesJson.encode(values), flags.get(), cas, console));
      }
    }
    ManagedKeyGuard guard = guard(parsed, console, path, key -> values.names().contains(key) || removed.contains(key));
    return confirmFirst(parsed, console, path, client -> {
      try (WriteSecretRequest request = new WriteSecretRequest(path, values, isPatch, removed, cas)) {
        WriteSecretAnswer response = guard.write(client, each -> each.write(request));
        if (response.removalUnchecked())
          console.notice("a new version was written, but the removal could not be checked, because you may not see"
              + " the secret's key names; check the spelling of each " + REMOVE);
        else
          console.out().println("OK");
        printWarnings(response, console);
        if (parsed.has(ENV_FILE) && response.version() > 1)
          UndoAdvice.printForLastWrite(client, path, parsed, console);
        return response.removalUnchecked() ? ExitCode.INCOMPLETE : ExitCode.OK;
      }
    });
  }

  private static byte[] readDocument(ParsedArguments parsed, boolean hasPairs, Console console)
      throws CommandException {
    String flag = parsed.has(FILE) ? FILE : JSON;
    parsed.rejectTogether(FILE, JSON);
    parsed.rejectTogether(flag, ENV_FILE, GeneratedValues.GENERATE, REMOVE, LITERAL, RAW);
    if (hasPairs)
      throw CommandException.usage(flag + " cannot be used with key=value arguments.");
    String name = parsed.value(flag, "");
    return parsed.has(FILE)
        ? ValuesFile.read(name, parsed.value(FILE_FORMAT, ""), console)
        : JsonFile.readObject(name, console);
  }

  /** A put also changes the keys that it omits. */
  private ManagedKeyGuard guard(ParsedArguments parsed, Console console, String path, Predicate<String> isNamed) {
    return new ManagedKeyGuard(parsed, console, path, (_, key) -> !isPatch || isNamed.test(key));
  }

  private Call confirmFirst(ParsedArguments parsed, Console console, String path, Call write) {
    return client -> {
      ForgottenPath.confirm(path, parsed, console, client);
      return write.run(client);
    };
  }

  private static Call writeJson(ManagedKeyGuard guard, WriteJsonRequest request, ParsedArguments parsed,
      Console console) {
    return client -> {
      try (request) {
        WriteSecretAnswer response = guard.write(client, each -> each.writeJson(request));
        console.out().println("OK");
        printWarnings(response, console);
        if (parsed.has(FILE) && response.version() > 1)
          UndoAdvice.printForLastWrite(client, guard.path(), parsed, console);
      }
      return ExitCode.OK;
    };
  }

  private static Call writeWithAttributes(ManagedKeyGuard guard, byte[] json, AttributeFlags flags, OptionalLong cas,
      Console console) {
    return client -> {
      try (RawJson data = RawJson.of(json)) {
        AttributeUpdate.WrittenVersion written = guard.write(client,
            each -> new AttributeUpdate(each, guard.path(), flags, console).writeWith(data, cas));
        console.out().println("OK");
        warnAboutDroppedKeys(written.version(), written.droppedKeys(), console);
      }
      return ExitCode.OK;
    };
  }

  private static void warnAboutDroppedKeys(long version, List<String> keys, Console console) {
    DroppedKeys.warn(console, "version " + version, keys, "use 'spike secret patch' to keep other keys");
  }

  private static void printWarnings(WriteSecretAnswer response, Console console) {
    warnAboutDroppedKeys(response.version(), response.lostKeys(), console);
    if (!response.warning().isEmpty())
      console.notice(response.warning());
    if (!response.missingKeys().isEmpty())
      console.notice("keys to remove were not found: " + String.join(", ", response.missingKeys()));
    for (String similarPath : response.neighbours()) {
      console.notice("another secret has a path that differs only in slashes: " + similarPath);
    }
  }
}
