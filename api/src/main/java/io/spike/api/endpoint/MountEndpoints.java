package io.spike.api.endpoint;

import io.spike.api.EmptyAnswer;
import io.spike.api.MountRequest;
import io.spike.api.MountsAnswer;
import io.spike.api.PutMountAnswer;
import io.spike.api.PutMountRequest;
import io.spike.api.Routes;

/** Endpoints for the mount aliases of the Vault API. */
public final class MountEndpoints {

  /** Create a mount alias or change its folder or type. It takes effect on all nodes at once. */
  public static final Endpoint<PutMountRequest, PutMountAnswer> PUT_MOUNT = Endpoint
      .write(Routes.MOUNTS, PutMountRequest.class, PutMountAnswer.class, "mount change");

  /** The same as without this action. Clients of 0.4.0 send it. */
  public static final Endpoint<PutMountRequest, PutMountAnswer> PUT_TYPED_MOUNT = Endpoint
      .write(Routes.MOUNTS, PutMountRequest.class, PutMountAnswer.class, "mount change").withAction("put-typed");

  /** List a tenant's mount aliases. */
  public static final Endpoint<MountRequest, MountsAnswer> LIST_MOUNTS = Endpoint
      .read(Routes.MOUNTS, MountRequest.class, MountsAnswer.class, "mount list").withAction(Routes.ACTION_LIST);

  /** Delete a mount alias. Its secrets or transit keys are kept. */
  public static final Endpoint<MountRequest, EmptyAnswer> DELETE_MOUNT = Endpoint
      .write(Routes.MOUNTS, MountRequest.class, EmptyAnswer.class, "mount change").withAction(Routes.ACTION_DELETE);

  private MountEndpoints() {}
}
