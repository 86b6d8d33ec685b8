// node cut_off.js OUTPUT OFFSET: the line that says how old the data is. Prints «die» and «return» for two of the three nodes.
const assert = require('node:assert/strict');
const {open, flaws, run, needs, PHONE} = require('./lib.js');

const [, , output, offset] = process.argv;
const CUT_OFF = 'Нет связи с журналом';
const picture = (p, name) => process.env.PICTURES && p.screenshot({path: `${process.env.PICTURES}/${name}.png`});
const lineOf = async p => (await p.textContent('.old span')).replace(/\s/g, ' ');
const says = (p, text) => p.waitForFunction(t => document.querySelector('.old')?.innerText.replace(/\s/g, ' ').includes(t), text);
// Whether the text ends with the school's time of a moment in the last ten minutes. The browser has another time zone.
const namesLately = text =>
	Array.from({length: 11}, (_, i) => new Date(Date.now() + (offset - i) * 60000).toISOString().slice(11, 16)).some(
		time => text.split(' ').at(-1).padStart(5, '0') === time
	);

(async () => {
	const school = await open(output);
	const {visit, go} = school;
	let teacher, flawsBefore;
	async function setUp() {
		teacher = await visit('teacher', {timezoneId: 'America/Lima'});
		await go(teacher, 'page/3');
	}
	const tests = [
		[
			'while the journal answers, there is no line',
			async () => {
				const phone = await visit('parent', PHONE);
				flawsBefore = await flaws(phone); // The little school's pupil has no name for the heading.
				await phone.context().close();
				await (await visit('head')).context().close();
				assert.equal(await teacher.isVisible('.old'), false);
			}
		],
		[
			'a page that is open says by itself that the journal is cut off, and since when',
			async () => {
				console.log('die');
				await says(teacher, CUT_OFF);
				const text = await lineOf(teacher);
				assert.match(text, /^Нет связи с журналом\. Данные на (вчера, )?\d?\d:\d\d$/);
				assert.ok(namesLately(text), text);
				await picture(teacher, 'cut-off-page');
			}
		],
		[
			'a parent signs in and reads under the line, on a phone',
			async () => {
				needs('a page that is open');
				const parent = await visit('parent', PHONE);
				assert.ok(namesLately(await lineOf(parent)));
				await picture(parent, 'cut-off-phone');
				assert.deepEqual(await flaws(parent), flawsBefore);
			}
		],
		[
			'a paper carries the line into print',
			async () => {
				needs('a page that is open');
				const head = await visit('head');
				await head.goto(`${school.address}paper/diary/9/0/ROLE_HEAD`);
				await head.emulateMedia({media: 'print'});
				const text = await head.evaluate(() => getComputedStyle(document.querySelector('article'), '::before').content);
				assert.ok(text.includes(CUT_OFF) && namesLately(JSON.parse(text)), text);
				if (process.env.PICTURES) await head.pdf({path: `${process.env.PICTURES}/cut-off.pdf`, preferCSSPageSize: true});
			}
		],
		[
			'when the nodes are back a screen that watches reads anew, and on others the line goes with the old data',
			async () => {
				needs('a page that is open');
				const parent = await visit('parent', PHONE),
					head = await visit('head');
				await go(parent, 'subjects');
				await go(head, 'people');
				const reading = teacher.waitForResponse(r => r.url().endsWith('/GetPage') && r.ok() && !r.headers()['data-as-of']);
				console.log('return');
				await reading;
				await teacher.waitForSelector('.old', {state: 'hidden'});
				await says(parent, 'Связь с журналом восстановлена');
				await picture(parent, 'cut-off-over');
				await go(parent, 'messages');
				assert.equal(await parent.isVisible('.old'), false);
				await says(head, 'Связь с журналом восстановлена');
				await Promise.all([head.waitForEvent('load'), head.click('.old button')]);
				await school.ready(head);
				assert.equal(await head.isVisible('.old'), false);
			}
		]
	];
	await run(tests, school.windows, setUp);
	await school.close();
})();
