/** Server configuration: flags override the environment, which overrides the file. */
@NullMarked
package io.spike.api.config;

import org.jspecify.annotations.NullMarked;
