package io.spike.chaos.check;

import io.spike.chaos.history.Action;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Event;
import io.spike.chaos.history.Event.Operation;
import io.spike.chaos.history.Event.StoredVersion;
import io.spike.chaos.history.History;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Result;
import io.spike.chaos.history.Workload;
import java.util.List;
import java.util.Map;

/** Builds small histories. Times are in seconds, and each operation takes one. */
final class Histories {

  static final String KEY = "tenants/full/registers/0";
  static final long SECOND = 1_000_000_000;

  private Histories() {}

  static History history(Event... events) {
    return new History(List.of(events));
  }

  static Operation put(long time, String id, Outcome outcome, long version) {
    return operation(time, new Request(Workload.REGISTER, Action.PUT, Api.NATIVE, KEY, id, 0, data(id)),
        new Result(outcome, status(outcome), "", version, Map.of(), List.of(), 0));
  }

  static Operation read(long time, String key, String writer) {
    return operation(time, new Request(Workload.REGISTER, Action.READ, Api.NATIVE, key, "read" + time, 0, Map.of()),
        new Result(Outcome.OK, 200, "", 0, data(writer), List.of(), 0));
  }

  static Operation operation(long time, Workload workload, Action action, String key, int status) {
    Outcome outcome = status < 300 ? Outcome.OK : status < 500 ? Outcome.REJECTED : Outcome.UNKNOWN;
    return operation(time, new Request(workload, action, Api.NATIVE, key, "r" + time, 0, Map.of()),
        Result.failure(outcome, status, ""));
  }

  static Operation list(long time, Api api, String... names) {
    return operation(time, new Request(Workload.DESTROY, Action.LIST, api, "folder/", "r" + time, 0, Map.of()),
        new Result(Outcome.OK, 200, "", 0, Map.of(), List.of(names), 0));
  }

  static StoredVersion stored(long version, String writer) {
    return new StoredVersion(KEY, version, data(writer));
  }

  static Map<String, String> data(String writer) {
    return Map.of(Request.REQUEST_ID_FIELD, writer);
  }

  private static Operation operation(long time, Request request, Result result) {
    return new Operation(time * SECOND, (time + 1) * SECOND, "nexus-1", request, result);
  }

  private static int status(Outcome outcome) {
    return switch (outcome) {
      case OK -> 200;
      case REJECTED -> 409;
      case UNKNOWN -> 503;
      case NOT_SENT -> 0;
    };
  }
}
