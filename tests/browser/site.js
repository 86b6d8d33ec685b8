// site.js FOLDER: the manual that `make docs` has built, from its folder and from a server on loopback.
const assert = require('node:assert/strict');
const {once} = require('node:events');
const {existsSync, readFileSync} = require('node:fs');
const {createServer} = require('node:http');
const {extname} = require('node:path');
const {run} = require('./runner.js');
const {launch} = require('./windows.js');

const [, , folder] = process.argv;
const TYPES = {'.html': 'text/html', '.css': 'text/css', '.js': 'text/javascript', '.svg': 'image/svg+xml'};
const server = createServer(({url}, answer) => {
	const file = folder + new URL(url, 'http://127.0.0.1').pathname;
	answer.writeHead(existsSync(file) ? 200 : 404, {'content-type': TYPES[extname(file)] ?? 'application/octet-stream'});
	answer.end(existsSync(file) ? readFileSync(file) : '');
});
let windows, p, foreign;

async function search(words) {
	await p.goto(`http://127.0.0.1:${server.address().port}/index.html`);
	await p.locator('input[name=query]').click();
	await p.getByText('Type to start searching').waitFor();
	await p.keyboard.insertText(words);
	await p.keyboard.press('End'); // The theme searches when a key is released.
}

const tests = [
	[
		'from a folder, the navigation leads to a page with its drawing',
		async () => {
			await p.goto(`file://${folder}/index.html`);
			await p.locator('.md-tabs').getByRole('link', {name: 'Administrators'}).click();
			await p.locator('.md-sidebar--primary a[href$="operating/install.html"]').click();
			await p.waitForURL('**/operating/install.html');
			assert.ok(await p.locator('article img[src$="district.svg"]').evaluate(picture => picture.naturalWidth));
			assert.deepEqual(foreign, []);
			// A page from a folder may not fetch the index of the search.
			await p.goto('about:blank');
			const others = windows.errors.splice(0).filter(error => !/search_index\.json|Failed to fetch/.test(error));
			assert.deepEqual(others, []);
		}
	],
	[
		'on loopback, the search finds English and Russian words',
		async () => {
			await search('stolen');
			await p.locator('.md-search-result a[href*="operating/security.html"]').first().waitFor();
			await search('ребенка'); // The manual writes it with ё.
			await p.locator('.md-search-result a[href*="docs/ru/"]').first().click();
			await p.locator('article[lang=ru]').waitFor();
			assert.deepEqual(foreign, []);
		}
	]
];

(async () => {
	await once(server.listen(0, '127.0.0.1'), 'listening');
	windows = await launch();
	const isGood = await run(tests, windows, async () => {
		[p, foreign] = [await windows.open(), []];
		await p.route(
			url => url.protocol.startsWith('http') && url.hostname !== '127.0.0.1',
			route => {
				foreign.push(route.request().url());
				return route.abort();
			}
		);
	});
	await windows.close();
	server.close();
	process.exitCode = isGood ? 0 : 1;
})();
