/** Node configuration: flags override the environment, which overrides the file. */
@NullMarked
package io.spike.nexus.config;

import org.jspecify.annotations.NullMarked;
