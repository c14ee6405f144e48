package io.spike.rotator;

import io.spike.api.RotationRule;
import io.spike.api.config.ConfigException;
import io.spike.api.platform.Utf8Text;
import io.spike.api.secret.Validation;
import io.spike.api.text.GoDuration;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/** Reads the operator's YAML or JSON file of targets. */
final class TargetsFile {

  private static final Pattern CREDENTIAL_IN_URL = Pattern.compile("(?i)[?&](user|password)=|//[^/?]*@");
  private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

  private TargetsFile() {}

  /** The targets by name. */
  static Map<String, TargetConfig> read(Path file) throws ConfigException {
    try {
      Map<String, Object> root = map(new Load(LoadSettings.builder().build()).loadFromString(Utf8Text.read(file)),
          "the file");
      requireOnly(root, "the file", "targets");
      Map<String, TargetConfig> targets = new TreeMap<>();
      for (Map.Entry<String, Object> each : map(root.get("targets"), "targets").entrySet()) {
        if (!RotationRule.isTargetName(each.getKey())) {
          throw new ConfigException("'" + each.getKey() + "' must be up to 63 lowercase letters, digits and hyphens");
        }
        targets.put(each.getKey(), target(each.getKey(), map(each.getValue(), each.getKey())));
      }
      requireOneSecretPerUser(targets.values());
      return targets;
    } catch (MarkedYamlEngineException e) {
      throw new ConfigException(
          file + e.getProblemMark().map(mark -> ", line " + (mark.getLine() + 1)).orElse("") + ": "
              + e.getProblem());
    } catch (YamlEngineException _) {
      throw new ConfigException(file + " is not YAML text; remove its control characters");
    } catch (Utf8Text.NotUtf8Exception e) {
      throw new ConfigException(file + ", " + e.getMessage());
    } catch (IOException e) {
      throw new ConfigException("cannot read " + file + " (" + e.getClass().getSimpleName() + ")", e);
    } catch (ConfigException e) {
      throw new ConfigException(file + ": " + e.getMessage());
    }
  }

  private static TargetConfig target(String name, Map<String, Object> fields) throws ConfigException {
    return switch (text(fields.get("kind"), name + ".kind")) {
      case "postgresql" -> database(name, fields, new PostgreSql());
      case "mariadb", "mysql" -> database(name, fields, new MySql());
      case "program" -> program(name, fields);
      default -> throw new ConfigException(name + ".kind must be postgresql, mariadb, mysql or program");
    };
  }

  private static TargetConfig database(String name, Map<String, Object> fields, Database database)
      throws ConfigException {
    requireOnly(fields, name, "kind", "url", "testUrl", "allowCleartext", "symbols", "admin", "secrets");
    String url = url(fields.get("url"), name + ".url", database);
    String testUrl = fields.containsKey("testUrl") ? url(fields.get("testUrl"), name + ".testUrl", database) : "";
    DatabaseUrl.Cleartext cleartext = DatabaseUrl.Cleartext.ON_LOOPBACK;
    if (fields.containsKey("allowCleartext")) {
      cleartext = isTrue(fields.get("allowCleartext"), name + ".allowCleartext")
          ? DatabaseUrl.Cleartext.ALWAYS
          : DatabaseUrl.Cleartext.NEVER;
    }
    boolean symbols = isTrue(fields.getOrDefault("symbols", false), name + ".symbols");
    String admin = path(text(fields.get("admin"), name + ".admin"), name + ".admin");
    Map<String, List<String>> usersByPath = new TreeMap<>();
    for (Map.Entry<String, Object> secret : map(fields.get("secrets"), name + ".secrets").entrySet()) {
      String where = name + ".secrets." + secret.getKey();
      List<String> users = texts(secret.getValue(), where);
      if (users.size() > 2 || users.stream().map(database::loginName).distinct().count() < users.size()) {
        throw new ConfigException(where + " must list one user, or two with different names");
      }
      for (String user : users) {
        String invalid = database.userError(user);
        if (invalid != null) {
          throw new ConfigException(where + ": '" + user + "' " + invalid);
        }
      }
      usersByPath.put(path(secret.getKey(), where), users);
    }
    return new TargetConfig.OfDatabase(database, url, testUrl, cleartext, symbols, admin, usersByPath);
  }

  private static String url(@Nullable Object value, String where, Database database) throws ConfigException {
    String url = text(value, where);
    if (!url.startsWith(database.urlPrefix())) {
      throw new ConfigException(where + " must start with " + database.urlPrefix());
    }
    if (CREDENTIAL_IN_URL.matcher(url).find()) {
      throw new ConfigException(where + " must not contain a user or password; store them in the admin secret");
    }
    return url;
  }

  private static boolean isTrue(@Nullable Object value, String where) throws ConfigException {
    if (!(value instanceof Boolean flag)) {
      throw new ConfigException(where + " must be true or false, without quotes");
    }
    return flag;
  }

  private static TargetConfig program(String name, Map<String, Object> fields) throws ConfigException {
    requireOnly(fields, name, "kind", "command", "timeout", "admin", "secrets");
    List<String> command = texts(fields.get("command"), name + ".command");
    if (!command.getFirst().startsWith("/")) {
      throw new ConfigException(name + ".command must start with an absolute path");
    }
    Set<String> paths = new TreeSet<>();
    for (String path : texts(fields.get("secrets"), name + ".secrets")) {
      paths.add(path(path, name + ".secrets"));
    }
    String admin = fields.containsKey("admin") ? path(text(fields.get("admin"), name + ".admin"), name + ".admin") : "";
    return new TargetConfig.OfProgram(command, timeout(name, fields), admin, paths);
  }

  private static Duration timeout(String name, Map<String, Object> fields) throws ConfigException {
    try {
      Duration timeout = GoDuration.parse(String.valueOf(fields.getOrDefault("timeout", "30s")));
      if (timeout.compareTo(MAX_TIMEOUT) <= 0) {
        return timeout;
      }
    } catch (IllegalArgumentException _) {
      // Reported below.
    }
    throw new ConfigException(name + ".timeout must be a duration such as 30s, at most 10m");
  }

  /** Otherwise rotating one secret would break the other. */
  private static void requireOneSecretPerUser(Collection<TargetConfig> targets) throws ConfigException {
    Map<List<String>, String> pathByUser = new HashMap<>();
    for (TargetConfig target : targets) {
      if (target instanceof TargetConfig.OfDatabase database) {
        String server = database.directRoute().servers();
        for (Map.Entry<String, List<String>> secret : database.usersByPath().entrySet()) {
          for (String user : secret.getValue()) {
            String other = pathByUser.put(List.of(server, user), secret.getKey());
            if (other != null) {
              throw new ConfigException(
                  "the user '" + user + "' is listed for both " + other + " and " + secret.getKey()
                      + "; give each secret its own users");
            }
          }
        }
      }
    }
  }

  private static void requireOnly(Map<String, Object> fields, String where, String... known) throws ConfigException {
    for (String field : fields.keySet()) {
      if (!List.of(known).contains(field)) {
        throw new ConfigException(where + " has the unknown field '" + field + "'; use " + String.join(", ", known));
      }
    }
  }

  private static String path(String path, String where) throws ConfigException {
    String invalid = Validation.secretPath(path);
    if (invalid != null) {
      throw new ConfigException(where + ": " + invalid);
    }
    return path;
  }

  private static Map<String, Object> map(@Nullable Object value, String where) throws ConfigException {
    if (!(value instanceof Map<?, ?> map)) {
      throw new ConfigException(where + " must be a mapping");
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    for (Map.Entry<?, ?> each : map.entrySet()) {
      fields.put(text(each.getKey(), "a key in " + where), Objects.requireNonNullElse(each.getValue(), ""));
    }
    return fields;
  }

  private static List<String> texts(@Nullable Object value, String where) throws ConfigException {
    if (!(value instanceof List<?> list) || list.isEmpty()) {
      throw new ConfigException(where + " must be a list with at least one item");
    }
    List<String> texts = new ArrayList<>();
    for (Object item : list) {
      texts.add(text(item, "each item of " + where));
    }
    return texts;
  }

  private static String text(@Nullable Object value, String where) throws ConfigException {
    if (!(value instanceof String text) || text.isEmpty()) {
      throw new ConfigException(where + " must be text; quote a number");
    }
    return text;
  }
}
