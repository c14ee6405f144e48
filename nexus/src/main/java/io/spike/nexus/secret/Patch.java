package io.spike.nexus.secret;

/** Derives a secret's new values from its existing ones. Called again after a concurrent write. */
@FunctionalInterface
public interface Patch {

  /** Takes and returns values in their stored JSON form. The service wipes both arrays. */
  byte[] on(byte[] json) throws Exception;
}
