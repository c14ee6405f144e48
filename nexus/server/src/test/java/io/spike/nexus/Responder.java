package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.BlockLoginResponse;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentReportResponse;
import io.spike.api.IncidentResponse;
import io.spike.api.ListIncidentsResponse;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.IncidentEndpoints;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Sends an administrator's or an auditor's requests about incidents. */
record Responder(AuditCaller caller) {

  /** Returns its ID. */
  String open(String subject) throws Exception {
    return PeopleFixture.call(caller, IncidentEndpoints.OPEN_INCIDENT, "{'subject':'" + subject + "'}").id();
  }

  /** Returns the ID of its incident. */
  String block(String tenant, String issuer, String subject) throws Exception {
    return PeopleFixture.call(caller, AuthEndpoints.BLOCK, login(tenant, issuer, subject)).incident();
  }

  BlockLoginResponse unblock(String tenant, String issuer, String subject) throws Exception {
    return PeopleFixture.call(caller, AuthEndpoints.UNBLOCK, login(tenant, issuer, subject));
  }

  private static String login(String tenant, String issuer, String subject) {
    return "{'tenant':'" + tenant + "','issuer':'" + issuer + "','subject':'" + subject + "'}";
  }

  IncidentResponse get(String id) throws Exception {
    return await(IncidentEndpoints.GET_INCIDENT, "'id':'" + id + "'", IncidentResponse::next);
  }

  IncidentResponse preview(String subject) throws Exception {
    return await(IncidentEndpoints.PREVIEW_INCIDENT, "'subject':'" + subject + "'", IncidentResponse::next);
  }

  ListIncidentsResponse list() throws Exception {
    return await(IncidentEndpoints.LIST_INCIDENTS, "'unused':0", ListIncidentsResponse::next);
  }

  ListIncidentsResponse listAbout(String path) throws Exception {
    return await(IncidentEndpoints.LIST_INCIDENTS, "'path':'" + path + "'", ListIncidentsResponse::next);
  }

  /** Each stored item about a secret as "INCIDENT STATE KIND". */
  List<String> itemsAbout(String path) throws Exception {
    return listAbout(path).items().stream()
        .map(each -> each.incident() + " " + each.item().state().wire() + " " + each.item().kind()).toList();
  }

  String report(String id) throws Exception {
    return await(IncidentEndpoints.REPORT_INCIDENT, "'id':'" + id + "'", IncidentReportResponse::next).html();
  }

  private <R> R await(Endpoint<?, R> endpoint, String fields, Function<R, String> next) throws Exception {
    for (String after = "";;) {
      R response = PeopleFixture.call(caller, endpoint, "{" + fields + ",'after':'" + after + "'}");
      after = next.apply(response);
      if (after.isEmpty()) {
        return response;
      }
    }
  }

  /** Each unresolved item as "STATE KIND NAME". */
  List<String> unresolved(String id) throws Exception {
    return unresolved(get(id));
  }

  static List<String> unresolved(IncidentResponse scan) {
    return scan.items().stream().filter(item -> item.state() != IncidentItem.State.RESOLVED)
        .map(item -> item.state().wire() + " " + item.kind() + " " + item.name()).toList();
  }

  IncidentItem item(String id, String kind, String name) throws Exception {
    return get(id).items().stream().filter(item -> item.kind().equals(kind) && item.name().equals(name)).findFirst()
        .orElseThrow(() -> new AssertionError("no item " + kind + " " + name));
  }

  RawHttps.Response resolve(String id, Predicate<IncidentItem> selection, boolean force) throws Exception {
    return resolve(get(id), selection, force);
  }

  RawHttps.Response resolve(IncidentResponse seen, Predicate<IncidentItem> selection, boolean force) throws Exception {
    return caller.post(IncidentEndpoints.RESOLVE_INCIDENT.target(),
        "{'id':'%s','items':[%s],'reason':'checked <b>','seen':'%s','force':%b}".formatted(
            Objects.requireNonNull(seen.incident()).id(),
            seen.items().stream().filter(selection).map(item -> "'" + item.id() + "'").collect(Collectors.joining(",")),
            seen.scanned(), force));
  }

  /** Resolves the items of these states, without force. */
  void confirm(String id, IncidentItem.State... states) throws Exception {
    RawHttps.Response response = resolve(id, item -> List.of(states).contains(item.state()), false);
    assertThat(response.status()).as(response.header("X-Spike-Message")).isEqualTo(200);
  }

  /** Returns the status of the last response. */
  int close(String id) throws Exception {
    return awaitResponse(IncidentEndpoints.CLOSE_INCIDENT, id).status();
  }

  /** Returns the status of the last response. */
  int discard(String id, String reason) throws Exception {
    return awaitResponse(IncidentEndpoints.DISCARD_INCIDENT, id, reason).status();
  }

  /** Returns the response that ends a scan of the incident, or the error response. */
  RawHttps.Response awaitResponse(Endpoint<?, IncidentResponse> endpoint, String id) throws Exception {
    return awaitResponse(endpoint, id, "");
  }

  private RawHttps.Response awaitResponse(Endpoint<?, IncidentResponse> endpoint, String id, String reason)
      throws Exception {
    for (String after = "";;) {
      RawHttps.Response response = caller.post(endpoint.target(),
          "{'id':'" + id + "','reason':'" + reason + "','after':'" + after + "'}");
      after = response.status() != 200 ? "" : endpoint.responseCodec().decode(response.bytes()).next();
      if (after.isEmpty()) {
        return response;
      }
    }
  }

  SecretUsesAnswer debtReport() throws Exception {
    return caller.uses("{}");
  }

  List<String> debt() throws Exception {
    return debtReport().uses().stream().map(SecretUse::path).distinct().toList();
  }

  List<AuditGap> debtGaps() throws Exception {
    return debtReport().gaps();
  }
}
