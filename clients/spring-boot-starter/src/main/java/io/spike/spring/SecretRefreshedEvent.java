package io.spike.spring;

import java.util.Set;

/**
 * Published after the environment has the new values of an imported secret.
 *
 * @param version 0 if an optional secret was deleted
 * @param properties the names of the properties that were added, changed or removed, spelled as in the secret; never empty
 */
public record SecretRefreshedEvent(String path, long version, Set<String> properties) {}
