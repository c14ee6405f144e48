package io.spike.nexus.secret;

/** Derives a secret's new values from its existing ones. Called again if another write gets in between. */
@FunctionalInterface
public interface Patch {

  /** Takes and returns values in their stored JSON form. The service wipes both arrays. */
  byte[] on(byte[] json) throws Exception;
}
