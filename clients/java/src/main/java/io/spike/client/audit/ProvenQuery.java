package io.spike.client.audit;

import io.spike.api.AuditQuery;
import io.spike.api.access.LoginPattern;
import io.spike.api.wire.GoTime;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The filter of an audit query as it is stored in a proof of the query's results, and the test of which records it
 * selects; see docs/reference/verify.md, section "Findings". Immutable.
 */
public final class ProvenQuery {

  private static final String FLAG_NAME = "--(actor|login|path|prefix|tenant|operation|outcome|policy|request|node|from|to|since|until) ";
  private static final Pattern FLAG = Pattern
      .compile(FLAG_NAME + "(?:'((?:[^']++|'\\\\'')*+)'|([0-9T:.Z-]+))(?: |\\z)");
  /** The first format did not escape quotes. */
  private static final Pattern LEGACY_FLAG = Pattern.compile(
      FLAG_NAME + "(?:'(.*?)'|([0-9T:.Z-]+))(?: (?=--[a-z]+ )|\\z)",
      Pattern.DOTALL);
  private static final String ESCAPED_QUOTE = "'\\''";
  private static final String POLICY_PREFIX = "policy ";

  private final Map<String, String> flags;
  private final boolean isLegacyFormat;
  private final long from;
  private final long to;
  private final Instant since;
  /** Inclusive. */
  private final Instant until;

  private ProvenQuery(Map<String, String> flags, boolean isLegacyFormat) {
    this.flags = flags;
    this.isLegacyFormat = isLegacyFormat;
    this.from = sequence(flag("from"));
    this.to = sequence(flag("to"));
    this.since = flags.containsKey("since") ? Instant.parse(flag("since")) : Instant.MIN;
    this.until = flags.containsKey("until") ? Instant.parse(flag("until")) : Instant.MAX;
  }

  /** Formats a query for the proof of its results, ending at entry {@code last}. */
  public static String text(AuditQuery query, long last) {
    List<String> words = new ArrayList<>();
    String tenant = query.tenant();
    if (tenant != null)
      words.add(quoted("tenant", tenant));
    Stream.of(Map.entry("actor", query.actor()), Map.entry("login", query.login()),
        Map.entry("path", query.path()), Map.entry("prefix", query.prefix()),
        Map.entry("operation", query.operation()), Map.entry("outcome", query.outcome()),
        Map.entry("policy", query.policy()), Map.entry("request", query.request()), Map.entry("node", query.node()))
        .filter(flag -> !flag.getValue().isEmpty()).forEach(flag -> words.add(quoted(flag.getKey(), flag.getValue())));
    Instant since = query.since();
    Instant until = query.until();
    if (since != null)
      words.add("--since " + GoTime.format(since));
    if (until != null)
      words.add("--until " + GoTime.format(until.minusNanos(1)));
    if (query.from() > 0)
      words.add("--from " + query.from());
    words.add("--to " + last);
    return String.join(" ", words);
  }

  private static String quoted(String name, String value) {
    return "--" + name + " '" + value.replace("'", ESCAPED_QUOTE) + "'";
  }

  /** @param isLegacyFormat whether the findings are of the first format */
  static ProvenQuery parse(String text, boolean isLegacyFormat) throws UnprovenException {
    Map<String, String> flags = new HashMap<>();
    Matcher flag = (isLegacyFormat ? LEGACY_FLAG : FLAG).matcher(text);
    for (int at = 0; at < text.length(); at = flag.end()) {
      if (!flag.region(at, text.length()).lookingAt()) {
        throw parseError();
      }
      String value = flag.group(2) == null
          ? flag.group(3)
          : isLegacyFormat ? flag.group(2) : flag.group(2).replace(ESCAPED_QUOTE, "'");
      if (flags.put(flag.group(1), value) != null) {
        throw parseError();
      }
    }
    try {
      return new ProvenQuery(flags, isLegacyFormat);
    } catch (NumberFormatException | DateTimeException ignored) {
      throw parseError();
    }
  }

  private static UnprovenException parseError() {
    return new UnprovenException("cannot parse the query in the proof");
  }

  private static long sequence(String position) {
    return position.isEmpty() ? 0 : Long.parseLong(position.substring(position.indexOf('.') + 1));
  }

  private String flag(String name) {
    return flags.getOrDefault(name, "");
  }

  /** Throws if entries that the query covers were cut off either end of the proof's range of entries. */
  void requireCoveredBy(StoredEntry first, StoredEntry last) throws UnprovenException {
    if (first.sequence() > Math.max(1, from) && !instant(first.time()).isBefore(since)) {
      throw new UnprovenException("the proof does not cover the start of the query range");
    }
    if (!isLegacyFormat && (to == 0 || last.sequence() < to)) {
      throw new UnprovenException("the proof does not cover the end of the query range");
    }
  }

  boolean isLimitedTo(String tenant) {
    return tenant.equals(flags.get("tenant"));
  }

  /** The tenant names that the query mentions. If the proof lacks a tenant's name, only these can change the result. */
  Set<String> tenantNames() {
    Set<String> names = new HashSet<>(List.of(flag("tenant"), SpanRecord.tenantOf(flag("path")),
        SpanRecord.tenantOf(flag("prefix") + "/"),
        isLegacyFormat ? "" : SpanRecord.tenantOf("tenants/" + flag("policy").replaceFirst("^" + POLICY_PREFIX, ""))));
    names.remove("");
    return names;
  }

  /** Whether the query filters on a request ID that the record has only in blinded form, or ends inside its count. */
  boolean isUncertainOf(SpanRecord record) {
    return (!flag("request").isEmpty() && record.requestId() == null) || instant(record.time()).isAfter(until);
  }

  /** Whether it selects a record whose tenant has this name; a blinded request id counts as matching. */
  boolean selects(SpanRecord record, String tenant) {
    String path = record.fullPath(tenant);
    String target = isLegacyFormat ? "" : record.targetTenant();
    long sequence = record.position().sequence();
    return (!flags.containsKey("tenant") || flag("tenant").equals(tenant)
        || (!target.isEmpty() && flag("tenant").equals(target)))
        && (matchesFlag("actor", record.actor()) || matchesFlag("actor", record.presenter()))
        && matchesFlag("path", path)
        && path.startsWith(flag("prefix")) && LoginPattern.selects(flag("login"), record.login())
        && (matchesFlag("operation", record.operation()) || record.operation().startsWith(flag("operation") + " "))
        && matchesOutcome(record.outcome()) && matchesPolicy(record.policy(), target.isEmpty() ? tenant : target)
        && (record.requestId() == null || matchesFlag("request", record.requestId()))
        && matchesFlag("node", record.node())
        && sequence >= from && (to == 0 || sequence <= to) && !instant(record.time()).isBefore(since)
        && !instant(record.firstTime()).isAfter(until);
  }

  private boolean matchesFlag(String name, String value) {
    return flag(name).isEmpty() || flag(name).equals(value);
  }

  private boolean matchesOutcome(String code) {
    return switch (flag("outcome")) {
      case "done" -> code.isEmpty();
      case "failed" -> !code.isEmpty();
      case "lost" -> !isLegacyFormat && code.startsWith("lost");
      default -> matchesFlag("outcome", code);
    };
  }

  private boolean matchesPolicy(String rule, String tenant) {
    return matchesRule(rule) || (!isLegacyFormat && !tenant.isEmpty() && rule.startsWith(POLICY_PREFIX)
        && matchesRule(POLICY_PREFIX + tenant + "/" + rule.substring(POLICY_PREFIX.length())));
  }

  private boolean matchesRule(String rule) {
    String named = POLICY_PREFIX + flag("policy");
    return matchesFlag("policy", rule) || (!isLegacyFormat && rule.equals(named))
        || rule.startsWith(named + " version ");
  }

  private static Instant instant(long nanos) {
    return Instant.ofEpochSecond(0, nanos);
  }
}
