// An OpenID Connect provider on loopback, whose development login page accepts any user. Usage: node oidc-provider.cjs PORT [CONSOLE_URL]
const issuer = `http://127.0.0.1:${process.argv[2]}`;

// For the console it sends no "iss" (RFC 9207), like many providers, and so needs a redirect URI of its own.
const consoleUrl = process.argv[3];
const segment = `provider-${require('node:crypto').createHash('sha256').update(issuer).digest('hex').slice(0, 24)}`;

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
      redirect_uris: [(consoleUrl ?? 'https://localhost/ui/') + segment],
    }],
    features: { deviceFlow: { enabled: true } },
  });
  // Shorten the default polling interval of five seconds.
  provider.use(async (context, next) => {
    await next();
    if (context.body?.device_code) context.body.interval = 1;
  });
  provider.use(async (context, next) => {
    await next();
    if (!consoleUrl) return;
    if (context.body?.issuer) delete context.body.authorization_response_iss_parameter_supported;
    const location = context.response.get('Location');
    if (location?.startsWith(consoleUrl)) context.set('Location', location.replace(/&iss=[^&]*/, ''));
  });
  provider.listen(Number(process.argv[2]), '127.0.0.1');
});
