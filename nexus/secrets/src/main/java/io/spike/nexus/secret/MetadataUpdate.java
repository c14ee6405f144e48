package io.spike.nexus.secret;

import io.spike.nexus.call.Failure;
import io.spike.store.metadata.MetadataFields;

/** Derives new metadata from the existing metadata. Called again after a concurrent update. */
@FunctionalInterface
public interface MetadataUpdate {

  MetadataFields apply(MetadataFields old) throws Failure;
}
