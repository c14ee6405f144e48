/**
 * The wire contract: requests, responses, their parts, error codes and routes. Programs that use the Java client import
 * these classes, so they stay in one package; {@code io.spike.api.endpoint} lists them by subject.
 */
@NullMarked
package io.spike.api;

import org.jspecify.annotations.NullMarked;
