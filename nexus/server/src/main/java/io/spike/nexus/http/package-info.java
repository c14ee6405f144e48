/** Request handling shared by all APIs: routing, the request pipeline and error mapping. */
@NullMarked
package io.spike.nexus.http;

import org.jspecify.annotations.NullMarked;
