package io.spike.api.wire;

import io.spike.api.ContributeRequest;
import io.spike.api.ShardAnswer;
import io.spike.api.VerifyAnswer;
import io.spike.api.VerifyRequest;

/**
 * JSON codecs for the routes that store and fetch a root key shard on a Keeper (a server that holds one shard), and for
 * the check that bootstrap succeeded.
 */
public final class KeeperCodecs {

  public static final Codec<ContributeRequest> CONTRIBUTE_REQUEST = Codecs.of(ContributeRequest.class);
  public static final Codec<ShardAnswer> SHARD_ANSWER = Codecs.of(ShardAnswer.class);
  public static final Codec<VerifyRequest> VERIFY_REQUEST = Codecs.of(VerifyRequest.class);
  public static final Codec<VerifyAnswer> VERIFY_ANSWER = Codecs.of(VerifyAnswer.class);

  private KeeperCodecs() {}
}
