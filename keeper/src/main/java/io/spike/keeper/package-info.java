/** Root key shards: Shamir's secret sharing, the Keeper server and client, bootstrap and unsealing. */
@NullMarked
package io.spike.keeper;

import org.jspecify.annotations.NullMarked;
