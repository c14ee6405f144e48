/** Sealers, which encrypt a Keeper's shards for its disk: AWS KMS, PKCS#11, a key file and an external program. */
@NullMarked
package io.spike.keeper.sealer;

import org.jspecify.annotations.NullMarked;
