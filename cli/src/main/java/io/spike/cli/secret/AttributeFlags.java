package io.spike.cli.secret;

import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.cli.command.GlobalOptions;
import io.spike.cli.command.PointInTimeParser;
import io.spike.cli.line.Command;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.Flag;
import io.spike.cli.line.ParsedArguments;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The flags that change a secret's attributes: type, bound SPIFFE ID, labels, annotations and validity period; and the renewal date.
 * Attributes that they do not name are kept.
 */
final class AttributeFlags {

  static final String TYPE = "--type";
  private static final String SPIFFE_ID = "--spiffe-id";
  private static final String LABEL = "--label";
  private static final String REMOVE_LABEL = "--remove-label";
  private static final String ANNOTATION = "--annotation";
  private static final String REMOVE_ANNOTATION = "--remove-annotation";
  private static final String NOT_BEFORE = "--not-before";
  private static final String EXPIRATION_DATE = "--expiration-date";
  private static final String RENEW_BY = "--renew-by";

  private final ParsedArguments parsed;
  private final @Nullable SecretType type;
  private final Map<String, String> labels;
  private final Map<String, String> annotations;
  private final @Nullable Instant notBefore;
  private final @Nullable Instant expirationDate;
  private final @Nullable Instant renewBy;

  private AttributeFlags(ParsedArguments parsed) throws CommandException {
    Instant now = Instant.now();
    this.parsed = parsed;
    this.type = type(parsed);
    this.labels = pairs(parsed, LABEL, REMOVE_LABEL);
    this.annotations = pairs(parsed, ANNOTATION, REMOVE_ANNOTATION);
    this.notBefore = time(parsed, NOT_BEFORE, now);
    this.expirationDate = time(parsed, EXPIRATION_DATE, now);
    this.renewBy = time(parsed, RENEW_BY, now);
  }

  static Command addTo(Command command) {
    return addTypeTo(command, "set the type: workload, kubernetes or raw")
        .with(Flag.value("ID", "SPIFFE ID of the only workload that can read a workload secret", SPIFFE_ID))
        .with(Flag.value("KEY=VALUE", "set a label; repeatable", LABEL).repeatable())
        .with(Flag.value("KEY", "remove a label; repeatable", REMOVE_LABEL).repeatable())
        .with(Flag.value("KEY=VALUE", "set an annotation; repeatable", ANNOTATION).repeatable())
        .with(Flag.value("KEY", "remove an annotation; repeatable", REMOVE_ANNOTATION).repeatable())
        .with(Flag.value("TIME", "deny reads before a timestamp, a date or a time from now (2h); none clears it",
            NOT_BEFORE))
        .with(Flag.value("TIME", "deny reads from a timestamp, a date or a time from now (90d); none clears it",
            EXPIRATION_DATE))
        .with(Flag.value("DATE", "report this value as due before a date or a time from now (90d), without denying "
            + "reads; overrides a certificate's date; none clears it", RENEW_BY));
  }

  static Command addTypeTo(Command command, String description) {
    return command.with(Flag.value("TYPE", description, TYPE).withChoices("workload", "kubernetes", "raw"));
  }

  /** Empty if none of the flags is given. */
  static Optional<AttributeFlags> of(ParsedArguments parsed) throws CommandException {
    for (String flag : List.of(TYPE, SPIFFE_ID, LABEL, REMOVE_LABEL, ANNOTATION, REMOVE_ANNOTATION, NOT_BEFORE,
        EXPIRATION_DATE, RENEW_BY)) {
      if (parsed.has(flag)) {
        // A second run would read another revision, and so send a different request.
        parsed.rejectTogether(flag, GlobalOptions.REQUEST_ID);
        return Optional.of(new AttributeFlags(parsed));
      }
    }
    return Optional.empty();
  }

  /** Null without the flag. */
  static @Nullable SecretType type(ParsedArguments parsed) throws CommandException {
    try {
      return parsed.has(TYPE) ? SecretType.fromWire(parsed.value(TYPE, "")) : null;
    } catch (IllegalArgumentException e) {
      throw CommandException.usage("--" + e.getMessage() + ".");
    }
  }

  private static Map<String, String> pairs(ParsedArguments parsed, String set, String remove) throws CommandException {
    Map<String, String> pairs = parsed.pairs(set);
    for (String key : parsed.values(remove)) {
      if (pairs.containsKey(key))
        throw CommandException.usage("the key '" + key + "' cannot be in both " + set + " and " + remove + ".");
    }
    return pairs;
  }

  private static @Nullable Instant time(ParsedArguments parsed, String flag, Instant now) throws CommandException {
    String text = parsed.value(flag, "none");
    return text.equals("none") ? null : PointInTimeParser.parseFuture(flag, text, now);
  }

  /** Null unless the flags set a date. */
  @Nullable
  Instant renewBy() {
    return renewBy;
  }

  boolean clearsRenewBy() {
    return parsed.has(RENEW_BY) && renewBy == null;
  }

  SecretAttributes applyTo(SecretAttributes old) {
    SecretType next = type == null ? old.type() : type;
    return new SecretAttributes(next, parsed.value(SPIFFE_ID, next == SecretType.WORKLOAD ? old.spiffeId() : ""),
        merge(old.labels(), labels, REMOVE_LABEL), merge(old.annotations(), annotations, REMOVE_ANNOTATION),
        parsed.has(NOT_BEFORE) ? notBefore : old.notBefore(),
        parsed.has(EXPIRATION_DATE) ? expirationDate : old.expirationDate());
  }

  private Map<String, String> merge(Map<String, String> old, Map<String, String> set, String remove) {
    Map<String, String> merged = new HashMap<>(old);
    merged.putAll(set);
    parsed.values(remove).forEach(merged::remove);
    return merged;
  }

  /** The labels and annotations that are to be removed, but that {@code old} does not have. */
  List<String> removalsMissingFrom(SecretAttributes old) {
    return Stream
        .concat(parsed.values(REMOVE_LABEL).stream().filter(key -> !old.labels().containsKey(key)),
            parsed.values(REMOVE_ANNOTATION).stream().filter(key -> !old.annotations().containsKey(key)))
        .toList();
  }

  /** A message of {@link io.spike.api.secret.AttributeRules} in terms of the flags. */
  static CommandException invalidAttributesError(String message) {
    return CommandException.usage("Invalid attributes: " + message.replaceFirst("^spiffeId", SPIFFE_ID)
        .replaceFirst("^expirationDate", EXPIRATION_DATE).replaceFirst("notBefore$", NOT_BEFORE) + ".");
  }
}
