package io.spike.api.wire;

import io.spike.api.ClusterAnswer;
import io.spike.api.HealthAnswer;

/** The codecs of the cluster status routes; see {@code openapi.yaml}. */
public final class ClusterCodecs {

  public static final Codec<ClusterAnswer> CLUSTER_ANSWER = Codecs.of(ClusterAnswer.class);
  public static final Codec<HealthAnswer> HEALTH_ANSWER = Codecs.of(HealthAnswer.class);

  private ClusterCodecs() {}
}
