package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;
import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.RecoverAnswer;
import io.spike.api.RestoreAnswer;
import io.spike.api.RestoreRequest;
import io.spike.api.RotateAnswer;
import io.spike.api.RotateRequest;
import io.spike.api.VerifyAnswer;
import io.spike.api.VerifyRequest;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.seal.BootstrapVerifier;
import io.spike.nexus.seal.ClusterSealer;
import io.spike.nexus.seal.KeyRotations;
import io.spike.nexus.seal.RecoveryShards;
import io.spike.nexus.seal.ShardReceipt;
import io.spike.store.crypto.Crypto;
import io.spike.store.tenant.TenantPath;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for managing the root key: verifying it at bootstrap, exporting and submitting its Shamir recovery
 * shards, sealing, unsealing and rotation.
 */
public final class OperatorRoutes {

  /** Go SPIKE's default for {@code SPIKE_NEXUS_CRYPTO_MAX_CIPHERTEXT_SIZE}. */
  private static final int MAX_CIPHERTEXT = 65_536;
  private static final byte[] NO_BYTES = {};

  private final RecoveryShards recovery;
  private final KeyRotations keys;
  private final BootstrapVerifier verification;

  private OperatorRoutes(RecoveryShards recovery, KeyRotations keys, BootstrapVerifier verification) {
    this.recovery = recovery;
    this.keys = keys;
    this.verification = verification;
  }

  public static List<SpikeRoute<?>> of(ClusterSealer sealing, RecoveryShards recovery, KeyRotations keys,
      BootstrapVerifier verification) {
    OperatorRoutes routes = new OperatorRoutes(recovery, keys, verification);
    return List.of(
        rawRoute(OperatorEndpoints.OPERATOR_RECOVER, (call, _) -> routes.recover(call)).servedEvenIfNotReady(),
        route(OperatorEndpoints.OPERATOR_RESTORE, routes::restore).validatedBy(routes::validationError)
            .servedEvenIfNotReady(),
        rawRoute(OperatorEndpoints.OPERATOR_SEAL, (call, _) -> Responses.emptySuccess(sealing.seal(call)))
            .servedEvenIfNotReady(),
        rawRoute(OperatorEndpoints.OPERATOR_UNSEAL, (call, _) -> Responses.emptySuccess(sealing.unseal(call)))
            .servedEvenIfNotReady(),
        route(OperatorEndpoints.OPERATOR_ROTATE, routes::rotate).validatedBy(OperatorRoutes::validationError),
        route(OperatorEndpoints.VERIFY, routes::verify).validatedBy(OperatorRoutes::validationError)
            .servedEvenIfNotReady());
  }

  private HttpResponse recover(Call call) throws Exception {
    Result<RecoveryShards.Shards> result = recovery.exportShards(call);
    SortedMap<Integer, byte[]> copies = new TreeMap<>();
    try (RecoveryShards.Shards shards = result.value(); RecoverAnswer response = new RecoverAnswer(copies, null)) {
      shards.all().forEach(shard -> copies.put(shard.index(), shard.value().copy()));
      return Responses.json(Codecs.of(RecoverAnswer.class).encode(response), result.position());
    }
  }

  private @Nullable String validationError(RestoreRequest request) {
    int maxIndex = recovery.maxIndex();
    if (request.id() < 1 || request.id() > maxIndex) {
      return "id must be from 1 to " + maxIndex;
    }
    byte[] shard = request.shard();
    int orOfAllBytes = 0;
    if (shard != null) {
      for (byte b : shard) {
        orOfAllBytes |= b;
      }
    }
    return orOfAllBytes == 0 ? "shard must not be missing, null or zero" : null;
  }

  private Result<RestoreAnswer> restore(Call call, RestoreRequest request) throws Exception {
    byte[] shard = request.shard();
    Result<ShardReceipt> submitted = recovery.submitShard(call, Math.toIntExact(request.id()),
        shard == null ? NO_BYTES : shard, request.label());
    if (submitted.value().restored() && !recovery.hasEnoughKeepers()) {
      return submitted.map(receipt -> new RestoreAnswer(receipt.collected(), 0, true,
          "too few Keepers respond and accept this root key, so a restarted node would stay sealed; check them with 'spike status'",
          null, true));
    }
    return submitted.map(OperatorRoutes::toRestoreResponse);
  }

  static RestoreAnswer toRestoreResponse(ShardReceipt receipt) {
    return new RestoreAnswer(receipt.collected(), receipt.remaining(), receipt.restored(),
        receipt.message().isEmpty() ? null : receipt.message(), null);
  }

  private static @Nullable String validationError(RotateRequest request) {
    if (targetsTenant(request)) {
      if (request.dropOldRecovery()) {
        return "dropOldRecovery applies only to root key rotation";
      }
      return request.tenant().isEmpty() || TenantPath.NAME.matcher(request.tenant()).matches()
          ? null
          : "tenant must match [a-z0-9][a-z0-9-]{0,62}, or be empty for the system tenant";
    }
    if (!request.key().equals(RotateRequest.ROOT)) {
      return "key must be " + RotateRequest.ROOT + ", " + RotateRequest.TENANT + " or " + RotateRequest.CIPHER;
    }
    return request.tenant().isEmpty() ? null : "tenant applies only to tenant key and cipher key rotation";
  }

  private static boolean targetsTenant(RotateRequest request) {
    return request.key().equals(RotateRequest.TENANT) || request.key().equals(RotateRequest.CIPHER);
  }

  private Result<RotateAnswer> rotate(Call call, RotateRequest request) throws Exception {
    if (request.key().equals(RotateRequest.TENANT)) {
      return toRotateResponse(keys.rotateTenantKey(call, request.tenant()),
          "existing data is being re-encrypted in batches");
    }
    if (request.key().equals(RotateRequest.CIPHER)) {
      return toRotateResponse(keys.rotateCipherKey(call, request.tenant()), null);
    }
    Result<KeyRotations.RootKeyState> root = keys.rotateRootKey(call, request.dropOldRecovery());
    return toRotateResponse(new Result<>(root.value().epoch(), root.position()), root.value().progress());
  }

  private static Result<RotateAnswer> toRotateResponse(Result<Long> epoch, @Nullable String progress) {
    return new Result<>(new RotateAnswer(epoch.value(), progress, null), epoch.position());
  }

  private static @Nullable String validationError(VerifyRequest request) {
    byte[] nonce = request.nonce();
    byte[] ciphertext = request.ciphertext();
    if (nonce == null || nonce.length != Crypto.NONCE_BYTES) {
      return "nonce must be " + Crypto.NONCE_BYTES + " bytes long";
    }
    return ciphertext != null && ciphertext.length > MAX_CIPHERTEXT + Crypto.TAG_BYTES
        ? "ciphertext must be at most " + (MAX_CIPHERTEXT + Crypto.TAG_BYTES) + " bytes long, not " + ciphertext.length
        : null;
  }

  private Result<VerifyAnswer> verify(Call call, VerifyRequest request) throws Exception {
    byte[] nonce = request.nonce() == null ? NO_BYTES : request.nonce();
    byte[] ciphertext = request.ciphertext() == null ? NO_BYTES : request.ciphertext();
    Result<String> hash = verification.verify(call,
        ByteBuffer.allocate(nonce.length + ciphertext.length).put(nonce).put(ciphertext).array());
    return new Result<>(new VerifyAnswer(hash.value(), null), hash.position());
  }
}
