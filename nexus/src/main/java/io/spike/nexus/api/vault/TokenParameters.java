package io.spike.nexus.api.vault;

import io.spike.nexus.call.Failure;
import io.spike.nexus.token.Token;
import io.spike.nexus.token.Tokens;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The parameters of logins and of {@code auth/token/create}: each is honoured, rejected, or named in a warning. */
final class TokenParameters {

  /** Selects the token type if no role does. Most clients can add a header to a login, but no field. */
  private static final String TYPE_HEADER = "X-Spike-Token-Type";

  private TokenParameters() {}

  static Tokens.Lifetime ofLogin(VaultRequest asked) throws Failure {
    for (String role : List.of("role", "name")) {
      warnIfSet(asked, role, "an SVID needs no role, and its token has the permissions of its SPIFFE ID");
    }
    return new Tokens.Lifetime(typeOfLogin(asked, Token.Type.SERVICE), 0, 0);
  }

  static Token.Type typeOfLogin(VaultRequest request, Token.Type byDefault) throws Failure {
    String sent = request.in().header(TYPE_HEADER).orElse("");
    return sent.isEmpty() ? byDefault : type(TYPE_HEADER, sent);
  }

  /** Rejects a request for fewer permissions, because the token would have them all. */
  static Tokens.Lifetime ofCreate(VaultRequest asked, Tokens tokens) throws Failure {
    rejectIfSet(asked, "policies", "a token always has the permissions of its SPIFFE ID");
    rejectIfSet(asked, "id", "custom token IDs are not supported");
    rejectIfSet(asked, "entity_alias", "identity entities are not supported");
    if (asked.number("num_uses").orElse(0) != 0) {
      throw Failure.badRequest("tokens are limited by time, not by number of uses: omit num_uses");
    }
    warnIfSet(asked, "meta", "tokens store no metadata");
    warnIfSet(asked, "display_name", "a token's display name is its SPIFFE ID");
    if (asked.truth("no_default_policy").orElse(false)) {
      asked.warn("no_default_policy is ignored: a token has the permissions of its SPIFFE ID");
    }
    // Every token is an orphan, and the response says so.
    var _ = asked.truth("no_parent");

    Token.Type type = type("type", asked.text("type").orElse(""));
    long period = duration(asked, "period");
    long ttl = duration(asked, "ttl");
    long lease = duration(asked, "lease");
    long maxTtl = duration(asked, "explicit_max_ttl");
    ttl = ttl == 0 ? lease : ttl;
    if (period != 0) {
      if (type == Token.Type.BATCH) {
        throw Failure.badRequest("batch tokens cannot have a period");
      }
      if (ttl != 0 && ttl != period) {
        asked.warn("ttl is ignored: the TTL of a periodic token is its period");
      }
      type = Token.Type.PERIODIC;
      ttl = period;
    }
    if (!asked.truth("renewable").orElse(true)) {
      maxTtl = maxTtl == 0 ? tokens.length(ttl) : Math.min(maxTtl, tokens.length(ttl));
    }
    return new Tokens.Lifetime(type, ttl, maxTtl);
  }

  /** Warns if a new token expires earlier than requested. */
  static void warnIfShorter(VaultRequest asked, Tokens.Lifetime wanted, Token token) {
    boolean periodic = wanted.type() == Token.Type.PERIODIC;
    long maxTtl = token.latest() - token.issued();
    warnIfCapped(asked, periodic ? "period" : "TTL", wanted.ttl(), token.until() - token.issued());
    if (wanted.maxTtl() > wanted.ttl() && wanted.type() != Token.Type.BATCH) {
      warnIfCapped(asked, "explicit_max_ttl", wanted.maxTtl(), maxTtl);
    }
    if (periodic && wanted.maxTtl() == 0) {
      asked.warn("this periodic token expires after " + format(maxTtl) + ", however often it is renewed");
    }
  }

  /** Uses Vault's wording. Durations are nanoseconds. */
  static void warnIfCapped(VaultRequest asked, String what, long wanted, long granted) {
    if (seconds(wanted) > seconds(granted)) {
      asked.warn(what + " of \"" + format(wanted) + "\" exceeded the effective max_ttl of \"" + format(granted) + "\"; "
          + what + " value is capped accordingly");
    }
  }

  /** Nanoseconds; 0 if it is not set. */
  static long duration(VaultRequest asked, String name) throws Failure {
    long nanos = asked.duration(name).orElse(0);
    if (nanos < 0) {
      throw Failure.badRequest(name + " must be positive");
    }
    return nanos;
  }

  /** Rounded, since a moment has passed. */
  static long seconds(long nanos) {
    return Math.max(0, (nanos + TimeUnit.MILLISECONDS.toNanos(500)) / TimeUnit.SECONDS.toNanos(1));
  }

  private static String format(long nanos) {
    return Durations.format(TimeUnit.SECONDS.toNanos(seconds(nanos)));
  }

  private static Token.Type type(String name, String sent) throws Failure {
    return switch (sent) {
      case "", "service" -> Token.Type.SERVICE;
      case "batch" -> Token.Type.BATCH;
      default -> throw Failure.badRequest(name + " must be service or batch");
    };
  }

  private static boolean isSet(VaultRequest asked, String name) {
    return asked.field(name).filter(value -> value.isArray()
        ? !value.elements().isEmpty()
        : value.isObject() ? !value.members().isEmpty() : !value.text().isEmpty()).isPresent();
  }

  private static void rejectIfSet(VaultRequest asked, String name, String why) throws Failure {
    if (isSet(asked, name)) {
      throw Failure.badRequest(why + ": omit " + name);
    }
  }

  private static void warnIfSet(VaultRequest asked, String name, String why) {
    if (isSet(asked, name)) {
      asked.warn(name + " is ignored: " + why);
    }
  }
}
