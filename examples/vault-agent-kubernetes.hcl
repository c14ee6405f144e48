# Vault Agent in a pod, logging in with its service account. See "Kubernetes" in docs/guides/login.md.

vault {
  # SPIKE_NEXUS_VAULT_PORT, and the SPIFFE bundle.
  address = "https://spike.example.org:8200"
  ca_cert = "/var/run/spike/bundle.pem"
}

auto_auth {
  method "kubernetes" {
    # auth/ followed by the issuer's name. For a tenant's issuer, also set: namespace = "acme"
    mount_path = "auth/kubernetes"
    config = {
      role = "default"
      # A projected service account token with the issuer's audience.
      token_path = "/var/run/spike/token"
    }
  }
}

template {
  contents    = "{{ with secret \"secret/data/shop/db\" }}{{ .Data.data.password }}{{ end }}"
  destination = "/run/app/db-password"
  perms       = "0600"
}
