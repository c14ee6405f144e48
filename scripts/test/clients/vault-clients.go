// Tests External Secrets Operator's Vault provider against the server given by VAULT_ADDR, VAULT_CACERT and VAULT_TOKEN. Calls the provider
// as the operator does, with an in-memory Kubernetes client. Also logs in with an X.509-SVID from SPIFFE_ENDPOINT_SOCKET.
// Exits with 0 if the server behaves like Vault.
package main

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"reflect"
	"runtime/debug"
	"strings"

	es "github.com/external-secrets/external-secrets/apis/externalsecrets/v1"
	push "github.com/external-secrets/external-secrets/apis/externalsecrets/v1alpha1"
	_ "github.com/external-secrets/external-secrets/pkg/provider/vault"
	"github.com/hashicorp/vault/api"
	"github.com/spiffe/go-spiffe/v2/workloadapi"
	core "k8s.io/api/core/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"
)

const (
	operator  = "github.com/external-secrets/external-secrets"
	namespace = "web"
	store     = `
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata: {name: spike, namespace: web}
spec:
  provider:
    vault:
      server: %s
      path: secret
      version: v2
      caBundle: %s
      auth: %s
`
	byToken       = "{tokenSecretRef: {name: spike, key: token}}"
	byWrongToken  = "{tokenSecretRef: {name: spike, key: wrong}}"
	byCertificate = "{cert: {clientCert: {name: spike, key: svid.pem}, secretRef: {name: spike, key: key.pem}}}"
	kubernetes    = `
apiVersion: v1
kind: Config
clusters: [{name: none, cluster: {server: "%s"}}]
contexts: [{name: none, context: {cluster: none, user: none}}]
current-context: none
users: [{name: none, user: {}}]
`
)

var passed int

func check(what string, holds bool, seen ...any) {
	if !holds {
		fmt.Fprintln(os.Stderr, "external-secrets:", what, fmt.Sprint(seen...))
		os.Exit(1)
	}
	passed++
}

func works(what string, err error) { check(what, err == nil, err) }

// isGone says whether the operator would delete its copy.
func isGone(err error) bool { return errors.Is(err, es.NoSecretError{}) }

func main() {
	ctx := context.Background()
	server, token := os.Getenv("VAULT_ADDR"), os.Getenv("VAULT_TOKEN")
	ca, err := os.ReadFile(os.Getenv("VAULT_CACERT"))
	works("VAULT_CACERT", err)
	vault, err := api.NewClient(api.DefaultConfig())
	works("vault", err)
	for _, each := range os.Environ() {
		// Only the store configures the server address.
		if name, _, _ := strings.Cut(each, "="); strings.HasPrefix(name, "VAULT_") {
			os.Unsetenv(name)
		}
	}

	// The provider requires a Kubernetes address, although it does not use it for these login methods.
	none := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, in *http.Request) {
		check("asked Kubernetes for "+in.URL.Path, false)
	}))
	defer none.Close()
	config := filepath.Join(filepath.Dir(os.Args[0]), "kubeconfig")
	works("kubeconfig", os.WriteFile(config, []byte(fmt.Sprintf(kubernetes, none.URL)), 0o600))
	os.Setenv("KUBECONFIG", config)
	svid, err := workloadapi.FetchX509SVID(ctx)
	works("SPIFFE_ENDPOINT_SOCKET", err)
	chain, key, err := svid.Marshal()
	works("X.509-SVID", err)
	kube := fake.NewClientBuilder().WithObjects(&core.Secret{ObjectMeta: meta.ObjectMeta{Name: "spike", Namespace: namespace},
		Data: map[string][]byte{"token": []byte(token), "wrong": []byte("s.wrong"), "svid.pem": chain, "key.pem": key}}).Build()

	open := func(auth string) es.SecretsClient {
		var manifest es.SecretStore
		works("manifest", yaml.UnmarshalStrict([]byte(fmt.Sprintf(store, server, base64.StdEncoding.EncodeToString(ca), auth)), &manifest))
		provider, err := es.GetProvider(&manifest)
		works("provider", err)
		_, err = provider.ValidateStore(&manifest)
		works("store", err)
		client, err := provider.NewClient(ctx, &manifest, kube, namespace)
		works("client", err)
		return client
	}

	client := open(byToken)
	state, err := client.Validate()
	check("the store is ready", err == nil && state == es.ValidationResultReady, err)

	value := `{"deep":{"list":[1,null,true]},"number":5,"tls.crt":"C","user":"u"}`
	for _, name := range []string{"eso/plain", "eso/dots.in.name", "eso/with space/100%"} {
		to := func(property string) push.PushSecretData {
			return push.PushSecretData{Match: push.PushSecretMatch{SecretKey: "all", RemoteRef: push.PushSecretRemoteRef{RemoteKey: name, Property: property}}}
		}
		there, err := client.SecretExists(ctx, to(""))
		check("not there yet: "+name, err == nil && !there, err)
		works("push "+name, client.PushSecret(ctx, &core.Secret{Data: map[string][]byte{"all": []byte(value)}}, to("")))
		there, err = client.SecretExists(ctx, to("tls.crt"))
		check("there: "+name, err == nil && there, err)

		for property, wanted := range map[string]string{"": value, "user": "u", "tls.crt": "C", "number": "5", "deep.list.2": "true"} {
			got, err := client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: name, Property: property})
			check("property '"+property+"' of "+name, err == nil && string(got) == wanted, string(got), err)
		}
		_, err = client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: name, Property: "none"})
		check("no such property is no reason to delete", err != nil && !isGone(err), err)

		works("push of one property", client.PushSecret(ctx, &core.Secret{Data: map[string][]byte{"all": []byte("v")}}, to("user")))
		all, err := client.GetSecretMap(ctx, es.ExternalSecretDataRemoteRef{Key: name})
		check("map of "+name, err == nil && len(all) == 4 && string(all["user"]) == "v" && string(all["tls.crt"]) == "C", all, err)
		old, err := client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: name, Property: "user", Version: "1"})
		check("version 1 of "+name, err == nil && string(old) == "u", string(old), err)
		mark, err := client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: name, MetadataPolicy: es.ExternalSecretMetadataPolicyFetch})
		check("metadata of "+name, err == nil && string(mark) == `{"managed-by":"external-secrets"}`, string(mark), err)
	}

	// What the provider pushes itself it rounds.
	_, err = vault.KVv2("secret").Put(ctx, "eso/others", map[string]any{"n": json.Number("1234567890123456789")})
	works("a secret of somebody else", err)
	exact, err := client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: "eso/others", Property: "n"})
	check("a number to the digit", err == nil && string(exact) == "1234567890123456789", string(exact), err)

	below := "eso"
	find := func(what es.ExternalSecretFind) []string {
		what.Path = &below
		found, err := client.GetAllSecrets(ctx, what)
		works("find", err)
		var names []string
		for _, name := range []string{"eso/dots.in.name", "eso/plain", "eso/with space/100%"} {
			if len(found[name]) > 0 {
				names = append(names, name)
			}
		}
		check("nothing else is found", len(names) == len(found), found)
		return names
	}
	named := find(es.ExternalSecretFind{Name: &es.FindName{RegExp: "dots|100%$"}})
	check("find by name", reflect.DeepEqual(named, []string{"eso/dots.in.name", "eso/with space/100%"}), named)
	marked := find(es.ExternalSecretFind{Tags: map[string]string{"managed-by": "external-secrets"}})
	check("find by metadata", len(marked) == 3, marked)

	certified := open(byCertificate)
	user, err := certified.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: "eso/plain", Property: "user"})
	check("login by certificate", err == nil && string(user) == "v", string(user), err)
	works("its token is revoked in the end", certified.Close(ctx))

	_, err = open(byWrongToken).GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: "eso/plain"})
	check("a wrong token is no reason to delete", err != nil && !isGone(err), err)
	_, err = client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: "eso/none"})
	check("no such secret", isGone(err), err)

	works("delete the newest version", vault.KVv2("secret").Delete(ctx, "eso/plain"))
	_, err = client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: "eso/plain"})
	check("the newest version deleted is no secret", isGone(err), err)
	old, err := client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: "eso/plain", Property: "user", Version: "1"})
	check("nor are older ones, unless they are asked for", err == nil && string(old) == "u", string(old), err)
	left := find(es.ExternalSecretFind{Name: &es.FindName{RegExp: "plain|dots"}})
	check("find without it", reflect.DeepEqual(left, []string{"eso/dots.in.name"}), left)

	for _, name := range []string{"eso/plain", "eso/dots.in.name", "eso/with space/100%"} {
		works("delete "+name, client.DeleteSecret(ctx, push.PushSecretRemoteRef{RemoteKey: name}))
		_, err = client.GetSecret(ctx, es.ExternalSecretDataRemoteRef{Key: name})
		check("gone: "+name, isGone(err), err)
	}
	works("close", client.Close(ctx))
	fmt.Printf("External Secrets Operator's Vault provider %s: %d checks passed\n", version(), passed)
}

// version is that of the operator whose code this is.
func version() string {
	build, _ := debug.ReadBuildInfo()
	for _, each := range build.Deps {
		if each.Path == operator {
			return each.Version
		}
	}
	return "?"
}
