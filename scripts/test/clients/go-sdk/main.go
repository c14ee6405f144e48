// Command go-sdk makes the calls of SPIKE's Go SDK against our cluster, and exits with 1 at the first response that
// differs from SPIKE's. scripts/go-clients.sh runs it once per role, because the identity comes from the
// Workload API.
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"reflect"
	"time"

	"github.com/spiffe/spike-sdk-go/api"
	sdkErrors "github.com/spiffe/spike-sdk-go/errors"
)

const policy = "go-sdk"

var calls int

// client has the calls of SDK 0.19; in builds with the tag sdk016, SDK 0.16 implements them.
type client struct{ *api.API }

func main() {
	runs := map[string]func(context.Context, client){
		"superuser":  superuser,
		"workload":   workload,
		"stranger":   stranger,
		"end":        end,
		"recover":    recoverShards,
		"verify":     verify,
		"contribute": contribute,
		"restore":    restore,
	}
	if len(os.Args) < 2 || runs[os.Args[1]] == nil {
		fail("usage: go-sdk superuser|workload|stranger|end|recover|verify|contribute|restore [FILE]")
	}
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()
	spike, err := api.New()
	done("New", err)
	runs[os.Args[1]](ctx, client{spike})
	done("Close", spike.Close())
	fmt.Printf("%d calls of the Go SDK as %s\n", calls, os.Args[1])
}

// done says that a call must succeed.
func done(what string, err *sdkErrors.SDKError) {
	calls++
	if err != nil {
		fail("%s: %v", what, err)
	}
}

// refused says that a call must fail with this error.
func refused(what string, err, expected *sdkErrors.SDKError) {
	calls++
	if err == nil || !errors.Is(err, expected) {
		fail("%s: %v, not %v", what, err, expected)
	}
}

func same[T any](what string, actual, expected T) {
	if !reflect.DeepEqual(actual, expected) {
		fail("%s: %v, not %v", what, actual, expected)
	}
}

func fail(format string, arguments ...any) {
	fmt.Fprintf(os.Stderr, "go-sdk: "+format+"\n", arguments...)
	os.Exit(1)
}
