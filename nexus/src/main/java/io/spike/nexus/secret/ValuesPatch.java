package io.spike.nexus.secret;

/** Derives a secret's new values from its existing ones. Called again after a concurrent write. */
@FunctionalInterface
public interface ValuesPatch {

  /** Takes and returns values in their stored JSON form. The service wipes both arrays. */
  byte[] apply(byte[] json) throws Exception;
}
