/** The policy services: write, read, list, delete, explain and lint. */
@NullMarked
package io.spike.nexus.policy;

import org.jspecify.annotations.NullMarked;
