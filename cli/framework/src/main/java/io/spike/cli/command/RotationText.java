package io.spike.cli.command;

import io.spike.api.PublishedCredential;
import io.spike.api.Rotation;
import io.spike.api.RotationVerification;
import io.spike.api.text.Printable;
import java.util.ArrayList;
import java.util.List;

/** Describes what a rotation rule's status says about its credentials. */
public final class RotationText {
  public static final String NOT_TESTED = "credentials are not tested or tracked below feature level 6; see 'spike operator upgrade status'";

  private RotationText() {}

  /** @param effects phrases whose subject is the revocation */
  public static void warnOfRevocation(Console console, String path, List<String> effects) {
    effects.forEach(effect -> console.notice(Printable.line("warning: revoking " + path + " " + effect)));
  }

  public static boolean lacksTests(Rotation rotation) {
    return rotation.verification() == null && !rotation.rule().target().isEmpty();
  }

  public static String describe(PublishedCredential credential) {
    return credential.label() + ": " + switch (credential.state()) {
      case WORKING -> "works";
      case UNTESTED -> "not tested, and may work";
      case REJECTED -> "refused, but not revoked: an earlier connection could set it again";
      case REVOKED -> "revoked";
      case REVOKED_UNVERIFIED -> credential.user().isEmpty()
          ? "revoked by the program, unverified"
          : "revoked, unverified: another server may still have its password or its connections";
    };
  }

  public static List<String> warnings(Rotation rotation) {
    RotationVerification verification = rotation.verification();
    if (verification == null)
      return lacksTests(rotation) ? List.of(NOT_TESTED) : List.of();
    List<String> warnings = new ArrayList<>(verification.warnings());
    if (verification.restored())
      warnings.add("credentials that the original cluster published after the backup are not listed, and may work; "
          + "'spike secret rotate --revoke' revokes those of a database, and those of a program must be revoked at the provider");
    return warnings;
  }
}
