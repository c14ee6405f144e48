package main

import (
	"context"
	"crypto/aes"
	"crypto/cipher"
	"encoding/json"
	"os"

	"github.com/cloudflare/circl/group"
	"github.com/cloudflare/circl/secretsharing"
	"github.com/spiffe/spike-sdk-go/api/entity/data"
	sdkErrors "github.com/spiffe/spike-sdk-go/errors"
)

// The shares of which two give the key, as `spike dev` deals them.
const shares = 3

// recoverShards writes the recovery shards into the file that is named, for the runs of other roles.
func recoverShards(ctx context.Context, spike client) {
	shards, err := spike.Recover(ctx)
	done("Recover", err)
	same("shards", len(shards), shares)
	text, _ := json.Marshal(shards)
	if err := os.WriteFile(os.Args[2], text, 0o600); err != nil {
		fail("%v", err)
	}
}

func recovered() map[int]*[32]byte {
	text, err := os.ReadFile(os.Args[2])
	if err != nil {
		fail("%v", err)
	}
	var shards map[int]*[32]byte
	if err := json.Unmarshal(text, &shards); err != nil {
		fail("%v", err)
	}
	return shards
}

func share(index int, shard *[32]byte) secretsharing.Share {
	value := group.P256.NewScalar()
	if err := value.UnmarshalBinary(shard[:]); err != nil {
		fail("shard %d is no scalar of P-256: %v", index, err)
	}
	return secretsharing.Share{ID: group.P256.NewScalar().SetUint64(uint64(index)), Value: value}
}

// verify combines the root key with the library that SPIKE itself uses, and proves to know it.
func verify(ctx context.Context, spike client) {
	shards := recovered()
	secret, err := secretsharing.Recover(1, []secretsharing.Share{share(1, shards[1]), share(3, shards[3])})
	if err != nil {
		fail("%v", err)
	}
	key, _ := secret.MarshalBinary()
	block, err := aes.NewCipher(key)
	if err != nil {
		fail("%v", err)
	}
	gcm, _ := cipher.NewGCM(block)
	nonce := make([]byte, gcm.NonceSize())
	text := "known to who knows the root key"
	done("Verify", spike.Verify(ctx, text, nonce, gcm.Seal(nil, nonce, []byte(text), nil)))
}

// contribute finds a Keeper that a Nexus has given its shard: ours keeps it. The SDK has one error for what it does not know.
func contribute(ctx context.Context, spike client) {
	shards := recovered()
	done("Contribute of the shard it has", spike.Contribute(ctx, share(1, shards[1]), "1"))
	refused("Contribute of another", spike.Contribute(ctx, share(2, shards[2]), "1"), sdkErrors.ErrNetPeerConnection)
}

// restore opens a cluster that an operator has sealed.
func restore(ctx context.Context, spike client) {
	shards := recovered()
	status, err := spike.Restore(ctx, 1, shards[1])
	done("Restore", err)
	same("Restore", *status, data.RestorationStatus{ShardsCollected: 1, ShardsRemaining: 1})
	status, err = spike.Restore(ctx, 3, shards[3])
	done("Restore of the last one", err)
	same("Restore of the last one", *status, data.RestorationStatus{ShardsCollected: 2, Restored: true})
}
