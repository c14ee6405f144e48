package io.spike.nexus.incident;

import io.spike.api.CredentialPlace;
import io.spike.nexus.inspect.value.ValueField;
import org.jspecify.annotations.Nullable;

/**
 * A credential in the version that an entry wrote.
 *
 * @param field null if only the key is known
 */
record Occurrence(Credential credential, long entry, CredentialPlace place, @Nullable ValueField field) {}
