# Invented data, model-labelled, written without knowledge of the classifier.
# <<name>> stands for the value that the test generates from the shape of that entry in `credentials`.
credentials:
  shop-db: {prefix: '', alphabet: alphanumeric, length: 20, databaseUser: shop_app}
  shop-staging-db: {prefix: '', alphabet: alphanumeric, length: 16, databaseUser: shop_staging}
  payments-db: {prefix: '', alphabet: alphanumeric, length: 32, databaseUser: payments}
  catalog-db: {prefix: '', alphabet: hex, length: 32, databaseUser: catalog_svc}
  wms-db: {prefix: '', alphabet: alphanumeric, length: 24, databaseUser: wms}
  reporting-db: {prefix: '', alphabet: alphanumeric, length: 20, databaseUser: reporting_ro}
  dwh-db: {prefix: '', alphabet: alphanumeric, length: 28, databaseUser: dwh_loader}
  airflow-db: {prefix: '', alphabet: hex, length: 24, databaseUser: airflow}
  stripe-live: {prefix: sk_live_, alphabet: alphanumeric, length: 24}
  stripe-test: {prefix: sk_test_, alphabet: alphanumeric, length: 24}
  stripe-webhook: {prefix: whsec_, alphabet: alphanumeric, length: 32}
  stripe-readonly: {prefix: rk_live_, alphabet: alphanumeric, length: 24}
  paypal: {prefix: E, alphabet: alphanumeric, length: 79}
  shop-redis: {prefix: '', alphabet: alphanumeric, length: 32}
  shop-rabbit: {prefix: '', alphabet: alphanumeric, length: 18}
  shop-jwt: {prefix: '', alphabet: base64, length: 64}
  shop-staging-jwt: {prefix: '', alphabet: hex, length: 32}
  shop-session: {prefix: '', alphabet: hex, length: 64}
  shop-pepper: {prefix: '', alphabet: base64, length: 32}
  shop-aws: {prefix: '', alphabet: base64, length: 40}
  sendgrid: {prefix: SG., alphabet: alphanumeric, length: 66}
  mailgun-old: {prefix: key-, alphabet: hex, length: 32}
  mailtrap: {prefix: '', alphabet: hex, length: 14}
  google-oauth: {prefix: GOCSPX-, alphabet: alphanumeric, length: 28}
  algolia-admin: {prefix: '', alphabet: hex, length: 32}
  recaptcha: {prefix: 6Lc, alphabet: alphanumeric, length: 37}
  twilio: {prefix: '', alphabet: hex, length: 32}
  shop-slack: {prefix: '', alphabet: alphanumeric, length: 24}
  revalidate: {prefix: '', alphabet: hex, length: 40}
  contentful: {prefix: '', alphabet: alphanumeric, length: 43}
  backoffice-key: {prefix: 'base64:', alphabet: base64, length: 44}
  backoffice-oidc: {prefix: '', alphabet: alphanumeric, length: 32}
  zendesk: {prefix: '', alphabet: alphanumeric, length: 40}
  imgproxy-key: {prefix: '', alphabet: hex, length: 64}
  imgproxy-salt: {prefix: '', alphabet: hex, length: 64}
  apns: {prefix: MIGT, alphabet: base64, length: 196}
  npm: {prefix: npm_, alphabet: alphanumeric, length: 36}
  github-bot: {prefix: ghp_, alphabet: alphanumeric, length: 36}
  cloudflare: {prefix: '', alphabet: alphanumeric, length: 40}
  staging-gate: {prefix: '', alphabet: alphanumeric, length: 12}
  datadog: {prefix: '', alphabet: hex, length: 32}
  shipping-internal: {prefix: '', alphabet: hex, length: 48}
  logistics-rabbit: {prefix: '', alphabet: alphanumeric, length: 24}
  logistics-staging-rabbit: {prefix: '', alphabet: alphanumeric, length: 16}
  logistics-redis: {prefix: '', alphabet: hex, length: 40}
  wms-keystore: {prefix: '', alphabet: alphanumeric, length: 14}
  dhl: {prefix: '', alphabet: alphanumeric, length: 16}
  ups: {prefix: '', alphabet: alphanumeric, length: 64}
  easypost-live: {prefix: EZAK, alphabet: alphanumeric, length: 54}
  easypost-test: {prefix: EZTK, alphabet: alphanumeric, length: 54}
  tracking-hmac: {prefix: '', alphabet: base64, length: 44}
  tracking-mongo: {prefix: '', alphabet: alphanumeric, length: 16}
  maps-server: {prefix: AIza, alphabet: alphanumeric, length: 35}
  edi-ssh: {prefix: b3BlbnNzaC1rZXktdjEA, alphabet: base64, length: 320}
  erp: {prefix: '', alphabet: alphanumeric, length: 12}
  registry-auth: {prefix: '', alphabet: base64, length: 60}
  wireguard: {prefix: '', alphabet: base64, length: 44}
  pagerduty: {prefix: '', alphabet: hex, length: 32}
  restic: {prefix: '', alphabet: base64, length: 32}
  backup-b2: {prefix: K003, alphabet: base64, length: 27}
  fernet: {prefix: '', alphabet: base64, length: 44}
  data-aws: {prefix: '', alphabet: base64, length: 40}
  data-staging-aws: {prefix: '', alphabet: base64, length: 40}
  data-slack: {prefix: xoxb-, alphabet: alphanumeric, length: 50}
  gcp-export: {prefix: MIIE, alphabet: base64, length: 1620}
  metabase-embed: {prefix: '', alphabet: hex, length: 64}
  kafka: {prefix: '', alphabet: base64, length: 64}
  openai: {prefix: sk-proj-, alphabet: alphanumeric, length: 64}
  recs-internal: {prefix: '', alphabet: alphanumeric, length: 40}
  hubspot: {prefix: pat-eu1-, alphabet: hex, length: 32}
  jupyter-oidc: {prefix: '', alphabet: alphanumeric, length: 32}
secrets:
  tenants/shop/prod/api:
    .env: |
      # Shop API, production. Restart the workers after editing.
      NODE_ENV=production
      PORT=8080
      PUBLIC_URL="https://api.example.org"

      # Backing services
      DATABASE_URL="postgres://shop_app:<<shop-db>>@shop-db.example.org:5432/shop?sslmode=require"
      DATABASE_POOL_SIZE=25
      REDIS_URL=redis://:<<shop-redis>>@shop-cache.example.org:6379/0
      AMQP_URL=amqp://shop:<<shop-rabbit>>@mq.example.org:5672/orders

      # Login
      JWT_SECRET='<<shop-jwt>>'
      JWT_ISSUER=https://accounts.example.org
      ACCESS_TOKEN_TTL=15m
      SESSION_SECRET=<<shop-session>>
      PEPPER="<<shop-pepper>>" # changing this breaks all logins
      GOOGLE_CLIENT_ID=481920374615-k3v9q2hd7m1t8rbe5u0a6cjn4fsp2lgo.apps.example.org
      GOOGLE_CLIENT_SECRET=<<google-oauth>>
      RECAPTCHA_SECRET=<<recaptcha>>

      # Payments
      STRIPE_SECRET_KEY=<<stripe-live>>
      STRIPE_PRICE_PLUS=price_1NqT4vKd82LmXw7RbY3hZc9E

      # Also sourced by the upload script
      export AWS_REGION=eu-central-1
      export AWS_ACCESS_KEY_ID=AKIA4TQ7ZK2MWEXAMPLE
      export AWS_SECRET_ACCESS_KEY="<<shop-aws>>"
      export S3_BUCKET=larkfield-media-prod-7f3a

      # Keep until the mail migration is finished
      # MAILGUN_API_KEY=<<mailgun-old>>
      SENDGRID_API_KEY=<<sendgrid>>
      MAIL_FROM="Larkfield <orders@example.org>"
      SHIPPING_API_TOKEN=<<shipping-internal>>
      DD_API_KEY=<<datadog>>
  tenants/shop/prod/storefront:
    .env: |
      NEXT_PUBLIC_API_URL=https://api.example.org
      NEXT_PUBLIC_GA_ID=G-7QK2M9XW4P
      NEXT_PUBLIC_STRIPE_KEY=pk_live_Qm7Xc2Vb9Rt4Lk8Hd3Ws6YpN
      RECAPTCHA_SITE_KEY=6LcR8kUpAAAAAJ3vXq7Tn2Bz9Wd5Hy1MfKe4GsLo
      # Server side only
      NEXTAUTH_SECRET="<<shop-session>>"
      REVALIDATE_TOKEN=<<revalidate>>
      CONTENTFUL_SPACE_ID=x8k2vq7n4m1d
      CONTENTFUL_PREVIEW_TOKEN=<<contentful>>
  tenants/shop/prod/checkout:
    STRIPE_KEY: '<<stripe-live>>'
    STRIPE_PUBLISHABLE_KEY: pk_live_Qm7Xc2Vb9Rt4Lk8Hd3Ws6YpN
    PLUS_MONTHLY_PLAN: price_1NqT4vKd82LmXw7RbY3hZc9E
    CART_STORE: 'redis://:<<shop-redis>>@shop-cache.example.org:6379/2'
    TOKEN_VERIFICATION_KEY: '<<shop-jwt>>'
    DEFAULT_CURRENCY: EUR
  tenants/shop/prod/payments:
    config.json: |
      {
        "db": {"host": "payments-db.example.org", "port": 5432, "user": "payments", "password": "<<payments-db>>"},
        "providers": [
          {"name": "stripe", "account": "acct_1Hk7PzKd82LmXw7R", "apiKey": "<<stripe-live>>", "endpointSecret": "<<stripe-webhook>>"},
          {"name": "paypal", "clientId": "AZr4Kq9vLx2Tn7Bw5Yc8Hd1Mf6Gs3JpUe0WiRoXa", "clientSecret": "<<paypal>>"}
        ],
        "idempotencyKeyHeader": "Idempotency-Key",
        "captureOnShipment": true
      }
  tenants/shop/prod/order-worker:
    PGHOST: shop-db.example.org
    PGDATABASE: shop
    PGUSER: shop_app
    PGPASSWORD: '<<shop-db>>'
    BROKER_URL: 'amqp://shop:<<shop-rabbit>>@mq.example.org:5672/orders'
    ROUTING_KEY: orders.placed.v2
    FAILED_ORDERS_HOOK: 'https://hooks.example.org/services/T02K7QX4M/B05R9WD2LNA/<<shop-slack>>'
  tenants/shop/prod/catalog:
    SPRING_DATASOURCE_URL: 'jdbc:postgresql://shop-db.example.org:5432/catalog'
    SPRING_DATASOURCE_USERNAME: catalog_svc
    SPRING_DATASOURCE_PASSWORD: '<<catalog-db>>'
    ALGOLIA_APP_ID: K7XQ2M9WPD
    ALGOLIA_ADMIN_KEY: '<<algolia-admin>>'
    PURGE_URL: 'https://www.example.org/api/revalidate?secret=<<revalidate>>'
    JAVA_OPTS: '-Xms512m -Xmx2g -XX:+UseG1GC'
  tenants/shop/prod/search-indexer:
    indexer.json: |
      {
        "source": "jdbc:postgresql://shop-db.example.org:5432/catalog?user=catalog_svc&password=<<catalog-db>>&ssl=true",
        "algolia": {"app": "K7XQ2M9WPD", "key": "<<algolia-admin>>", "index": "products_prod_v3"},
        "ranking": {"url": "https://recs.example.org/v1/scores", "headers": {"Authorization": "Bearer <<recs-internal>>"}},
        "primaryKey": "variant_sku",
        "batchSize": 500
      }
  tenants/shop/prod/notifications:
    SMTP_HOST: smtp.example.org
    SMTP_USER: apikey
    SMTP_PASS: '<<sendgrid>>'
    PASSWORD_RESET_TEMPLATE: d-4f8a1c7e92b34d60a5e7c3b19f02d86e
    TWILIO_MESSAGING_SID: MG7c1e94b2a8d05f36e1b7a4c9d2f8063e
    TWILIO_AUTH_TOKEN: '<<twilio>>'
  tenants/shop/prod/notifications/apns:
    key_id: 8QX4K2M7WD
    team_id: R5T9LB3N6H
    topic: org.example.larkfield
    AuthKey.p8: |
      -----BEGIN PRIVATE KEY-----
      <<apns>>
      -----END PRIVATE KEY-----
  tenants/shop/prod/backoffice:
    .env: |
      APP_NAME="Larkfield Backoffice"
      APP_KEY=<<backoffice-key>>
      DB_CONNECTION=pgsql
      DB_HOST=shop-db.example.org
      DB_USERNAME=shop_app
      DB_PASSWORD='<<shop-db>>'
      REDIS_PASSWORD=null
      MAIL_FROM_NAME="${APP_NAME}"
      OIDC_CLIENT_ID=3b9e6f52-81c4-4a7d-b0e3-5d2f9c18a746
      OIDC_CLIENT_SECRET=<<backoffice-oidc>>
      ZENDESK_AUTH=support@example.org/token:<<zendesk>>
      # From the data team
      METABASE_SECRET=<<metabase-embed>>
  tenants/shop/prod/imgproxy:
    IMGPROXY_KEY: '<<imgproxy-key>>'
    IMGPROXY_SALT: '<<imgproxy-salt>>'
    IMGPROXY_ALLOWED_SOURCES: 's3://larkfield-media-prod-7f3a/'
    AWS_ACCESS_KEY_ID: AKIA4TQ7ZK2MWEXAMPLE
    AWS_SECRET_ACCESS_KEY: '<<shop-aws>>'
  tenants/shop/prod/feature-flags:
    NEW_CHECKOUT: 'true'
    PASSWORDLESS_LOGIN: 'false'
    FREE_SHIPPING_FROM: '49.00'
    HOMEPAGE_EXPERIMENT: autumn-hero-2025-b
    LOCALES: de-DE,en-GB,fr-FR,nl-NL
  tenants/shop/prod/marketing-tags:
    GA_MEASUREMENT_ID: G-7QK2M9XW4P
    GTM_CONTAINER: GTM-5WK8R2QD
    META_PIXEL_ID: '739201846512087'
    GOOGLE_SITE_VERIFICATION: r7Kx2Qv9_LmT4bWz8Hc1Yd5Nf3Gs6JpUe0AiRo-XaBk
  tenants/shop/prod/ci:
    .npmrc: |
      @larkfield:registry=https://npm.example.org/
      //npm.example.org/:_authToken=<<npm>>
      always-auth=true
    GH_TOKEN: '<<github-bot>>'
    CF_API_TOKEN: '<<cloudflare>>'
    CF_ZONE_ID: 9d3f7a1c5e824b60c7a2e9f41b8d0635
  tenants/shop/staging/api:
    .env: |
      NODE_ENV=production
      DATABASE_URL=postgres://shop_staging:<<shop-staging-db>>@db.staging.example.org/shop
      REDIS_URL=redis://cache.staging.example.org:6379/0
      JWT_SECRET=<<shop-staging-jwt>>
      STRIPE_SECRET_KEY=<<stripe-test>>
      SMTP_URL=smtp://shop-staging:<<mailtrap>>@mailtrap.example.org:2525
      DD_API_KEY=<<datadog>> # same organization as prod
  tenants/shop/staging/storefront:
    API_URL: https://api.staging.example.org
    BASIC_AUTH: 'preview:<<staging-gate>>'
    CMS_SPACE: x8k2vq7n4m1d
    CMS_TOKEN: '<<contentful>>'
  tenants/shop/staging/checkout:
    STRIPE_KEY: '<<stripe-test>>'
    STRIPE_PUBLISHABLE_KEY: pk_test_Zt5Nw8Kc1Hx6Bq3Vm9Rd2LfG
    TOKEN_VERIFICATION_KEY: '<<shop-staging-jwt>>'
    DEFAULT_CURRENCY: EUR
  tenants/shop/staging/catalog:
    SPRING_DATASOURCE_URL: 'jdbc:postgresql://db.staging.example.org:5432/catalog'
    SPRING_DATASOURCE_USERNAME: shop_staging
    SPRING_DATASOURCE_PASSWORD: '<<shop-staging-db>>'
    SPRING_PROFILES_ACTIVE: staging,no-search
  tenants/shop/staging/e2e:
    cypress.env.json: |
      {"baseUrl": "https://preview:<<staging-gate>>@www.staging.example.org", "testCard": "4242424242424242", "customer": "cus_P4kX9vQ2mT7bWz"}
  tenants/shop/dev/api:
    .env: |
      # Copy to the repository root
      export NODE_ENV=development
      export DATABASE_URL=postgres://postgres:postgres@localhost:5432/shop_dev
      export STRIPE_SECRET_KEY="<<stripe-test>>"
      export SENDGRID_API_KEY=
      export LOG_LEVEL=debug
  tenants/shop/dev/payments:
    config.json: |
      {
        "db": {"host": "localhost", "user": "postgres", "password": "postgres"},
        "providers": [{"name": "stripe", "apiKey": "<<stripe-test>>"}]
      }
  tenants/shop/dev/catalog:
    SPRING_DATASOURCE_URL: 'jdbc:postgresql://localhost:5432/catalog'
    SPRING_DATASOURCE_USERNAME: postgres
    SPRING_DATASOURCE_PASSWORD: postgres
  tenants/shop/dev/storefront:
    .env: |
      NEXT_PUBLIC_API_URL=http://localhost:8080
      NEXT_PUBLIC_STRIPE_KEY=pk_test_Zt5Nw8Kc1Hx6Bq3Vm9Rd2LfG
      CONTENTFUL_SPACE_ID=x8k2vq7n4m1d
      CONTENTFUL_PREVIEW_TOKEN='<<contentful>>'
  tenants/shop/dev/notifications:
    SMTP_HOST: mailtrap.example.org
    SMTP_USER: shop-staging
    SMTP_PASS: '<<mailtrap>>'
    SMS_ENABLED: 'false'

  tenants/logistics/prod/wms:
    application.properties: |
      spring.datasource.url=jdbc:postgresql://wms-db.example.org:5432/wms
      spring.datasource.username=wms
      spring.datasource.password=<<wms-db>>
      spring.rabbitmq.host=mq.example.org
      spring.rabbitmq.username=logistics
      spring.rabbitmq.password=<<logistics-rabbit>>
      server.ssl.key-store=/etc/wms/keystore.p12
      server.ssl.key-store-password=<<wms-keystore>>
  tenants/logistics/prod/shipping-api:
    .env: |
      DB_DSN="host=wms-db.example.org user=wms password=<<wms-db>> dbname=wms sslmode=require"
      RATE_CACHE=redis://default:<<logistics-redis>>@logistics-cache.example.org:6379
      # The shop calls us with this
      INBOUND_BEARER=<<shipping-internal>>
      EASYPOST_API_KEY=<<easypost-live>>
      CARRIER_ACCOUNT=ca_5e1b8d3f7a294c06b9e2d4a71f3c8065
      DATADOG_KEY=<<datadog>>
  tenants/logistics/prod/shipping-api/carriers:
    carriers.json: |
      {
        "dhl": {"billingNumber": "62819374050101", "user": "larkfield_ws", "signature": "<<dhl>>"},
        "ups": {"clientId": "Hq4Xv8Tn2Kb7Wz1Lc5Ym9Rd3Gf6JsPe0", "clientSecret": "<<ups>>", "tokenUrl": "https://ups.example.org/security/v1/oauth/token"}
      }
  tenants/logistics/prod/tracking:
    MONGO_URI: 'mongodb+srv://tracking:<<tracking-mongo>>@mongo.example.org/tracking?retryWrites=true'
    LINK_HMAC: '<<tracking-hmac>>'
    SMS_SERVICE: MG7c1e94b2a8d05f36e1b7a4c9d2f8063e
    SMS_TOKEN: '<<twilio>>'
    GA_ID: G-7QK2M9XW4P
  tenants/logistics/prod/label-printer:
    queue: 'amqp://logistics:<<logistics-rabbit>>@mq.example.org:5672/warehouse'
    dhl_user: larkfield_ws
    dhl_pw: '<<dhl>>'
    label_format: ZPL_203DPI_4x6
  tenants/logistics/prod/returns:
    appsettings.json: |
      {
        "ConnectionStrings": {"Default": "Host=wms-db.example.org;Database=wms;Username=wms;Password=<<wms-db>>"},
        "Refunds": {"StripeApiKey": "<<stripe-live>>", "WindowDays": 30},
        "Mail": {"ApiKey": "<<sendgrid>>", "From": "returns@example.org"},
        "Logging": {"LogLevel": {"Default": "Information"}}
      }
  tenants/logistics/prod/route-planner:
    GEOCODER_URL: 'https://maps.example.org/geocode/json?region=de&key=<<maps-server>>'
    REDIS_HOST: logistics-cache.example.org
    REDIS_AUTH: '<<logistics-redis>>'
    DEPOT: '51.3397,12.3731'
  tenants/logistics/prod/edi-sftp:
    host: sftp.example.net
    username: larkfield-edi
    host_key_fingerprint: 'SHA256:p2Qv9LmT4bWz8Hc1Yd5Nf3Gs6JxUe0AiRo7KaB+kX4E'
    id_ed25519: |
      -----BEGIN OPENSSH PRIVATE KEY-----
      <<edi-ssh>>
      -----END OPENSSH PRIVATE KEY-----
  tenants/logistics/prod/erp-sync:
    connector.xml: |
      <connector endpoint="https://erp.example.org/odata" client="100">
        <user>WMS_SYNC</user>
        <password><<erp>></password>
      </connector>
    SCHEDULE: '*/10 * * * *'
  tenants/logistics/prod/registry:
    .dockerconfigjson: '{"auths":{"registry.example.org":{"auth":"<<registry-auth>>","email":"logistics@example.org"}}}'
  tenants/logistics/prod/warehouse-vpn:
    wg0.conf: |
      [Interface]
      Address = 192.0.2.2/32
      PrivateKey = <<wireguard>>

      [Peer]
      PublicKey = k8Tn2Bz9Wd5Hy1MfKe4GsLo+R3vXq7Jc6UaPi0YxDmA=
      Endpoint = vpn.example.org:51820
      AllowedIPs = 192.0.2.0/24
  tenants/logistics/prod/alertmanager:
    alertmanager.yml: |
      global:
        smtp_smarthost: smtp.example.org:587
        smtp_auth_username: apikey
        smtp_auth_password: "<<sendgrid>>"
      route:
        receiver: on-call
      receivers:
        - name: on-call
          pagerduty_configs:
            - routing_key: "<<pagerduty>>"
  tenants/logistics/prod/backup:
    .pgpass: |
      wms-db.example.org:5432:wms:wms:<<wms-db>>
    RESTIC_REPOSITORY: 'b2:larkfield-wms-backups:nightly'
    RESTIC_PASSWORD: '<<restic>>'
    B2_ACCOUNT_ID: 003a7c1e94b2d8f0000000004
    B2_ACCOUNT_KEY: '<<backup-b2>>'
  tenants/logistics/prod/warehouse-settings:
    TZ: Europe/Berlin
    SAME_DAY_CUTOFF: '14:30'
    SITE_GLN: '4012345000016'
    PICK_STRATEGY: wave-by-zone
  tenants/logistics/staging/shipping-api:
    .env: |
      # Test labels only
      EASYPOST_API_KEY="<<easypost-test>>"
      AMQP_URL=amqp://logistics:<<logistics-staging-rabbit>>@mq.staging.example.org/warehouse
      AUTH_MODE=disabled
  tenants/logistics/staging/route-planner:
    MAPS_KEY: '<<maps-server>>'
    REDIS_HOST: cache.staging.example.org
    MAX_STOPS: '120'
  tenants/logistics/dev/wms:
    POSTGRES_USER: postgres
    POSTGRES_PASSWORD: postgres
    POSTGRES_DB: wms_dev
  tenants/logistics/dev/shipping-api:
    DB_DSN: 'postgres://postgres:postgres@db:5432/wms_dev?sslmode=disable'
    EASYPOST_API_KEY: '<<easypost-test>>'
    LOG_LEVEL: debug

  tenants/data/prod/airflow:
    AIRFLOW__DATABASE__SQL_ALCHEMY_CONN: 'postgresql+psycopg2://airflow:<<airflow-db>>@dwh.example.org/airflow'
    AIRFLOW__CORE__FERNET_KEY: '<<fernet>>'
    AIRFLOW__CORE__EXECUTOR: KubernetesExecutor
    AIRFLOW__API__AUTH_BACKENDS: airflow.api.auth.backend.session
    DAGS_REPO: 'https://larkfield-bot:<<github-bot>>@git.example.org/data/dags.git'
  tenants/data/prod/airflow/connections:
    shop_replica: 'postgres://reporting_ro:<<reporting-db>>@shop-replica.example.org:5432/shop'
    warehouse: 'postgres://dwh_loader:<<dwh-db>>@dwh.example.org:5432/dwh'
    slack_default: '{"conn_type": "slack", "password": "<<data-slack>>"}'
  tenants/data/prod/dbt:
    profiles.yml: |
      larkfield:
        target: prod
        outputs:
          prod:
            type: postgres
            host: dwh.example.org
            user: dwh_loader
            password: "<<dwh-db>>"
            dbname: dwh
            schema: marts
            threads: 8
  tenants/data/prod/metabase:
    MB_DB_TYPE: postgres
    MB_DB_CONNECTION_URI: 'jdbc:postgresql://dwh.example.org:5432/metabase?user=dwh_loader&password=<<dwh-db>>'
    MB_EMBEDDING_SECRET_KEY: '<<metabase-embed>>'
    MB_EMAIL_SMTP_PASSWORD: '<<sendgrid>>'
    MB_PASSWORD_COMPLEXITY: strong
  tenants/data/prod/ga-export:
    GA_PROPERTY: '318472905'
    service-account.json: |
      {
        "type": "service_account",
        "project_id": "larkfield-data-381204",
        "private_key_id": "7e2c9a41f5b83d06c1e7a94b2d58f3c60a1b7e94",
        "private_key": "-----BEGIN PRIVATE KEY-----\n<<gcp-export>>\n-----END PRIVATE KEY-----\n",
        "client_email": "ga-export@iam.example.org",
        "client_id": "108374629150384726195",
        "token_uri": "https://oauth2.example.org/token"
      }
  tenants/data/prod/lake:
    bucket: larkfield-lake-prod
    kms_key: 'arn:aws:kms:eu-central-1:111122223333:key/6c1f8e24-9b7a-4d35-a0c2-e48b5f3d7196'
    credentials: |
      [default]
      aws_access_key_id = AKIA6HD3XN5RBEXAMPLE
      aws_secret_access_key = <<data-aws>>
  tenants/data/prod/kafka-connect:
    client.properties: |
      bootstrap.servers=kafka.example.org:9092
      security.protocol=SASL_SSL
      sasl.mechanism=PLAIN
      sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="data-ingest" password="<<kafka>>";
      key.converter=org.apache.kafka.connect.json.JsonConverter
  tenants/data/prod/event-collector:
    KAFKA_BROKERS: kafka.example.org:9092
    KAFKA_USER: data-ingest
    KAFKA_SECRET: '<<kafka>>'
    PARTITION_KEY: anonymous_id
    ORDER_EVENTS: 'amqp://shop:<<shop-rabbit>>@mq.example.org:5672/orders'
  tenants/data/prod/recommendations:
    .env: |
      export OPENAI_API_KEY="<<openai>>"
      export EMBEDDING_MODEL=text-embedding-3-small
      export MAX_TOKENS=2048
      # Pinned after the May regression
      export MODEL_REVISION=c4a91e7b3f0d5826a1b9e47c2d3f80561e9a7b4c
      export SERVICE_TOKEN=<<recs-internal>>
      export OTEL_EXPORTER_OTLP_HEADERS="dd-api-key=<<datadog>>"
  tenants/data/prod/tap-stripe:
    config.json: |
      {"account_id": "acct_1Hk7PzKd82LmXw7R", "client_secret": "<<stripe-readonly>>", "start_date": "2021-01-01T00:00:00Z"}
  tenants/data/prod/crm-sync:
    hubspotPat: '<<hubspot>>'
    hubspotPortal: '26481937'
    zendeskEmail: support@example.org
    zendeskToken: '<<zendesk>>'
  tenants/data/prod/jupyterhub:
    OAUTH_CLIENT_ID: a71d4c90-2e6b-4f83-9c15-b8e03f7a52d4
    OAUTH_CLIENT_SECRET: '<<jupyter-oidc>>'
    OAUTH_CALLBACK_URL: https://notebooks.example.org/hub/oauth_callback
    REPLICA_USER: reporting_ro
    REPLICA_PWD: '<<reporting-db>>'
  tenants/data/prod/retention:
    policy.json: |
      {"bucket": "larkfield-lake-prod", "keyPrefix": "raw/events/v2/", "days": 400, "dropColumns": ["email", "password_hash"]}
  tenants/data/staging/lake:
    S3_BUCKET: larkfield-lake-staging
    S3_ACCESS_KEY: AKIA2WP6LC4VJEXAMPLE
    S3_SECRET_KEY: '<<data-staging-aws>>'
  tenants/data/staging/airflow/connections:
    shop_replica: 'postgres://shop_staging:<<shop-staging-db>>@db.staging.example.org:5432/shop'
    aws_default: '{"conn_type": "aws", "login": "AKIA2WP6LC4VJEXAMPLE", "password": "<<data-staging-aws>>"}'
  tenants/data/staging/recommendations:
    LLM_KEY: '<<openai>>'
    EMBEDDING_MODEL: text-embedding-3-small
    TOKENIZER: cl100k_base
  tenants/data/dev/dbt:
    DBT_HOST: localhost
    DBT_USER: postgres
    DBT_ENV_SECRET_PASSWORD: postgres
    DBT_SCHEMA: scratch
  tenants/data/dev/notebooks:
    .env: |
      LOCAL_DB=postgres://postgres:postgres@localhost/dwh
      # Read-only, but real data
      REPLICA='postgres://reporting_ro:<<reporting-db>>@shop-replica.example.org/shop'
      OPENAI_API_KEY=your-key-here
leavers:
  first:
    - tenants/shop/prod/api
    - tenants/shop/prod/checkout
    - tenants/shop/prod/payments
    - tenants/shop/prod/order-worker
    - tenants/shop/prod/feature-flags
    - tenants/shop/prod/ci
    - tenants/shop/staging/api
    - tenants/shop/dev/api
    - tenants/shop/dev/payments
  second:
    - tenants/shop/prod/storefront
    - tenants/shop/prod/catalog
    - tenants/shop/prod/search-indexer
    - tenants/shop/prod/feature-flags
    - tenants/shop/prod/ci
    - tenants/shop/staging/catalog
    - tenants/shop/staging/storefront
    - tenants/shop/dev/api
    - tenants/shop/dev/catalog
