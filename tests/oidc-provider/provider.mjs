// An OpenID Connect provider on loopback. Usage: node provider.mjs PORT CLIENT-SECRET REDIRECT-URI
// Its login form replaces the built-in one, which loads a font from the internet.
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

const [port, secret, redirectUri] = process.argv.slice(2);
const groups = { olga: ['staff', 'ha-operators'], guest: ['staff'] };
const scope = 'openid profile email';

const provider = new Provider(`http://localhost:${port}`, {
  clients: [{ client_id: 'ha-appliance', client_secret: secret, redirect_uris: [redirectUri] }],
  jwks: { keys: [generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey.export({ format: 'jwk' })] },
  cookies: { keys: [randomUUID()] },
  pkce: { required: () => true },
  features: { devInteractions: { enabled: false } },
  claims: { openid: ['sub'], profile: ['preferred_username', 'groups'], email: ['email'] },
  findAccount: (_, id) => ({ accountId: id, claims: () => ({ sub: id, preferred_username: id, groups: groups[id] }) }),
});

async function logIn(request, response) {
  const accountId = new URL(request.url, provider.issuer).searchParams.get('login');
  if (!accountId) {
    response.setHeader('Content-Type', 'text/html');
    response.end('<!DOCTYPE html><title>Provider</title><form><label>Login <input name="login"></label></form>');
    return;
  }

  if (!groups[accountId]) {
    await provider.interactionFinished(request, response, { error: 'access_denied', error_description: 'no account' });
    return;
  }

  const grant = new provider.Grant({ accountId, clientId: 'ha-appliance' });
  grant.addOIDCScope(scope);
  const consent = { grantId: await grant.save() };
  await provider.interactionFinished(request, response, { login: { accountId }, consent });
}

const protocol = provider.callback();
createServer((request, response) => (request.url.startsWith('/interaction/') ? logIn : protocol)(request, response))
  .listen(port, '127.0.0.1', () => console.log('listening'));
