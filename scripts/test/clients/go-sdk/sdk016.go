//go:build sdk016

// The calls of SDK 0.16, which takes no context, in the form of 0.19.

package main

import (
	"context"
	"io"

	"github.com/cloudflare/circl/secretsharing"
	"github.com/spiffe/spike-sdk-go/api/entity/data"
	sdkErrors "github.com/spiffe/spike-sdk-go/errors"
)

const path = "go/sdk/0.16"

type (
	listed   = data.Policy
	ctx      = context.Context
	sdkError = *sdkErrors.SDKError
)

func (c client) PutSecret(_ ctx, path string, values map[string]string) sdkError {
	return c.API.PutSecret(path, values)
}

func (c client) GetSecret(_ ctx, path string) (*data.Secret, sdkError) {
	return c.API.GetSecret(path)
}

func (c client) GetSecretVersion(_ ctx, path string, version int) (*data.Secret, sdkError) {
	return c.API.GetSecretVersion(path, version)
}

func (c client) GetSecretMetadata(_ ctx, path string, version int) (*data.SecretMetadata, sdkError) {
	return c.API.GetSecretMetadata(path, version)
}

func (c client) ListSecretKeys(ctx) (*[]string, sdkError) {
	return c.API.ListSecretKeys()
}

func (c client) DeleteSecret(_ ctx, path string) sdkError {
	return c.API.DeleteSecret(path)
}

func (c client) DeleteSecretVersions(_ ctx, path string, versions []int) sdkError {
	return c.API.DeleteSecretVersions(path, versions)
}

func (c client) UndeleteSecret(_ ctx, path string, versions []int) sdkError {
	return c.API.UndeleteSecret(path, versions)
}

func (c client) CipherEncryptStream(_ ctx, plaintext io.Reader) ([]byte, sdkError) {
	return c.API.CipherEncryptStream(plaintext)
}

func (c client) CipherDecryptStream(_ ctx, blob io.Reader) ([]byte, sdkError) {
	return c.API.CipherDecryptStream(blob)
}

func (c client) CipherEncrypt(_ ctx, plaintext []byte, algorithm string) ([]byte, sdkError) {
	return c.API.CipherEncrypt(plaintext, algorithm)
}

func (c client) CipherDecrypt(_ ctx, version byte, nonce, ciphertext []byte, algorithm string) ([]byte, sdkError) {
	return c.API.CipherDecrypt(version, nonce, ciphertext, algorithm)
}

func (c client) CreatePolicy(_ ctx, name, id, path string, permissions []data.PolicyPermission) sdkError {
	return c.API.CreatePolicy(name, id, path, permissions)
}

func (c client) GetPolicy(_ ctx, name string) (*data.Policy, sdkError) {
	return c.API.GetPolicy(name)
}

func (c client) DeletePolicy(_ ctx, name string) sdkError {
	return c.API.DeletePolicy(name)
}

func (c client) ListPolicies(_ ctx, id, path string) (*[]data.Policy, sdkError) {
	return c.API.ListPolicies(id, path)
}

// ListAllPolicies is not in 0.16. Its programs know a policy by the ID that stands in a list, and its lists hold all of it.
func (c client) ListAllPolicies(ctx) (*[]data.Policy, sdkError) {
	all, err := c.API.ListPolicies("", "")
	if err != nil {
		return nil, err
	}
	for _, each := range *all {
		found, err := c.API.GetPolicy(each.ID)
		done("GetPolicy by its ID", err)
		same("policy in the list", each, *found)
	}
	return all, nil
}

func (c client) Verify(_ ctx, text string, nonce, ciphertext []byte) sdkError {
	return c.API.Verify(text, nonce, ciphertext)
}

func (c client) Contribute(_ ctx, share secretsharing.Share, keeper string) sdkError {
	return c.API.Contribute(share, keeper)
}

func (c client) Recover(ctx) (map[int]*[32]byte, sdkError) {
	return c.API.Recover()
}

func (c client) Restore(_ ctx, index int, shard *[32]byte) (*data.RestorationStatus, sdkError) {
	return c.API.Restore(index, shard)
}
