// A certified OpenID provider on loopback. It issues tokens that a node accepts: JWTs whose only audience is the requested resource.
//   node provider.mjs     prints its issuer URL on one line and serves until it is killed
// A client asks with the client_credentials grant, resource=https://custody.acme.example/<node_id> and scope=custody. The clients are
// CLIENTS, a JSON object { client_id: client_secret } in the environment.
// People log in at the client "custody" with any name and password, on the provider's own pages. The client "custodian" is all that
// a bound login needs. With RESOURCE_INDICATORS=off, the provider knows nothing of nodes. SIGNING_KEY may hold its private JWK.
// With RESOURCE_INDICATORS=names, a token's audience is the server's bare name, and its scope may be vault.
// The user new-NAME has come from another provider: their claim former_sub is NAME.
// Behind a proxy, ISSUER is its name. APP is a further redirect address of the client "custodian".
import { generateKeyPairSync, randomBytes } from 'node:crypto';
import { createServer } from 'node:http';
import Provider, { errors } from 'oidc-provider';

const client = ([client_id, client_secret]) => ({
  client_id,
  client_secret,
  grant_types: ['client_credentials'],
  redirect_uris: [],
  response_types: [],
});

const custody = {
  client_id: 'custody',
  token_endpoint_auth_method: 'none',
  application_type: 'native',
  grant_types: ['authorization_code', 'refresh_token', 'urn:ietf:params:oauth:grant-type:device_code'],
  redirect_uris: ['http://127.0.0.1/'],
  response_types: ['code'],
};

const custodian = {
  client_id: 'custodian',
  token_endpoint_auth_method: 'none',
  application_type: 'native',
  redirect_uris: ['http://127.0.0.1/', ...(process.env.APP ? [process.env.APP] : [])],
};

// The provider answers a page by CORS if its origin is that of a redirect address.
const web = {
  client_id: 'web',
  token_endpoint_auth_method: 'none',
  redirect_uris: ['http://localhost:5173/'],
};

// docs/operators/appendix/access-tokens.md shows the lines between these marks.
// page: begin
const NODES = 'https://custody.acme.example/';

const resourceIndicators = {
  enabled: true,
  getResourceServerInfo(context, resource) {
    if (!resource.startsWith(NODES)) {
      throw new errors.InvalidTarget(`a resource is ${NODES}<node_id>`);
    }
    return {
      scope: 'custody other',
      audience: resource,
      accessTokenFormat: 'jwt',
      accessTokenTTL: 600,
      jwt: { sign: { alg: 'ES256' } },
    };
  },
};
// page: end

const namedAudiences = {
  enabled: true,
  getResourceServerInfo: (context, resource) => ({
    ...resourceIndicators.getResourceServerInfo(context, resource),
    scope: 'custody vault',
    audience: resource.slice(NODES.length),
  }),
};

const signingKey = () => ({
  ...generateKeyPairSync('ec', { namedCurve: 'P-256' }).privateKey.export({ format: 'jwk' }),
  use: 'sig',
  alg: 'ES256',
});

const formerClaim = (id) => (id.startsWith('new-') ? { former_sub: id.slice('new-'.length) } : {});

const server = createServer();
server.listen(0, '127.0.0.1', () => {
  const issuer = `http://127.0.0.1:${server.address().port}`;
  const provider = new Provider(process.env.ISSUER ?? issuer, {
    clients: [custody, custodian, web, ...Object.entries(JSON.parse(process.env.CLIENTS)).map(client)],
    clientDefaults: { id_token_signed_response_alg: 'ES256' },
    jwks: { keys: [process.env.SIGNING_KEY ? JSON.parse(process.env.SIGNING_KEY) : signingKey()] },
    cookies: { keys: [randomBytes(32).toString('hex')] },
    scopes: ['openid', 'offline_access', 'custody', 'other'],
    claims: { openid: ['sub', 'former_sub'], email: ['email'] },
    findAccount: (_context, id) => ({ accountId: id, claims: () => ({ sub: id, email: `${id}@acme.example`, ...formerClaim(id) }) }),
    features: {
      devInteractions: { enabled: true },
      deviceFlow: { enabled: true },
      revocation: { enabled: true },
      clientCredentials: { enabled: true },
      resourceIndicators: { off: { enabled: false }, names: namedAudiences }[process.env.RESOURCE_INDICATORS] ?? resourceIndicators,
    },
  });
  provider.proxy = process.env.ISSUER !== undefined;
  provider.on('server_error', (_context, error) => console.error(error));
  server.on('request', provider.callback());
  console.log(issuer);
});
