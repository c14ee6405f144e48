/** Resolves the names that people use, such as addresses, groups and service accounts. No other code interprets them. */
@NullMarked
package io.spike.nexus.subject;

import org.jspecify.annotations.NullMarked;
