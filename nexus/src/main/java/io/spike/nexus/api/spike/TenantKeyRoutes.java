package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.RestoreAnswer;
import io.spike.api.Routes;
import io.spike.api.TenantKeyRequest;
import io.spike.api.wire.OperatorCodecs;
import io.spike.api.wire.TenantCodecs;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.seal.ShardReceipt;
import io.spike.nexus.seal.TenantKeyHolding;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.nexus.tenant.TenantView;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Our routes of the keys that holders of tenants have. */
final class TenantKeyRoutes {

  private static final int MAX_SHARDS = 255;

  private final TenantKeyHolding keys;
  private final TenantLifecycle life;

  private TenantKeyRoutes(TenantKeyHolding keys, TenantLifecycle life) {
    this.keys = keys;
    this.life = life;
  }

  static List<SpikeRoute> of(TenantKeyHolding keys, TenantLifecycle life) {
    TenantKeyRoutes routes = new TenantKeyRoutes(keys, life);
    return List.of(
        post(Routes.TENANT_KEY,
            json(Operation.TENANT_HOLD_KEY, TenantCodecs.KEY_REQUEST::decode, _ -> Routes.TENANTS, routes::hold,
                TenantRoutes::failed).checked(TenantKeyRoutes::dealFault).about(TenantKeyRequest::name)),
        post(Routes.TENANT_KEY, Routes.ACTION_RETURN,
            json(Operation.TENANT_RETURN_KEY, TenantCodecs.KEY_REQUEST::decode, _ -> Routes.TENANTS, routes::giveBack,
                TenantRoutes::failed).checked(TenantKeyRoutes::fault).about(TenantKeyRequest::name)),
        post(Routes.TENANT_KEY, Routes.ACTION_SHARD,
            json(Operation.TENANT_SHARD, TenantCodecs.KEY_REQUEST::decode, _ -> Routes.TENANTS, routes::shard,
                code -> OperatorCodecs.RESTORE_ANSWER.encode(RestoreAnswer.failed(code)))
                .checked(TenantKeyRoutes::shardFault).about(TenantKeyRequest::name)));
  }

  private static SortedMap<Integer, byte[]> shards(TenantKeyRequest request) {
    SortedMap<Integer, byte[]> shards = request.shards();
    return shards == null ? new TreeMap<>() : shards;
  }

  private static @Nullable String fault(TenantKeyRequest request) {
    return TenantPath.NAME.matcher(request.name()).matches()
        ? null
        : "name must be 1 to 63 small letters, digits and hyphens, and begin with no hyphen";
  }

  private static @Nullable String dealFault(TenantKeyRequest request) {
    int count = shards(request).size();
    if (count < 1 || count > MAX_SHARDS || shards(request).lastKey() != count) {
      return "shards must be 1 to " + MAX_SHARDS + ", with the indexes from 1 on";
    }
    return request.threshold() < 1 || request.threshold() > count
        ? "threshold must be from 1 to the number of shards, " + count + ", not " + request.threshold()
        : fault(request);
  }

  private static @Nullable String shardFault(TenantKeyRequest request) {
    return shards(request).size() == 1 ? fault(request) : "shards must be one";
  }

  private HttpResponse hold(Call call, TenantKeyRequest request) throws Exception {
    keys.hold(call, request.name(), Math.toIntExact(request.threshold()), List.copyOf(shards(request).values()));
    return tenant(call, request.name());
  }

  private HttpResponse giveBack(Call call, TenantKeyRequest request) throws Exception {
    keys.giveBack(call, request.name());
    return tenant(call, request.name());
  }

  private HttpResponse tenant(Call call, String name) throws Exception {
    Result<TenantView> now = life.get(call, name);
    return TenantRoutes.answer(List.of(now.value()), now.position());
  }

  private HttpResponse shard(Call call, TenantKeyRequest request) throws Exception {
    SortedMap<Integer, byte[]> one = shards(request);
    Result<ShardReceipt> taken = keys.give(call, request.name(), one.firstKey(),
        List.copyOf(one.values()).getFirst());
    ShardReceipt receipt = taken.value();
    return Responses.json(OperatorCodecs.RESTORE_ANSWER.encode(new RestoreAnswer(receipt.collected(),
        receipt.remaining(), receipt.restored(), receipt.sentence().isEmpty() ? null : receipt.sentence(), null)),
        taken.position());
  }
}
