// node founder.js OUTPUT: the head is asked once for each signed quarter to send the founder a page. It is 18 January 2027.
const assert = require('node:assert/strict');
const {execFileSync} = require('node:child_process');
const {writeFileSync} = require('node:fs');
const {dirname} = require('node:path');
const {open, flaws, run, needs, settled} = require('./lib.js');

const TODAY = 20270118,
	folder = dirname(process.argv[2]);
/** @typedef {import('playwright-core').Page} Page */

/** @param {Page} p @param {string} name */
const picture = (p, name) => process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
/** @param {Page} p */
const task = p => p.locator('.for-you li', {hasText: 'учредителю'});

(async () => {
	const school = await open(process.argv[2]);
	const {visit, go, ask} = school;
	let head, atHome, deputy, quarters, pages;
	async function setUp() {
		[head, deputy] = await Promise.all([visit('head'), visit('deputy')]);
		atHome = await visit('head');
		const {facts} = (await ask(head, 'GetSchool', {})).body;
		quarters = facts.map(f => f.event.periodDefined).filter(p => p?.periodKind === 'PERIOD_KIND_QUARTER');
		pages = (await ask(head, 'GetControl', {})).body.pages.map(p => p.page.page);
	}
	async function record(event, personal) {
		const answer = await school.record(deputy, 'ROLE_DEPUTY', {day: TODAY, ...event}, personal);
		assert.equal(answer.status, 200, JSON.stringify(answer));
	}
	async function sign({period}, some) {
		const seenIndex = (await ask(deputy, 'GetAccess', {})).body.index;
		for (const page of some) await record({pageSignedOff: {page, period, seenIndex}});
	}
	/** What the screen asks of this person, or ''. @param {Page} p */
	async function asked(p) {
		// The task's module is loaded on demand, and settled() does not wait for modules.
		await Promise.all([p !== deputy && p.waitForResponse(/ListWitnesses/), go(p, 'control')]);
		await settled(p);
		assert.equal(await p.locator('.for-you >> text=Не все дела').count(), 0);
		return (await task(p).allTextContents()).join().replace(/\s+/g, ' ');
	}
	/** @param {Page} p @param {import('playwright-core').Locator} opener */
	async function openPaper(p, opener) {
		const [paper] = await Promise.all([p.context().waitForEvent('page'), opener.click()]);
		await paper.waitForSelector('.founder');
		return paper;
	}
	const tests = [
		[
			'the head alone is asked, and only when every page of the quarter is signed',
			async () => {
				await sign(quarters[0], pages.slice(1));
				assert.equal(await asked(head), '');
				await sign(quarters[0], pages.slice(0, 1));
				assert.match(await asked(head), /^I четверть: журналы подписаны/);
				assert.match(await asked(atHome), /^I четверть/);
				assert.equal(await asked(deputy), '');
				assert.deepEqual(await flaws(head), []);
				await picture(head, 'founder-task');
			}
		],
		[
			'a cluster that signs no checkpoints asks for no page',
			async () => {
				needs('the head alone');
				await atHome.route(/GetProof/, route => route.fulfill({status: 400, json: {code: 9}}));
				assert.equal(await asked(atHome), '');
				await atHome.unroute(/GetProof/);
			},
			false,
			/status of 400.*GetProof/
		],
		[
			'the page has the checkpoint as a code and as text, and names nobody',
			async () => {
				needs('the head alone');
				const paper = await openPaper(head, task(head).locator('button')),
					text = await paper.innerText('article'),
					{persons} = (await ask(head, 'ListPersons', {})).body;
				await task(head).waitFor({state: 'detached'});
				await picture(paper, 'founder-page');
				assert.match(await paper.innerText('.bar'), /В реестре документов/);
				assert.match(text, /\nI четверть.*на 18\.01\.2027.*--sheet ФАЙЛ --received ДД\.ММ\.ГГГГ/s);
				assert.ok(persons.length > 0);
				for (const {familyName} of persons) assert.ok(!text.includes(familyName), familyName);
				const input = await paper.pdf({preferCSSPageSize: true});
				execFileSync('pdftoppm', ['-r', '150', '-gray', '-singlefile', '-png', '-', `${folder}/scan`], {input});
				const code = execFileSync('zbarimg', ['-q', '--raw', '--nodbus', '-1', `${folder}/scan.png`], {encoding: 'utf8'});
				assert.equal(code, await paper.locator('.checkpoint').last().textContent());
				writeFileSync(`${folder}/scanned.txt`, code);
				writeFileSync(`${folder}/saved.html`, await paper.content());
				await paper.close();
			}
		],
		[
			'no device asks again, not even after a page is signed anew',
			async () => {
				needs('the page has');
				assert.equal(await asked(atHome), '');
				const reason = {subject: await school.person(deputy), basis: 'BASIS_LAW', text: 'Опечатка'};
				await record({unlockGranted: {page: pages[0], period: quarters[0].period, toDay: TODAY, reasonPart: 1}}, [reason]);
				await sign(quarters[0], pages.slice(0, 1));
				assert.equal(await asked(head), '');
			}
		],
		[
			'she prints it again later',
			async () => {
				await go(head, 'genuine');
				const paper = await openPaper(head, head.locator('a', {hasText: 'учредителя'}));
				assert.equal(await paper.locator('.qr svg').count(), 1);
				await picture(head, 'founder-again');
				await paper.close();
			}
		],
		[
			'one page answers for two quarters that were signed together',
			async () => {
				needs('no device');
				await sign(quarters[1], pages);
				await sign(quarters[2], pages);
				assert.match(await asked(head), /^III четверть[^,]*Отправьте учредителю лист с QR-кодом\. Имён и отметок в нём нет\.Открыть лист$/);
				await (await openPaper(head, task(head).locator('button'))).close();
				assert.equal(await asked(atHome), '');
			}
		]
	];
	const good = await run(tests, school.windows, setUp);
	await school.close();
	process.exit(good ? 0 : 1);
})();
