package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;
import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.HealthAnswer;
import io.spike.api.MemberRequest;
import io.spike.api.MembersAnswer;
import io.spike.api.Routes;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.ClusterStatusCollector;
import io.spike.nexus.cluster.Health;
import io.spike.nexus.cluster.Membership;
import io.spike.nexus.cluster.NodeState;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** HTTP routes for node and cluster status, membership changes and leadership transfer. */
public final class ClusterRoutes {

  private static final Pattern NODE_NAME = Pattern.compile("[a-z0-9-]{1,63}");

  private ClusterRoutes() {}

  /** An operation on a node; the response lists all members. */
  @FunctionalInterface
  private interface MemberAction {
    Result<MembersAnswer> apply(Call call, String node) throws Exception;
  }

  private static SpikeRoute<MemberRequest> memberRoute(Endpoint<MemberRequest, MembersAnswer> endpoint,
      MemberAction action) {
    return route(endpoint, (call, request) -> action.apply(call, request.node()))
        .authorizedOn(Routes.CLUSTER_MEMBERS).validatedBy(request -> validationError(endpoint, request));
  }

  private static @Nullable String validationError(Endpoint<?, ?> endpoint, MemberRequest request) {
    boolean isTransferToAnyNode = endpoint == OperatorEndpoints.OPERATOR_TRANSFER && request.node().isEmpty();
    return isTransferToAnyNode || NODE_NAME.matcher(request.node()).matches()
        ? null
        : "node must be a node ID: 1 to 63 lowercase letters, digits and hyphens";
  }

  public static List<SpikeRoute<?>> of(NodeState node, ClusterStatusCollector cluster, Membership members) {
    return List.of(
        route(OperatorEndpoints.CLUSTER, (_, _) -> new Result<>(cluster.collect(), node.logState().position()))
            .servedEvenIfNotReady(),
        route(OperatorEndpoints.MEMBERS,
            (_, _) -> new Result<>(new MembersAnswer(members.list(), null), node.logState().position()))
            .servedEvenIfNotReady(),
        memberRoute(OperatorEndpoints.ADD_MEMBER, members::add),
        memberRoute(OperatorEndpoints.REMOVE_MEMBER, members::remove),
        memberRoute(OperatorEndpoints.OPERATOR_TRANSFER, members::transferLeadership),
        rawRoute(OperatorEndpoints.HEALTH, (_, _) -> Responses.json(Health.httpStatus(node),
            Codecs.of(HealthAnswer.class).encode(Health.response(node)), node.logState().position()))
            .servedEvenIfNotReady());
  }
}
