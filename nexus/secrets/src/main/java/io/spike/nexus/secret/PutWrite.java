package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import java.util.List;
import java.util.OptionalLong;

/**
 * Writes a new version of a secret, replacing all its values.
 *
 * @param json the values in their stored form, which the caller wipes
 * @param cas the version that the caller expects, 0 for none; empty for any
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record PutWrite(byte[] json, OptionalLong cas) implements SecretWrite {

  @Override
  public void addToDigest(RequestDigest digest) {
    digest.addText("put").add(cas).add(json);
  }

  @Override
  public WritePlan plan(WriteContext context) throws Failure {
    context.requireCasIfMandatory(cas.isPresent());
    context.keys().requireValid(context.secret().attributes().type(), json);
    context.requireCasMatch(cas);
    return new WritePlan(List.of(context.newVersion(json)), cas.isPresent());
  }

  @Override
  public boolean isOptimistic() {
    return true;
  }

  @Override
  public boolean readsVersions() {
    return cas.isPresent();
  }
}
