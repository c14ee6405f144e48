package io.spike.nexus.api.vault;

import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.call.Call;
import io.spike.nexus.http.HttpResponse;
import io.spike.store.log.LogPosition;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The envelope around the data in Vault's responses. */
final class VaultEnvelope {

  private static final String JSON = "application/json";

  private VaultEnvelope() {}

  /** Writes members into an open JSON object. */
  interface FieldWriter extends Consumer<JsonOutput> {}

  static HttpResponse data(Call call, VaultRequest request, @Nullable LogPosition position, FieldWriter data) {
    return data(200, call, request, position, data);
  }

  static HttpResponse data(int status, Call call, VaultRequest request, @Nullable LogPosition position,
      FieldWriter data) {
    JsonOutput out = begin(call).name("data").beginObject();
    data.accept(out);
    return finish(status, position, request.warnings(), out.endObject().name("auth").nullValue());
  }

  static HttpResponse leasedData(Call call, VaultRequest request, LogPosition position, long leaseSeconds,
      RawJson data) {
    return finish(200, position, request.warnings(),
        begin(call, leaseSeconds).name("data").raw(data).name("auth").nullValue());
  }

  static HttpResponse transitData(int status, Call call, VaultRequest request, @Nullable LogPosition position,
      FieldWriter data) {
    JsonOutput out = begin(call).name("data").beginObject();
    data.accept(out);
    return finish(status, position, request.warnings(), out.endObject().name("auth").nullValue(), "transit");
  }

  /** Puts the data both at the top level and under {@code data}, for routes whose clients look in either place. */
  static HttpResponse dataAndTopLevel(Call call, VaultRequest request, FieldWriter data) {
    JsonOutput out = begin(call).name("data").beginObject();
    data.accept(out);
    data.accept(out.endObject());
    return finish(200, null, request.warnings(), out.name("auth").nullValue());
  }

  /** Data from a mount of this type that does not come from the log. */
  static HttpResponse mountData(Call call, VaultRequest request, String mountType, FieldWriter data) {
    JsonOutput out = begin(call).name("data").beginObject();
    data.accept(out);
    return finish(200, null, request.warnings(), out.endObject().name("auth").nullValue(), mountType);
  }

  /** The response to a login or renewal. */
  static HttpResponse auth(Call call, VaultRequest request, String mountType, FieldWriter auth) {
    JsonOutput out = begin(call).name("data").nullValue().name("auth").beginObject();
    auth.accept(out);
    return finish(200, null, request.warnings(), out.endObject(), mountType);
  }

  /** Only warnings. */
  static HttpResponse warnings(int status, Call call, @Nullable LogPosition position, List<String> warnings) {
    return finish(status, position, warnings, begin(call).name("data").nullValue().name("auth").nullValue());
  }

  /** A success without data: 204, or 200 if there are warnings. */
  static HttpResponse emptySuccess(Call call, VaultRequest request, @Nullable LogPosition position) {
    List<String> warnings = request.warnings();
    return warnings.isEmpty() ? noContent(position) : warnings(200, call, position, warnings);
  }

  /** A JSON object without the envelope. */
  static HttpResponse withoutEnvelope(int status, FieldWriter members) {
    JsonOutput out = new JsonOutput().beginObject();
    members.accept(out);
    return new HttpResponse(status, JSON, out.endObject().finish(), null);
  }

  /** A success without data, for requests that cannot have ignored parameters. */
  static HttpResponse noContent(@Nullable LogPosition position) {
    return new HttpResponse(204, "", new byte[0], position);
  }

  private static JsonOutput begin(Call call) {
    return begin(call, 0);
  }

  private static JsonOutput begin(Call call, long leaseSeconds) {
    return new JsonOutput().beginObject().name("request_id").string(call.requestId()).name("lease_id").string("")
        .name("renewable").bool(false).name("lease_duration").number(leaseSeconds);
  }

  private static HttpResponse finish(int status, @Nullable LogPosition position, List<String> warnings,
      JsonOutput out) {
    return finish(status, position, warnings, out, "kv");
  }

  private static HttpResponse finish(int status, @Nullable LogPosition position, List<String> warnings,
      JsonOutput out, String mountType) {
    out.name("wrap_info").nullValue().name("warnings");
    if (warnings.isEmpty()) {
      out.nullValue();
    } else {
      out.beginArray();
      warnings.forEach(out::string);
      out.endArray();
    }
    return new HttpResponse(status, JSON, out.name("mount_type").string(mountType).endObject().finish(), position);
  }
}
