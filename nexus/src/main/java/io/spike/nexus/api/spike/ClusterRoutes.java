package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.bare;
import static io.spike.nexus.api.spike.SpikeRoute.get;
import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.MemberDetails;
import io.spike.api.MemberRequest;
import io.spike.api.MembersAnswer;
import io.spike.api.Routes;
import io.spike.api.wire.ClusterCodecs;
import io.spike.api.wire.MemberCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.cluster.ClusterReport;
import io.spike.nexus.cluster.Health;
import io.spike.nexus.cluster.Membership;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Ours: the state of this node, and of all. */
final class ClusterRoutes {

  private static final Pattern NAME = Pattern.compile("[a-z0-9-]{1,63}");

  private ClusterRoutes() {}

  /** What is done with a node, after which all are told. */
  @FunctionalInterface
  private interface Act {
    Result<List<MemberDetails>> on(Call call, String node) throws Exception;
  }

  private static Route<MemberRequest> change(Operation operation, Act act) {
    return json(operation, MemberCodecs.REQUEST::decode, _ -> Routes.CLUSTER_MEMBERS,
        (call, request) -> answer(act.on(call, request.node())),
        code -> MemberCodecs.ANSWER.encode(new MembersAnswer(List.of(), code)))
        .checked(request -> fault(operation, request));
  }

  private static @Nullable String fault(Operation operation, MemberRequest request) {
    boolean any = operation == Operation.OPERATOR_TRANSFER && request.node().isEmpty();
    return any || NAME.matcher(request.node()).matches()
        ? null
        : "node must be the name of a node, 1 to 63 small letters, digits and hyphens";
  }

  private static HttpResponse answer(Result<List<MemberDetails>> members) {
    return Responses.json(MemberCodecs.ANSWER.encode(new MembersAnswer(members.value(), null)), members.position());
  }

  static List<SpikeRoute> of(NodeState node, ClusterReport cluster, Membership members) {
    return List.of(
        get(Routes.CLUSTER,
            bare(Operation.CLUSTER_READ, Routes.CLUSTER,
                (_, _) -> Responses.json(ClusterCodecs.CLUSTER_ANSWER.encode(cluster.ask()), node.state().position()))),
        get(Routes.CLUSTER_MEMBERS,
            bare(Operation.CLUSTER_READ, Routes.CLUSTER_MEMBERS,
                (_, _) -> answer(new Result<>(members.list(), node.state().position())))),
        post(Routes.CLUSTER_MEMBERS, Routes.ACTION_ADD, change(Operation.MEMBERS_CHANGE, members::add)),
        post(Routes.CLUSTER_MEMBERS, Routes.ACTION_REMOVE, change(Operation.MEMBERS_CHANGE, members::remove)),
        post(Routes.OPERATOR_TRANSFER, change(Operation.OPERATOR_TRANSFER, members::transfer)),
        get(Routes.HEALTH,
            bare(Operation.HEALTH_READ, Routes.HEALTH,
                (_, _) -> Responses.json(Health.status(node), ClusterCodecs.HEALTH_ANSWER.encode(Health.answer(node)),
                    node.state().position()))));
  }
}
