package io.spike.api.wire;

import io.spike.api.ErrorCode;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.SecretDetails;
import io.spike.api.SecretDetails.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages of our own routes that tell of secrets and not of their values. */
public final class SecretNameCodecs {

  /** See {@link ListNamesRequest}. */
  public static final Codec<ListNamesRequest> NAMES_REQUEST = new Message<>() {
    final Field<String> prefix = text("prefix", ListNamesRequest::prefix);
    final Field<Boolean> deep = bool("deep", ListNamesRequest::deep);
    final Field<String> contains = text("contains", ListNamesRequest::contains).optional();
    final Field<Boolean> withDeleted = bool("withDeleted", ListNamesRequest::withDeleted).optional();
    final Field<String> after = text("after", ListNamesRequest::after).optional();
    final Field<Long> limit = number("limit", ListNamesRequest::limit).optional();

    @Override
    ListNamesRequest make(Found found) {
      return new ListNamesRequest(found.get(prefix), found.get(deep), found.get(contains), found.get(withDeleted),
          found.get(after), found.get(limit));
    }
  };
  private static final Message<ListNamesAnswer.Name> NAME = new Message<>() {
    final Field<String> path = text("path", ListNamesAnswer.Name::path);
    final Field<Boolean> folder = bool("folder", ListNamesAnswer.Name::folder).optional();
    final Field<Boolean> deleted = bool("deleted", ListNamesAnswer.Name::deleted).optional();

    @Override
    ListNamesAnswer.Name make(Found found) {
      return new ListNamesAnswer.Name(found.get(path), found.get(folder), found.get(deleted));
    }
  };
  /** See {@link ListNamesAnswer}. */
  public static final Codec<ListNamesAnswer> NAMES_ANSWER = new Message<>() {
    final Field<List<ListNamesAnswer.Name>> names = list("names", NAME.kind(), ListNamesAnswer::names);
    final Field<String> next = text("next", ListNamesAnswer::next);
    final Field<@Nullable ErrorCode> err = err(ListNamesAnswer::err);

    @Override
    ListNamesAnswer make(Found found) {
      return new ListNamesAnswer(found.get(names), found.get(next), found.get(err));
    }
  };
  private static final Message<SecretDetails.Version> VERSION = new Message<>() {
    final Field<Long> number = number("version", SecretDetails.Version::number);
    final Field<State> state = field("state", Kind.word(State.LIVE, State::wire, State::fromWire),
        SecretDetails.Version::state);
    final Field<Boolean> restorable = bool("restorable", SecretDetails.Version::restorable);
    final Field<Instant> created = field("createdTime", Kind.TIME, SecretDetails.Version::createdTime);
    final Field<@Nullable Instant> ended = field("endedTime", Kind.orNull(Kind.TIME), SecretDetails.Version::endedTime);
    final Field<String> writtenBy = text("writtenBy", SecretDetails.Version::writtenBy);
    final Field<List<String>> keys = list("keys", Kind.TEXT, SecretDetails.Version::keys);
    final Field<@Nullable Instant> expiry = field("expiryTime", Kind.orNull(Kind.TIME),
        SecretDetails.Version::expiryTime).optional();

    @Override
    SecretDetails.Version make(Found found) {
      return new SecretDetails.Version(found.get(number), found.get(state), found.get(restorable), found.get(created),
          found.get(ended), found.get(writtenBy), found.get(keys), found.get(expiry));
    }
  };
  /** See {@link SecretDetails}. */
  public static final Codec<SecretDetails> DETAILS = new Message<>() {
    final Field<String> path = text("path", SecretDetails::path);
    final Field<Long> currentVersion = number("currentVersion", SecretDetails::currentVersion);
    final Field<Long> maxVersions = number("maxVersions", SecretDetails::maxVersions);
    final Field<Instant> created = field("createdTime", Kind.TIME, SecretDetails::createdTime);
    final Field<Instant> updated = field("updatedTime", Kind.TIME, SecretDetails::updatedTime);
    final Field<@Nullable Instant> read = field("readTime", Kind.orNull(Kind.TIME), SecretDetails::readTime).optional();
    final Field<Boolean> casRequired = bool("casRequired", SecretDetails::casRequired).optional();
    final Field<String> deleteVersionAfter = text("deleteVersionAfter", SecretDetails::deleteVersionAfter).optional();
    final Field<Map<String, String>> customMetadata = field("customMetadata", Kind.map(Kind.TEXT),
        SecretDetails::customMetadata).optional();
    final Field<List<SecretDetails.Version>> versions = list("versions", VERSION.kind(), SecretDetails::versions);
    final Field<@Nullable ErrorCode> err = err(SecretDetails::err);

    @Override
    SecretDetails make(Found found) {
      return new SecretDetails(found.get(path), found.get(currentVersion), found.get(maxVersions), found.get(created),
          found.get(updated), found.get(read), found.get(casRequired), found.get(deleteVersionAfter),
          found.get(customMetadata), found.get(versions), found.get(err));
    }
  };

  private SecretNameCodecs() {}
}
