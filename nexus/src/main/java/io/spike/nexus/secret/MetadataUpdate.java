package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MetadataFields;

/** Derives new metadata from the existing one. Called again if another update gets in between. */
@FunctionalInterface
public interface MetadataUpdate {

  MetadataFields of(MetadataFields old) throws Failure;
}
