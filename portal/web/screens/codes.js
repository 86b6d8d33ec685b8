// One-time codes for a class, the whole school, the staff or one person. They come into being on the slips, which go home by family.
//
// #/codes    #/codes/PERSON    #/codes/PERSON,PERSON,…    #/codes/cards
import {shortList} from '../cards/holders.js';
import {makeBatch} from '../codes/batch.js';
import {arrange, isOfStaff, peopleOfClass} from '../codes/families.js';
import {peopleList, slipCount} from '../codes/list.js';
import {sheets} from '../codes/slips.js';
import {forgetUnprinted, unprinted} from '../codes/unprinted.js';
import {fresh, persons} from '../lib/api.js';
import {LEVEL_OF_SECOND_YEAR} from '../lib/levels.js';
import {me, ofDay, refresh, school} from '../lib/me.js';
import {bindsNames} from '../lib/proxy.js';
import {button, chooser, column, fill, fullName, h, join} from '../lib/ui.js';
import binding from '../people/binding.js';

/** @typedef {import('../codes/families.js').Recipient} Recipient */
/** @typedef {ReturnType<typeof makeBatch>} Batch */
/** @typedef {{all: Api.Person[], named?: Api.Person[]}} People named: those of the address */

const WHO_GIVES = 'Администрации школы, даже будущей, код выдаёт директор, а ему самому – администратор района.';
const NOT_DEPUTY = 'Завуч кодов не выдаёт: попросите секретаря или директора.';
const BINDING = 'Для единого входа код не нужен: новый код отменяет привязку.';
const WHERE_TO_BIND = 'Имя привязывают в карточке человека, по кнопке «Код входа».';
const HOW_TO_HAND_OUT =
	'Разрежьте листы на полоски, загните код внутрь и скрепите. Полоски уже лежат по классам и детям. Листки «Лично в руки» с детьми не передавайте.';
const [SCHOOL, STAFF] = ['school', ''];

// The frame is loaded with every first page, so it does not list this style sheet.
const styled = new Promise(done => {
	document.head.append(h('link', {rel: 'stylesheet', href: new URL('../styles/codes.css', import.meta.url), onload: done, onerror: done}));
});

const givesCodes = () => me.roles.includes('ROLE_HEAD') || me.roles.includes('ROLE_SECRETARY');
/** @param {Recipient[]} recipients */
const names = recipients => shortList(recipients.map(r => r.person));

/** @param {string[]} [ids] of the address @returns {Promise<People>} */
async function readPeople(ids) {
	const all = ids?.length === 1 ? [] : await persons({withFamily: true, ...ofDay()});
	if (!ids) return {all};
	// The school's list has only those who have a role on the day.
	const listed = all.filter(p => ids.includes(p.person)),
		others = ids.filter(id => !listed.some(p => p.person === id)),
		answers = await Promise.all(others.map(person => fresh('GetPerson', {person})));
	return {all, named: [...listed, ...answers.map(answer => answer.person)]};
}

/** @param {People} people @param {string} group a class, SCHOOL or STAFF */
const chosenOf = ({all, named}, group) => named || (group === SCHOOL ? all : group === STAFF ? all.filter(isOfStaff) : peopleOfClass(all, group));

/** A new school and the department have staff, but no classes. @param {() => void} onChange @returns {HTMLSelectElement} */
function groupChooser(onChange) {
	const classes = school.classes.map(c => [c.classId, `${c.name}, ученики и родители`]),
		wider = classes.length ? [[SCHOOL, 'Вся школа']] : [];
	return chooser('Кому', [...classes, ...wider, [STAFF, 'Сотрудники']], null, onChange);
}

/** The list may have been open for hours, and a colleague may have printed too. @param {Recipient[]} ticked @param {People} now */
function servedMeanwhile(ticked, now) {
	const accountOf = (/** @type {Api.Person} */ p) => [p.hasPassword, p.hasCode, p.codeExpiresMs].join(),
		accounts = new Map((now.named || now.all).map(p => [p.person, accountOf(p)]));
	return ticked.filter(({person}) => accounts.has(person.person) && accounts.get(person.person) !== accountOf(person));
}

/**
 * Asks whether the codes of an earlier visit were printed. Only the user knows, and a guess would cancel slips or skip families.
 * @param {Api.Person[]} some
 * @param {(lost: Api.Person[]) => void} then
 */
function unprintedQuestion(some, then) {
	function printed() {
		forgetUnprinted(some.map(p => p.person));
		then([]);
	}
	return h(
		'div.due',
		h('p', `В прошлый раз страницу закрыли, не подтвердив печать: ${shortList(some)}. Напечатаны ли их листки?`),
		h('p.choice', button('Нет, отметить их снова', () => then(some)), button('Да, напечатаны', printed))
	);
}

/** @param {ReturnType<typeof peopleList>} list @param {(onPaper: boolean) => void} make */
function listActions(list, make) {
	const ticked = list.ticked(),
		disabled = !ticked.length || !givesCodes(),
		ended = ticked.filter(({person}) => person.hasPassword || person.hasCode),
		skipped = list.unticked().filter(({person}) => person.hasPassword || person.hasCode),
		mayReplace = !bindsNames() && skipped.some(r => r.person.hasCode);
	return [
		h(bindsNames() ? 'button' : 'button.go', {onclick: () => make(true), disabled}, 'Напечатать коды'),
		h('button', {onclick: () => make(false), disabled}, 'Показать на экране'),
		mayReplace && button('Заменить выданные коды', () => list.tick((p, isTicked) => isTicked || !!p.hasCode), 'button.quiet'),
		ticked.length > 1 && button('Снять отметки', () => list.tick(() => false), 'button.quiet'),
		h(
			'output',
			`Листков: ${ticked.length}. `,
			skipped.length > 0 && `Уже есть код или пароль: ${skipped.length}. `,
			ended.length > 0 && h('span.warn', `Прежние коды и пароли перестанут действовать: ${names(ended)}`)
		)
	];
}

/** @param {Batch} batch */
function refusalsText({refused}) {
	const reasons = new Set([...refused.values()].map(failure => (failure.rule === 'RULE_ROLE_MAY_NOT' ? WHO_GIVES : failure.message)));
	return refused.size > 0 && `Без кода: ${names([...refused.keys()])}. ${join([...reasons], ' ')}`.replace('..', '.');
}

/**
 * Makes the codes, and then offers their slips. On paper nobody who looks at the screen sees a code. On the telephone it is read
 * aloud from there.
 * @param {Batch} batch
 * @param {{box: HTMLElement, slips: HTMLElement, onPaper: boolean, note: string, then: () => void}} how
 */
async function runBatch(batch, how) {
	const {box, slips, onPaper, note, then} = how,
		/** @type {HTMLProgressElement} */
		bar = h('progress', {max: batch.size, 'aria-label': 'Коды готовятся'}),
		count = h('span');
	fill(box, h('p.progress', bar, count, button('Остановить', batch.stop)), h('p.dim', 'Не закрывайте эту страницу: коды есть только на ней.'));
	const trouble = await batch.run(done => {
		bar.value = done;
		fill(count, `Готово ${done} из ${batch.size}`);
	});
	if (!box.isConnected) return;
	const made = batch.slips(),
		left = batch.left().length,
		wrong = join([refusalsText(batch), trouble], ' '),
		forget = () => forgetUnprinted(made.map(slip => slip.person.person));
	let isPrinted = false;
	function finish() {
		forget();
		then();
	}
	function printNow() {
		isPrinted = true;
		offer();
		print();
	}
	function toggle() {
		slips.hidden = !slips.hidden;
		offer();
	}
	function offer() {
		const said = left
				? `Готово ${made.length} из ${batch.size}. Готовые коды не пропадут, пока открыта эта страница.`
				: `Готово: ${slipCount(made.length)}. Листки есть, пока открыта эта страница.`,
			// The user cannot dismiss codes that she has neither printed nor seen.
			mayFinish = isPrinted || !slips.hidden || !made.length;
		fill(
			box,
			h('output', wrong && h('p.bad', wrong), note && h('p', note), made.length > 0 && h('p', h('b', said))),
			isPrinted && made.some(slip => slip.child) && h('p', HOW_TO_HAND_OUT),
			h(
				'p.choice',
				left > 0 && button('Продолжить', () => runBatch(batch, how), 'button.go'),
				mayFinish && button(isPrinted ? 'Всё напечаталось' : 'Вернуться к списку', finish, left ? 'button' : 'button.go'),
				made.length > 0 && [
					button(isPrinted ? 'Напечатать ещё раз' : left ? 'Напечатать готовые' : 'Напечатать', printNow),
					button(slips.hidden ? 'Показать на экране' : 'Скрыть', toggle)
				]
			)
		);
	}
	fill(slips, sheets(made));
	slips.hidden = onPaper;
	offer();
	// One code on the screen is read aloud, and nobody will confirm a printout of it.
	if (!onPaper && batch.size === 1) forget();
	if (onPaper && made.length && !left) printNow();
}

/** @param {string} person @param {People} people */
function bindingParts(person, {named}) {
	const one = named?.length === 1 && named[0];
	return [
		one && person !== me.person && binding(person, fullName(one), me.role === 'ROLE_DEPUTY' ? NOT_DEPUTY : WHO_GIVES),
		h('p', BINDING, ' ', !one && WHERE_TO_BIND)
	];
}

/** @param {HTMLElement} root @param {string} [person] one id, or several with commas @param {string[]} rest */
export default async function codes(root, person = '', ...rest) {
	if (person === 'cards') return (await import('../cards/screen.js')).default(root, ...rest);
	const ids = person ? person.split(',') : undefined,
		isOne = ids?.length === 1,
		/** @type {HTMLElement[]} */
		[body, slips] = [h('div.giving'), h('div.slips', {hidden: true})],
		cards = me.role === 'ROLE_HEAD' && me.level >= LEVEL_OF_SECOND_YEAR && h('a', {href: join(['#/codes/cards', isOne && person], '/')}, 'Защита входа'),
		/** @type {Set<string>} Their codes were never printed. */
		lost = new Set();
	// A colleague may have formed classes since the sign-in.
	let [people] = await Promise.all([readPeople(ids), styled, refresh()]),
		/** @type {Batch | undefined} */
		batch;
	const who = groupChooser(draw);
	/** @param {Api.Person} p */
	const isTicked = p => isOne || (!bindsNames() && !p.hasPassword && (!p.hasCode || lost.has(p.person)));
	/** @param {Api.Person[]} some */
	function answered(some) {
		for (const p of some) lost.add(p.person);
		draw();
	}
	function draw() {
		const act = h('div.act'),
			tell = () => fill(act, listActions(list, onPaper => make(list.ticked(), onPaper))),
			list = peopleList(arrange(chosenOf(people, who.value), people.all), {isTicked, onChange: tell}),
			noted = new Set(unprinted()),
			doubtful = people.all.filter(p => p.hasCode && noted.has(p.person) && !lost.has(p.person));
		tell();
		fill(
			body,
			doubtful.length > 0 && unprintedQuestion(doubtful, answered),
			(!ids || cards) && h('div.tools', !ids && who, cards),
			!givesCodes() && h('p.warn', NOT_DEPUTY),
			act,
			list.sections
		);
	}
	/** Reads the people anew, and says if that fails. @param {() => unknown} then */
	function renew(then) {
		fill(body, h('p.dim', 'Открывается…'));
		return readPeople(ids).then(
			now => {
				people = now;
				return body.isConnected && then();
			},
			(/** @type {Error} */ error) => fill(body, h('p.bad', {role: 'alert'}, error.message), h('p.choice', button('Повторить', () => renew(then))))
		);
	}
	function finish() {
		for (const slip of batch?.slips() || []) lost.delete(slip.person.person);
		batch = undefined;
		fill(slips);
		renew(draw);
	}
	/** @param {Recipient[]} ticked @param {boolean} onPaper */
	const make = (ticked, onPaper) =>
		renew(() => {
			const changed = servedMeanwhile(ticked, people),
				note = changed.length ? `Пропущены, потому что за это время получили код или пароль: ${names(changed)}` : '';
			batch = makeBatch(ticked.filter(r => !changed.includes(r)));
			return runBatch(batch, {box: body, slips, onPaper, note, then: finish});
		});
	const keep = (/** @type {Event} */ e) => batch && e.preventDefault();
	draw();
	column(root, 'Коды входа', bindsNames() && bindingParts(person, people), body, slips);
	addEventListener('beforeunload', keep);
	return () => {
		batch?.stop();
		removeEventListener('beforeunload', keep);
	};
}
