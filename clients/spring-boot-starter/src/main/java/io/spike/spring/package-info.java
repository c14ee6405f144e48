/** The Spring Boot starter: {@code spring.config.import=spike:PATH}. */
@NullMarked
package io.spike.spring;

import org.jspecify.annotations.NullMarked;
