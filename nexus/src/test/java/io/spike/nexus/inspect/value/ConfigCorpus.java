package io.spike.nexus.inspect.value;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Generates the application configurations of one company. They share hosts, users, identifiers and options, and some
 * share a credential. Which fields are credentials is model-labelled: it follows from what a field is for, and not from
 * what the classifier makes of it.
 */
public final class ConfigCorpus {

  public static final int SIZE = 200;

  private static final double REUSE = 0.2;
  private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
  private static final String BASE62 = LOWER + LOWER.toUpperCase(Locale.ROOT) + "0123456789";
  private static final String HEX = "0123456789abcdef";
  private static final List<String> WORDS = List.of("amber", "falcon", "river", "maple", "copper", "tiger", "violet",
      "harbor", "meadow", "pepper", "glacier", "walnut", "ember", "otter", "summer", "dragon", "monkey", "silver");
  private static final List<String> APPS = List.of("shop", "billing", "search", "orders", "mailer", "reports",
      "gateway", "inventory", "profile", "payouts", "catalog", "support");

  private final Random random;
  private final Map<String, List<String>> shared = new HashMap<>();
  private final Map<String, List<String>> issued = new HashMap<>();
  private final Map<String, String> replacements = new HashMap<>();
  private final List<Config> configs = new ArrayList<>();

  /** How a configuration is stored. */
  public enum Format {
    KEYS, UPPER_KEYS, NESTED, URLS, ENV, JSON, YAML, PROPERTIES, BASE64_ENV
  }

  /**
   * @param name words separated by spaces
   * @param credential empty for a setting
   * @param render makes the field's value of its credential
   */
  private record Field(String name, String credential, UnaryOperator<String> render) {}

  /**
   * The values are JSON objects.
   *
   * @param edited with one more setting and the same credentials
   * @param rotated with the same settings and other credentials
   */
  public record Config(Format format, Set<String> credentials, String values, String edited, String rotated) {

    public boolean sharesCredentialWith(Config other) {
      return !Collections.disjoint(credentials, other.credentials);
    }
  }

  private ConfigCorpus(long seed) {
    random = new Random(seed);
    while (configs.size() < SIZE) {
      configs.add(newConfig(Format.values()[configs.size() % Format.values().length]));
    }
  }

  public static List<Config> generate(long seed) {
    return new ConfigCorpus(seed).configs;
  }

  private Config newConfig(Format format) {
    String app = pick(APPS);
    List<Field> fields = new ArrayList<>();
    List<Supplier<List<Field>>> services = new ArrayList<>(List.of(() -> database(app, format == Format.URLS),
        () -> database(app, format == Format.URLS || random.nextBoolean()), this::cache, this::mail, () -> cloud(app),
        this::login, this::payments, () -> broker(app), this::monitoring, this::signing));
    Collections.shuffle(services, random);
    services.subList(0, 1 + random.nextInt(3)).forEach(service -> fields.addAll(service.get()));
    if (format != Format.URLS) {
      fields.addAll(0, options(app));
    }
    Map<String, Field> byName = new LinkedHashMap<>();
    fields.forEach(field -> byName.putIfAbsent(field.name, field));
    List<Field> distinct = List.copyOf(byName.values());
    List<Field> more = new ArrayList<>(distinct);
    more.addFirst(setting("request timeout", "45s"));
    return new Config(format,
        distinct.stream().map(Field::credential).filter(each -> !each.isEmpty()).collect(Collectors.toSet()),
        store(format, distinct, false), store(format, more, false), store(format, distinct, true));
  }

  private List<Field> options(String app) {
    List<Field> all = new ArrayList<>(
        List.of(setting("app name", app), setting("app env", "production", "staging", "dev"),
            setting("log level", "info", "debug", "WARN"), setting("port", "8080", "3000", "8443"),
            setting("debug", "false", "0"), setting("tz", "UTC", "Europe/Berlin"),
            setting("base url", "https://" + app + ".example.org"), setting("web concurrency", "4", "8"),
            setting("cors allowed origins", "https://example.org,https://www.example.org", "*"),
            setting("java opts", "-Xms256m -Xmx1g -XX:+UseG1GC"), setting("session same site", "lax", "strict"),
            setting("feature new checkout", "true", "false"), setting("default locale", "en_US", "de"),
            setting("max upload bytes", "10485760"), setting("cleanup cron", "0 3 * * *"),
            setting("git sha", shared("sha", 30, () -> text(HEX, 40))), setting("company", "Example Corp"),
            setting("image", "registry.example.org/" + app + ":1.24.3"), setting("static root", "/var/www/static"),
            setting("log pattern", "%d{ISO8601} %-5level %logger{36} - %msg%n"),
            setting("support contact", "help@example.org"),
            setting("django settings module", app + ".settings.production"), setting("compression", "gzip", "zstd"),
            setting("ga measurement id", shared("ga", 3, () -> "G-" + text(BASE62, 10).toUpperCase(Locale.ROOT)))));
    Collections.shuffle(all, random);
    return all.subList(0, 1 + random.nextInt(6));
  }

  private List<Field> database(String app, boolean isUrl) {
    String host = shared("db", 6,
        () -> pick(List.of("db" + random.nextInt(9) + ".internal", "10.0.3." + random.nextInt(99),
            "main." + text(LOWER + "0123456789", 12) + ".eu-west-1.rds.amazonaws.com", "postgres")));
    String user = pick(List.of(app, app + "_rw", "postgres", "app", "admin"));
    String password = credential("db", this::password);
    if (!isUrl) {
      return List.of(setting("db host", host), setting("db port", "5432", "3306"), setting("db name", app),
          setting(pick(List.of("db user", "db username")), user),
          new Field(pick(List.of("db password", "db pass", "postgres password")), password, each -> each),
          setting("db sslmode", "require", "verify-full"), setting("hibernate ddl auto", "validate", "none"));
    }
    List<UnaryOperator<String>> forms = List.of(
        each -> "postgres://" + user + ":" + encode(each) + "@" + host + ":5432/" + app + "?sslmode=require",
        each -> "jdbc:postgresql://" + host + "/" + app + "?user=" + user + "&password=" + encode(each) + "&ssl=true",
        each -> "mongodb+srv://" + user + ":" + encode(each) + "@" + host + "/" + app + "?retryWrites=true&w=majority",
        each -> user + ":" + each + "@tcp(" + host + ":3306)/" + app + "?charset=utf8mb4&parseTime=True",
        each -> "Server=" + host + ";Database=" + app + ";User Id=" + user + ";Password=" + each + ";Encrypt=True");
    return List.of(new Field(pick(List.of("database url", "dsn", "connection string")), password, pick(forms)));
  }

  private List<Field> cache() {
    String host = shared("redis", 3, () -> "redis-" + random.nextInt(9) + ".cache.svc.cluster.local");
    return random.nextBoolean()
        ? List.of(setting("redis url", "redis://" + host + ":6379/0"), setting("cache store", "redis"))
        : List.of(new Field("redis url", credential("redis", () -> text(HEX, 32)),
            each -> "rediss://:" + each + "@" + host + ":6380/1"), setting("cache key prefix", "v2"));
  }

  private List<Field> mail() {
    return List.of(setting("mail mailer", "smtp"), setting("smtp host", "smtp.sendgrid.net"),
        setting("smtp port", "587"),
        setting("smtp user", "apikey"), setting("mail encryption", "tls", "starttls"),
        new Field("smtp password",
            credential("mail", () -> "SG." + text(BASE62 + "-_", 22) + "." + text(BASE62 + "-_", 43)),
            each -> each),
        setting("mail from address", "no-reply@example.org"));
  }

  private List<Field> cloud(String app) {
    String key = credential("aws", () -> text(BASE62 + "+/", 40));
    // The ID changes together with its key.
    return List.of(new Field("aws access key id", key,
        each -> "AKIA" + text(new Random(each.hashCode()), "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567", 16)),
        new Field("aws secret access key", key, each -> each), setting("aws region", "eu-west-1", "us-east-2"),
        setting("s3 bucket", "example-" + app + "-uploads"), setting("aws account", "123456789012"),
        setting("kms key arn", shared("kms", 2, () -> "arn:aws:kms:eu-west-1:123456789012:key/" + uuid())));
  }

  private List<Field> login() {
    String tenant = shared("tenant", 1, this::uuid);
    return List.of(setting("oidc issuer", "https://sso.example.org/realms/main"), setting("azure tenant id", tenant),
        setting("oauth client id", shared("client", 12, this::uuid)), setting("oauth scopes", "openid profile email"),
        new Field("oauth client secret", credential("oauth", () -> text(BASE62 + "~._-", 40)), each -> each),
        setting("oauth grant type", "authorization_code"), setting("token ttl", "3600"));
  }

  private List<Field> payments() {
    return List.of(new Field(pick(List.of("stripe secret key", "stripe", "payment gateway")),
        credential("stripe", () -> "sk_live_" + text(BASE62, 24)), each -> each),
        setting("stripe publishable key", shared("pk", 1, () -> "pk_live_" + text(BASE62, 24))),
        setting("stripe api version", "2024-06-20"), setting("currency", "EUR", "usd"));
  }

  private List<Field> broker(String app) {
    String password = credential("broker", this::password);
    return random.nextBoolean()
        ? List.of(
            new Field("amqp url", password, each -> "amqps://" + app + ":" + encode(each) + "@mq.internal:5671/prod"),
            setting("queue", app + ".events"), setting("prefetch", "10"))
        : List.of(setting("kafka bootstrap servers", "kafka-1:9092,kafka-2:9092"), setting("kafka acks", "all"),
            setting("security protocol", "SASL_SSL"), setting("sasl mechanism", "SCRAM-SHA-512"),
            setting("auto offset reset", "earliest", "latest"),
            new Field("sasl jaas config", password, each -> "org.apache.kafka.common.security.scram.ScramLoginModule "
                + "required username=\"" + app + "\" password=\"" + each + "\";"));
  }

  private List<Field> monitoring() {
    return List.of(setting("otel exporter otlp endpoint", "http://otel-collector:4317"),
        setting("traces sampler", "parentbased_traceidratio"), setting("sample rate", "0.1"),
        random.nextBoolean()
            ? new Field("slack webhook", credential("slack", () -> text(BASE62, 24)),
                each -> "https://hooks.slack.com/services/T024BE7LD/B0" + text(new Random(each.hashCode()), HEX, 7)
                    .toUpperCase(Locale.ROOT) + "/" + each)
            : new Field("metrics push header", credential("push", this::password),
                each -> "Basic " + Base64.getEncoder().encodeToString(("metrics:" + each).getBytes(UTF_8))));
  }

  private List<Field> signing() {
    return random.nextBoolean()
        ? List.of(new Field(pick(List.of("jwt secret", "secret key base", "session signing")),
            credential("jwt", () -> text(HEX, 64)), each -> each), setting("jwt algorithm", "HS256"))
        : List.of(
            new Field("tls key", credential("tls", () -> "MIIEvQIBADANBgkqhkiG9w0BAQEFAASC" + text(BASE62 + "+/", 608)),
                each -> pem("PRIVATE KEY", each)),
            setting("ca cert", shared("ca", 1, () -> pem("CERTIFICATE", "MIID" + text(BASE62 + "+/", 700)))));
  }

  private String password() {
    return switch (random.nextInt(6)) {
      case 0 -> pick(WORDS) + pick(WORDS) + pick(WORDS);
      case 1 -> pick(WORDS).toUpperCase(Locale.ROOT).charAt(0) + pick(WORDS) + (1990 + random.nextInt(40)) + "!";
      case 2 -> String.join("-", pick(WORDS), pick(WORDS), pick(WORDS), pick(WORDS));
      case 3 -> text(BASE62 + "!#$%&*+/:?@^", 20);
      case 4 -> pick(WORDS) + random.nextInt(1000);
      default -> text(BASE62, 16 + random.nextInt(17));
    };
  }

  /** A new credential or, as a planted copy, an earlier one of its kind. */
  private String credential(String kind, Supplier<String> generator) {
    List<String> earlier = issued.computeIfAbsent(kind, _ -> new ArrayList<>());
    if (!earlier.isEmpty() && random.nextDouble() < REUSE) {
      return pick(earlier);
    }
    String created = generator.get();
    earlier.add(created);
    replacements.put(created, generator.get());
    return created;
  }

  private String shared(String kind, int count, Supplier<String> generator) {
    List<String> pool = shared.computeIfAbsent(kind, _ -> new ArrayList<>());
    while (pool.size() < count) {
      pool.add(generator.get());
    }
    return pick(pool);
  }

  private Field setting(String name, String... choices) {
    String value = pick(List.of(choices));
    return new Field(name, "", _ -> value);
  }

  private String store(Format format, List<Field> fields, boolean isRotated) {
    Map<String, String> values = new LinkedHashMap<>();
    fields.forEach(field -> values.put(field.name,
        field.render.apply(isRotated ? replacements.getOrDefault(field.credential, "") : field.credential)));
    return switch (format) {
      case KEYS -> object(values, name -> name.replace(' ', '_'));
      case UPPER_KEYS, URLS -> object(values, ConfigCorpus::upperCase);
      case NESTED -> "{\"config\":" + object(values, ConfigCorpus::camelCase) + "}";
      case ENV -> file(".env", env(values));
      case BASE64_ENV -> file("data", Base64.getMimeEncoder().encodeToString(env(values).getBytes(UTF_8)));
      case JSON -> file("appsettings.json", object(values, ConfigCorpus::camelCase).replace("\",\"", "\",\n  \""));
      case YAML -> file("values.yaml", "# Managed by the platform team\napp:\n" + values.entrySet().stream()
          .map(each -> "  " + camelCase(each.getKey()) + ": " + yaml(each.getValue()) + "\n")
          .collect(Collectors.joining()));
      case PROPERTIES -> file("application.properties", values.entrySet().stream()
          .map(each -> each.getKey().replace(' ', '.') + "=" + each.getValue().replace("\n", "\\n") + "\n")
          .collect(Collectors.joining()));
    };
  }

  private static String env(Map<String, String> values) {
    return values.entrySet().stream().map(each -> upperCase(each.getKey()) + "="
        + (each.getValue().matches("[^\\s#\"$]*") ? each.getValue() : quote(each.getValue())) + "\n")
        .collect(Collectors.joining());
  }

  private static String yaml(String value) {
    if (value.contains("\n")) {
      return "|\n    " + value.strip().replace("\n", "\n    ");
    }
    return value.matches("\\w[^#\"]*") ? value : quote(value);
  }

  private static String file(String key, String text) {
    return "{" + quote(key) + ":" + quote(text) + "}";
  }

  private static String object(Map<String, String> values, UnaryOperator<String> naming) {
    return values.entrySet().stream().map(each -> quote(naming.apply(each.getKey())) + ":" + quote(each.getValue()))
        .collect(Collectors.joining(",", "{", "}"));
  }

  static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\r", "\\r") + '"';
  }

  private static String upperCase(String name) {
    return name.replace(' ', '_').toUpperCase(Locale.ROOT);
  }

  private static String camelCase(String name) {
    StringBuilder joined = new StringBuilder();
    for (String word : name.split(" ", -1)) {
      joined.append(joined.isEmpty() ? word : Character.toUpperCase(word.charAt(0)) + word.substring(1));
    }
    return joined.toString();
  }

  private static String pem(String label, String body) {
    return "-----BEGIN " + label + "-----\n" + body.replaceAll(".{1,64}", "$0\n") + "-----END " + label + "-----\n";
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private String uuid() {
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }

  private String text(String alphabet, int length) {
    return text(random, alphabet, length);
  }

  private static String text(Random source, String alphabet, int length) {
    StringBuilder text = new StringBuilder();
    source.ints(length, 0, alphabet.length()).forEach(index -> text.append(alphabet.charAt(index)));
    return text.toString();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
