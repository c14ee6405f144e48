package io.spike.client;

import io.spike.api.ListRotationsRequest;
import io.spike.api.ListRotationsResponse;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.RotateSecretRequest;
import io.spike.api.Rotation;
import io.spike.api.RotationCopiesResponse;
import io.spike.api.RotationHoldersResponse;
import io.spike.api.RotationReportRequest;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.RotationEndpoints;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Rotation rules and their status. Obtained from {@link SpikeClient#rotations()}. Thread-safe. */
public final class Rotations {

  private final SpikeClient client;

  Rotations(SpikeClient client) {
    this.client = client;
  }

  /** Returns a secret's rule and status; empty if it has no rule. */
  public Optional<Rotation> get(String path) {
    return Optional.ofNullable(client.readMetadata(path).rotation());
  }

  /** Sets a secret's rule, or removes it and returns empty. */
  public Optional<Rotation> set(SetRotationRequest request) {
    return Optional.ofNullable(client.call(RotationEndpoints.SET_ROTATION, request).rotation());
  }

  /**
   * Requests a rotation, and does not wait for it. Fails as not found if the secret has no rule.
   *
   * @param revoke whether every earlier credential must stop working, as after a leak
   */
  public Rotation rotate(String path, boolean revoke) {
    return rotate(new RotateSecretRequest(path, revoke));
  }

  /** The same with all options. */
  public Rotation rotate(RotateSecretRequest request) {
    return Objects.requireNonNull(client.call(RotationEndpoints.ROTATE_SECRET, request).rotation());
  }

  /** Requests a login test, also of a credential that was rejected, and does not wait for it. */
  public Rotation test(String path) {
    return Objects
        .requireNonNull(client.call(RotationEndpoints.TEST_ROTATION, new ReadMetadataRequest(path)).rotation());
  }

  /** Returns the copies of a secret's credential that its rule does not update. */
  public RotationCopiesResponse copies(String path) {
    return client.call(RotationEndpoints.ROTATION_COPIES, new ReadMetadataRequest(path));
  }

  /** Lets a rule continue that has been {@linkplain Rotation#waiting waiting} since a restore. */
  public Rotation resume(String path) {
    return Objects
        .requireNonNull(client.call(RotationEndpoints.RESUME_ROTATION, new ReadMetadataRequest(path)).rotation());
  }

  /** Returns all pages of the rules under a prefix as one. */
  public ListRotationsResponse list(String prefix) {
    List<Rotation> all = new ArrayList<>();
    ListRotationsResponse page;
    String after = "";
    do {
      page = client.call(RotationEndpoints.LIST_ROTATIONS, new ListRotationsRequest(prefix, after));
      all.addAll(page.rotations());
      after = page.next();
    } while (!after.isEmpty());
    return new ListRotationsResponse(all, "", page.skippedTenants(), null);
  }

  /** Returns the identities whose last read was of a replaced credential that still works. */
  public RotationHoldersResponse holders(String path) {
    return client.call(RotationEndpoints.ROTATION_HOLDERS, new ReadMetadataRequest(path));
  }

  /** For a rotation controller. Fails with a conflict if the report is outdated. */
  public Rotation report(RotationReportRequest report) {
    return Objects.requireNonNull(client.call(RotationEndpoints.REPORT_ROTATION, report).rotation());
  }
}
