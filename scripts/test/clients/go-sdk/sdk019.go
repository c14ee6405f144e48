//go:build !sdk016

package main

import "github.com/spiffe/spike-sdk-go/api/entity/data"

const path = "go/sdk/0.19"

// listed is what a list of policies holds.
type listed = data.PolicyListItem
