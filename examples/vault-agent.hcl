# Vault Agent with a rotating X.509-SVID. See "Vault Agent" in docs/guides/vault.md.
# Another process, such as spiffe-helper, keeps the files in /run/svid up to date.

vault {
  # SPIKE_NEXUS_VAULT_PORT. Set no client certificate here: the agent would keep presenting it after it expires.
  address = "https://spike.example.org:8200"
  # If the listener has an ordinary server certificate, remove both ca_cert lines. The agent then survives SPIFFE CA rotations.
  ca_cert = "/run/svid/bundle.pem"
}

auto_auth {
  method "cert" {
    config = {
      ca_cert     = "/run/svid/bundle.pem"
      client_cert = "/run/svid/svid.pem"
      client_key  = "/run/svid/key.pem"
      # Read the files again at every login.
      reload = true
    }
  }
}

template_config {
  static_secret_render_interval = "1m"
}

template {
  contents    = "{{ with secret \"secret/data/db/creds\" }}{{ .Data.data.password }}{{ end }}"
  destination = "/run/app/db-password"
  perms       = "0600"
}
