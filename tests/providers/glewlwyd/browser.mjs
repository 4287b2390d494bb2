// Logs in at Glewlwyd in Chromium, as a person does. Prints the text of the last page.
//   node browser.mjs ADDRESS USER PASSWORD
import { execFileSync } from 'node:child_process';
import { chromium } from 'playwright-core';

const [address, user, password] = process.argv.slice(2);

const browser = await chromium.launch({
  executablePath: execFileSync('sh', ['-c', 'command -v chromium'], { encoding: 'utf8' }).trim(),
  args: [
    '--disable-gpu',
    '--disable-quic',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  ],
});
try {
  const page = await browser.newPage({ locale: 'en' });

  // The test that runs this script limits the time.
  page.setDefaultTimeout(0);
  await page.goto(address);
  await page.locator('#username').fill(user);
  await page.locator('#password').fill(password);
  await page.locator('#loginbut').click();
  await page.getByRole('button', { name: 'Continue' }).click();
  await page.waitForURL((url) => url.origin === new URL(address).origin);
  console.log(await page.locator('body').innerText());
} finally {
  await browser.close();
}
