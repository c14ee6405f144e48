// An OpenID Connect provider on loopback, whose development login page accepts any user. Usage: node oidc-provider.cjs PORT [CONSOLE_URL]
const issuer = `http://127.0.0.1:${process.argv[2]}`;

// Unlike import, require.resolve honors NODE_PATH.
import(require.resolve('oidc-provider')).then(({ default: Provider }) => {
  const provider = new Provider(issuer, {
    clients: [{
      client_id: 'spike',
      application_type: 'native',
      token_endpoint_auth_method: 'none',
      grant_types: ['authorization_code', 'urn:ietf:params:oauth:grant-type:device_code'],
      redirect_uris: ['http://127.0.0.1:8250/callback'],
    }, {
      client_id: 'console',
      token_endpoint_auth_method: 'none',
      redirect_uris: [process.argv[3] ?? 'https://localhost/ui/'],
    }],
    features: { deviceFlow: { enabled: true } },
  });
  // Shorten the default polling interval of five seconds.
  provider.use(async (context, next) => {
    await next();
    if (context.body?.device_code) context.body.interval = 1;
  });
  provider.listen(Number(process.argv[2]), '127.0.0.1');
});
