package io.spike.nexus.api.vault;

import io.spike.api.wire.JsonOutput;
import io.spike.nexus.call.Call;
import io.spike.nexus.http.HttpResponse;
import io.spike.store.log.LogPosition;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What Vault's answers have around their data. */
final class Envelope {

  private static final String JSON = "application/json";

  private Envelope() {}

  /** Adds the members of an object that was begun. */
  interface Members extends Consumer<JsonOutput> {}

  static HttpResponse data(Call call, VaultRequest asked, @Nullable LogPosition position, Members data) {
    return data(200, call, asked, position, data);
  }

  static HttpResponse data(int status, Call call, VaultRequest asked, @Nullable LogPosition position, Members data) {
    JsonOutput out = begun(call).name("data").beginObject();
    data.accept(out);
    return finished(status, position, asked.warnings(), out.endObject().name("auth").nullValue());
  }

  /** Of routes whose clients look for the data in either place. */
  static HttpResponse twice(Call call, VaultRequest asked, Members data) {
    JsonOutput out = begun(call).name("data").beginObject();
    data.accept(out);
    data.accept(out.endObject());
    return finished(200, null, asked.warnings(), out.name("auth").nullValue());
  }

  /** Of a login or a renewal. */
  static HttpResponse auth(Call call, VaultRequest asked, Members auth) {
    JsonOutput out = begun(call).name("data").nullValue().name("auth").beginObject();
    auth.accept(out);
    return finished(200, null, asked.warnings(), out.endObject());
  }

  /** Only warnings. */
  static HttpResponse warnings(int status, Call call, @Nullable LogPosition position, List<String> warnings) {
    return finished(status, position, warnings, begun(call).name("data").nullValue().name("auth").nullValue());
  }

  /** It is done: 204, or 200 if there are warnings. */
  static HttpResponse done(Call call, VaultRequest asked, @Nullable LogPosition position) {
    List<String> warnings = asked.warnings();
    return warnings.isEmpty() ? nothing(position) : warnings(200, call, position, warnings);
  }

  /** An object without anything around it. */
  static HttpResponse bare(int status, Members members) {
    JsonOutput out = new JsonOutput().beginObject();
    members.accept(out);
    return new HttpResponse(status, JSON, out.endObject().finish(), null);
  }

  /** It is done, and no parameter can have been ignored. */
  static HttpResponse nothing(@Nullable LogPosition position) {
    return new HttpResponse(204, "", new byte[0], position);
  }

  private static JsonOutput begun(Call call) {
    return new JsonOutput().beginObject().name("request_id").string(call.requestId()).name("lease_id").string("")
        .name("renewable").bool(false).name("lease_duration").number(0);
  }

  private static HttpResponse finished(int status, @Nullable LogPosition position, List<String> warnings,
      JsonOutput out) {
    out.name("wrap_info").nullValue().name("warnings");
    if (warnings.isEmpty()) {
      out.nullValue();
    } else {
      out.beginArray();
      warnings.forEach(out::string);
      out.endArray();
    }
    return new HttpResponse(status, JSON, out.name("mount_type").string("kv").endObject().finish(), position);
  }
}
