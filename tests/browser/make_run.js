// node make_run.js OUTPUT WHEN: no first screen of make run has a false alarm or an empty main part. OUTPUT is what it has
// printed, and WHEN is a key of SHOWN.
const assert = require('node:assert/strict');
const {open, run, settled} = require('./lib.js');

// All that is drawn to warn.
const ALARMS = '.due, .warn, .bad, .behind, .open, .refused, .traces p, .access-notes, .unusual-access, .late, [role=alert]';

const CHILDREN = /Бекхан, \dА\s*Танзила, \dА/;
const PEOPLE = [/1А \d+ учени/, /Родитель Телефон 1 /];
const SUMMER_WEEK = [/Все мои журналы\s*\d+А /, /Журналы и планы 2026\/27 года/];
const SUMMER_DESK = [/Все учителя на месте/, /За две недели пробелов нет/];
const SUMMER_HOME = [/Каникулы\. В школу 1 сентября/, /(Бекхан|Танзила) к 8:30/];
const WEEK = [/пт 23, сегодня/, /✓ записан/];
const DESK = [/Нет \d+ учени\S+ из \d+/, /6А из \d+ Уроки с 14:30/, /За две недели пробелов нет/];
const HOME = [/Новое за неделю/, /Сегодня, пятница/];
// What the main part says, by login.
const SHOWN = {
	summer: {
		teacher: SUMMER_WEEK,
		'class-teacher': SUMMER_WEEK,
		guardian: [CHILDREN, /Книга недели/, ...SUMMER_HOME],
		pupil: SUMMER_HOME,
		deputy: SUMMER_DESK,
		head: SUMMER_DESK,
		secretary: PEOPLE
	},
	// Only this screen could take the early hour for a fault.
	dawn: {head: [/Перекличек сегодня ещё нет\. Вот последний учебный день, 1 сентября/, /За две недели пробелов нет/]},
	lessons: {teacher: WEEK, 'class-teacher': WEEK, guardian: [CHILDREN, ...HOME], pupil: HOME, deputy: DESK, head: DESK, secretary: PEOPLE}
};
const plain = (/** @type {string} */ text) => text.replace(/[\u2060\u00ad]/g, '').replace(/\s+/g, ' ').trim();

/** In the page: what is wrong with the top bar. */
function barFlaws() {
	const bar = document.querySelector('.bar'),
		state = bar.querySelector('.state'),
		isShown = el => getComputedStyle(el).display !== 'none',
		isLost = a => ![...bar.querySelectorAll('a')].some(x => x.href === a.href && isShown(x));
	return [
		bar.querySelector('.me').getBoundingClientRect().right > innerWidth - 8 && 'it is too wide',
		state?.offsetHeight > 30 && 'the status wraps',
		[...bar.querySelectorAll('nav a')].some(isLost) && 'a section is neither in the bar nor in the menu'
	].filter(Boolean);
}
/** @param {import('playwright-core').Page} p */
async function checkBar(p) {
	const wrong = [];
	// Most of these are the narrowest windows of a layout.
	for (const width of [641, 821, 901, 1000, 1101, 1201, 1280]) {
		await p.setViewportSize({width, height: 768});
		await p.waitForSelector(width > 900 ? '.bar .status' : '.status.band', {state: 'attached'});
		wrong.push(...(await p.evaluate(barFlaws)).map(flaw => `${width} px: ${flaw}`));
	}
	assert.deepEqual(wrong, []);
}

(async () => {
	const [output, when] = process.argv.slice(2),
		school = await open(output);
	/** @param {string} login @param {RegExp[]} wanted */
	async function look(login, wanted) {
		const p = await school.visit(login);
		await p.waitForLoadState();
		await settled(p);
		await p.locator('text=Считается…').first().waitFor({state: 'detached'});
		await settled(p);
		const alarms = (await p.locator(ALARMS).filter({visible: true}).allInnerTexts()).map(plain),
			main = plain(await p.innerText('main'));
		assert.deepEqual(alarms, []);
		for (const text of wanted) assert.match(main, text);
		if (login === 'class-teacher') await school.go(p, 'class');
		await checkBar(p);
	}
	const tests = Object.entries(SHOWN[when]).map(([login, wanted]) => [`${when}: the first screen of the ${login}`, () => look(login, wanted)]);
	const good = await run(tests, school.windows);
	await school.close();
	process.exit(good ? 0 : 1);
})();
