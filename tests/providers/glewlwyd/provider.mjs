// Debian's Glewlwyd on loopback: an OpenID provider that shares no code with oidc-provider, and knows nothing of nodes.
//   node provider.mjs ROOT FOLDER REDIRECT     prints its issuer URL on one line and serves until it is ended
// ROOT has the unpacked packages (tests/lib/tools.sh), and FOLDER gets its data. It has the user "maria" with the password "a password",
// and the public client "custodian" with the one redirect address REDIRECT.
import { execFileSync, spawn } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';

const [root, folder, redirect] = process.argv.slice(2);

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address();
  await once(server.close(), 'close');
  return port;
}

function writeConfiguration(port) {
  const modules = `${root}/usr/lib/glewlwyd`;
  const types = { html: 'text/html', css: 'text/css', js: 'text/javascript', json: 'application/json' };
  const mimeTypes = Object.entries(types).map(([end, type]) => `{ extension = ".${end}"; mime_type = "${type}"; }`);
  writeFileSync(
    `${folder}/glewlwyd.conf`,
    `port = ${port}; bind_address = "127.0.0.1"; external_url = "http://127.0.0.1:${port}"; api_prefix = "api"; login_url = "login.html";
    cookie_secure = 0; log_mode = "console"; log_level = "INFO"; admin_scope = "g_admin"; profile_scope = "g_profile";
    static_files_path = "${root}/pages/"; static_files_mime_types = (${mimeTypes.join(', ')});
    user_module_path = "${modules}/user"; client_module_path = "${modules}/client"; plugin_module_path = "${modules}/plugin";
    user_auth_scheme_module_path = "${modules}/scheme"; user_middleware_module_path = "${folder}";
    database = { type = "sqlite3"; path = "${folder}/glewlwyd.db"; };\n`,
  );
}

async function start(port) {
  writeConfiguration(port);
  execFileSync('sqlite3', [`${folder}/glewlwyd.db`], {
    input: readFileSync(`${root}/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3`),
  });
  const server = spawn('stdbuf', ['-oL', `${root}/usr/bin/glewlwyd`, `--config-file=${folder}/glewlwyd.conf`], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  server.on('exit', () => process.exit(1));
  process.on('exit', () => server.kill());
  process.on('SIGTERM', () => process.exit(0));
  await new Promise((started) => {
    createInterface(server.stdout).on('line', (line) => {
      console.error(line);
      if (line.includes('Glewlwyd started')) {
        started();
      }
    });
  });
}

// Sets it up through the calls of its pages for administrators, with the login that a new database has.
async function register(api, issuer) {
  let cookie = '';
  const post = async (path, body) => {
    const answer = await fetch(`${api}/${path}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', cookie },
      body: JSON.stringify(body),
    });
    if (!answer.ok) {
      throw new Error(`${path}: ${answer.status} ${await answer.text()}`);
    }
    cookie ||= answer.headers.get('set-cookie').split(';')[0];
  };
  const pem = {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  };
  const { privateKey, publicKey } = generateKeyPairSync('rsa', pem);
  await post('auth/', { username: 'admin', password: 'password' });
  await post('mod/plugin/', {
    module: 'oidc',
    name: 'oidc',
    display_name: 'OpenID Connect',
    parameters: {
      iss: issuer,
      'jwt-type': 'rsa',
      'jwt-key-size': '256',
      key: privateKey,
      cert: publicKey,
      'jwks-show': true,
      'auth-type-code-enabled': true,
      'pkce-allowed': true,
      'pkce-required': true,
      'subject-type': 'public',
      'allowed-scope': ['openid'],
    },
  });
  await post('user/', { username: 'maria', password: 'a password', scope: ['openid'], enabled: true });
  await post('client/', {
    client_id: 'custodian',
    name: 'Custodian',
    confidential: false,
    redirect_uri: [redirect],
    authorization_type: ['code'],
    scope: [],
    enabled: true,
  });
}

const port = await freePort();
const api = `http://127.0.0.1:${port}/api`;
await start(port);
await register(api, `${api}/oidc`);
console.log(`${api}/oidc`);
