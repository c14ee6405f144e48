package main

import (
	"bytes"
	"context"
	"slices"

	"github.com/spiffe/spike-sdk-go/api/entity/data"
	sdkErrors "github.com/spiffe/spike-sdk-go/errors"
)

// SPIKE's blobs: a version byte, a nonce, the ciphertext with its tag.
const (
	nonceEnd = 13
	tag      = 16
)

func superuser(ctx context.Context, spike client) {
	secrets(ctx, spike)
	encryption(ctx, spike)
	policies(ctx, spike)
}

func secrets(ctx context.Context, spike client) {
	first, second := map[string]string{"user": "app"}, map[string]string{"user": "<app> & more", "empty": ""}
	done("PutSecret", spike.PutSecret(ctx, path, first))
	done("PutSecret again", spike.PutSecret(ctx, path, second))
	expect := func(what string, version int, expected map[string]string) {
		secret, err := spike.GetSecretVersion(ctx, path, version)
		done(what, err)
		same(what, secret.Data, expected)
	}
	expect("GetSecretVersion of the current one", 0, second)
	expect("GetSecretVersion", 1, first)

	metadata, err := spike.GetSecretMetadata(ctx, path, 0)
	done("GetSecretMetadata", err)
	same("versions", len(metadata.Versions), 2)
	same("current version", metadata.Metadata.CurrentVersion, 2)
	same("its number", metadata.Versions[2].Version, 2)

	keys, err := spike.ListSecretKeys(ctx)
	done("ListSecretKeys", err)
	same("the path is in the list", slices.Contains(*keys, path), true)

	done("DeleteSecretVersions", spike.DeleteSecretVersions(ctx, path, []int{2}))
	_, err = spike.GetSecretVersion(ctx, path, 2)
	refused("GetSecretVersion of a deleted one", err, sdkErrors.ErrAPINotFound)
	expect("the current one after that", 0, first)
	done("UndeleteSecret", spike.UndeleteSecret(ctx, path, []int{2}))
	expect("what came back", 2, second)
	done("DeleteSecret", spike.DeleteSecret(ctx, path))
	secret, err := spike.GetSecret(ctx, path)
	done("GetSecret", err)
	same("GetSecret", secret.Data, first)
	_, err = spike.GetSecret(ctx, path+"/none")
	refused("GetSecret of nothing", err, sdkErrors.ErrAPINotFound)
	refused("PutSecret at a bad path", spike.PutSecret(ctx, "a\nb", first), sdkErrors.ErrAPIBadRequest)
}

func encryption(ctx context.Context, spike client) {
	text := []byte("a text")
	blob, err := spike.CipherEncryptStream(ctx, bytes.NewReader(text))
	done("CipherEncryptStream", err)
	same("length of a blob", len(blob), nonceEnd+len(text)+tag)
	plain, err := spike.CipherDecryptStream(ctx, bytes.NewReader(blob))
	done("CipherDecryptStream", err)
	same("CipherDecryptStream", plain, text)
	plain, err = spike.CipherDecrypt(ctx, blob[0], blob[1:nonceEnd], blob[nonceEnd:], "")
	done("CipherDecrypt", err)
	same("CipherDecrypt", plain, text)
	// The SDK drops version and nonce, so that nothing can decrypt this.
	ciphertext, err := spike.CipherEncrypt(ctx, text, "")
	done("CipherEncrypt", err)
	same("length of a ciphertext", len(ciphertext), len(text)+tag)
}

func policies(ctx context.Context, spike client) {
	id, under := `^spiffe://spike\.ist/workload/sdk$`, "^go/sdk/.*$"
	permissions := []data.PolicyPermission{data.PermissionRead}
	done("CreatePolicy", spike.CreatePolicy(ctx, policy, id, under, permissions))
	found, err := spike.GetPolicy(ctx, policy)
	done("GetPolicy", err)
	same("name", found.Name, policy)
	same("ID pattern", found.SPIFFEIDPattern, id)
	same("path pattern", found.PathPattern, under)
	same("permissions", found.Permissions, permissions)
	named := func(items *[]listed) bool {
		return slices.ContainsFunc(*items, func(item listed) bool { return item.Name == policy })
	}
	all, err := spike.ListAllPolicies(ctx)
	done("ListAllPolicies", err)
	same("the policy is in the list", named(all), true)
	some, err := spike.ListPolicies(ctx, id, "")
	done("ListPolicies", err)
	same("the policy is in the list of its pattern", named(some), true)
	none, err := spike.ListPolicies(ctx, id+"x", "")
	done("ListPolicies of another pattern", err)
	same("policies of another pattern", len(*none), 0)
}

// workload has the policy.
func workload(ctx context.Context, spike client) {
	secret, err := spike.GetSecret(ctx, path)
	done("GetSecret under a policy", err)
	same("GetSecret under a policy", secret.Data["user"], "app")
	refused("PutSecret without write", spike.PutSecret(ctx, path, nil), sdkErrors.ErrAccessUnauthorized)
	_, err = spike.ListSecretKeys(ctx)
	refused("ListSecretKeys without list", err, sdkErrors.ErrAccessUnauthorized)
	_, err = spike.CipherEncryptStream(ctx, bytes.NewReader(nil))
	refused("CipherEncryptStream without execute", err, sdkErrors.ErrAccessUnauthorized)
}

// stranger has none, or has it no more.
func stranger(ctx context.Context, spike client) {
	_, err := spike.GetSecret(ctx, path)
	refused("GetSecret without a policy", err, sdkErrors.ErrAccessUnauthorized)
}

func end(ctx context.Context, spike client) {
	done("DeletePolicy", spike.DeletePolicy(ctx, policy))
	_, err := spike.GetPolicy(ctx, policy)
	refused("GetPolicy of nothing", err, sdkErrors.ErrAPINotFound)
}
