/** What servers and clients share about audit records and incidents, beyond requests and responses. */
@NullMarked
package io.spike.api.audit;

import org.jspecify.annotations.NullMarked;
