// Where the school sends what is new, and when: at once, or in a daily digest.
import {button, chooser, column, field, fill, h, heads, password, select} from '../lib/ui.js';
import {call, notices, send} from '../lib/api.js';
import {about, record} from '../lib/store.js';
import {isStaying, me} from '../lib/me.js';
import {alert, attempt, form} from '../lib/form.js';
import {children} from '../lib/family.js';
import {fullNumber, readable} from '../lib/phone.js';
import {PUSH, deviceBox, familyRole, ownSubscription, remember, staffRole} from '../diary/push.js';

/** @typedef {{topics: string[], digestTopics: string[]}} Wishes What is told at once, and what in the digest. */
/** @typedef {{address: string, code: string, device?: number, withDayTexts?: boolean, beforeCode?: boolean, restsUntilDay?: number}} Address */
/** @typedef {{name: string, hint?: string, quiet?: string}} Offer How a channel is shown, and its quiet hours: 21:00-07:30. */
/** @typedef {Wishes & Offer & {channel: string, now?: Address, say: HTMLElement}} Way `now`: where the subscription in force sends. */

const EMAIL = 'NOTICE_CHANNEL_EMAIL',
	SMS = 'NOTICE_CHANNEL_SMS',
	APP = 'NOTICE_CHANNEL_APP',
	ABSENCE = 'NOTICE_TOPIC_ABSENCE',
	TIMETABLE = 'NOTICE_TOPIC_TIMETABLE',
	SUBSTITUTION = 'NOTICE_TOPIC_SUBSTITUTION',
	MESSAGE = 'NOTICE_TOPIC_MESSAGE';
const FIELDS = {
	// In a field of the type email, Chrome turns почта.рф into xn--80a1acny.xn--p1ai.
	[EMAIL]: ['Адрес', {inputmode: 'email', autocomplete: 'email', autocapitalize: 'none'}],
	[SMS]: ['Номер телефона', {type: 'tel', autocomplete: 'tel'}],
	// A phone's keypad of digits has no minus and no letters, and some messengers need them.
	[APP]: ['Номер чата', {autocapitalize: 'none', spellcheck: 'false'}]
};
const TOPICS = {
	[ABSENCE]: 'Нет на уроке',
	[TIMETABLE]: 'Отмена и перенос уроков',
	[MESSAGE]: 'Сообщения и комментарии',
	NOTICE_TOPIC_MARK: 'Отметки',
	NOTICE_TOPIC_HOMEWORK: 'Задания',
	[SUBSTITUTION]: 'Мои замены'
};
const HOURS = [16, 18, 20],
	USUAL_HOUR = 18;

// The journal knows digests and changes of the timetable from level 11 on.
const hasDigests = () => me.level >= 11;
/** @param {string} topic */
function isOffered(topic) {
	if (topic === SUBSTITUTION) return !!staffRole();
	return topic === MESSAGE || (!!familyRole() && (topic !== TIMETABLE || hasDigests()));
}
const allTopics = () => Object.keys(TOPICS).filter(isOffered);
/** @param {string} topic */
const titleOf = topic => (topic === MESSAGE && !familyRole() ? 'Сообщения' : TOPICS[topic]);

/** A cancelled lesson cannot wait for the evening, and a teacher's work cannot either. @param {string} channel @returns {Wishes} */
function usualWishes(channel) {
	if (channel === SMS) return {topics: [ABSENCE, TIMETABLE, SUBSTITUTION].filter(isOffered), digestTopics: []};
	if (!hasDigests()) return {topics: allTopics(), digestTopics: []};
	const more = channel === PUSH || channel === APP ? [ABSENCE, MESSAGE] : staffRole() ? [MESSAGE] : [],
		topics = allTopics().filter(topic => [TIMETABLE, SUBSTITUTION, ...more].includes(topic));
	return {topics, digestTopics: allTopics().filter(topic => !topics.includes(topic))};
}


export const PAPER = [
	['', 'не нужен'],
	['weekly', 'каждую неделю'],
	['once', 'один раз']
];

// For families without a browser at home. The school prints the week, and the child brings it.
async function onPaper() {
	const asked = (await call('ListPrintouts', {}, me.role)).printouts || [];
	const fields = (await children()).map(({id, name}) => {
		const now = asked.find(p => p.pupil === id),
			was = !now ? '' : now.weekly ? 'weekly' : 'once';
		return {pupil: id, name, was, how: select(PAPER, {'aria-label': `Дневник на бумаге, ${name}`}, was)};
	});
	const build = () => {
		const events = fields
			.filter(f => f.how.value !== f.was)
			.map(({pupil, how}) =>
				how.value ? {printoutRequested: {pupil, weekly: how.value === 'weekly'}} : {printoutEnded: {pupil}}
			);
		if (!events.length) throw Error('Здесь ничего не изменилось.');
		return ['Дневник на бумаге', ...events];
	};
	const then = () => {
			for (const f of fields) f.was = f.how.value;
			fill(note, 'Записано. Дневник недели печатают в пятницу.');
		},
		note = h('output');
	return [h('h2', 'Дневник на бумаге'), form({kids: fields.map(f => field(f.name, f.how)), build, then}), note];
}

/** @param {Way} way @param {Address} to @param {number} hour */
function subscriptionSet({channel, topics, digestTopics}, {address, code, device, withDayTexts}, hour) {
	if (!topics.length && !digestTopics.length)
		throw Error(`Выберите, о чём сообщать. Чтобы не получать ничего, нажмите «${device ? 'Выключить' : 'Отписаться'}».`);
	const digest = digestTopics.length > 0 && {digestTopics, digestHour: hour};
	if (device) remember({address, topics, digestTopics, digestHour: digest ? hour : 0, withDayTexts});
	return {subscriptionSet: {channel, device, withDayTexts, topics, ...digest, addressPart: about(me.person, address, 'BASIS_CONSENT'), code}};
}

/** The district's sentence, in which each https:// address is a link. @param {string} hint */
function hintLine(hint) {
	const parts = hint.split(/(https:\/\/\S*[^\s.,;:!?)»])/);
	return h('p.how', parts.map((part, i) => (i % 2 ? h('a', {href: part, target: '_blank', rel: 'noreferrer'}, part) : part)));
}

/**
 * Asks for an address, and then for the code that has come there.
 * @param {Way} way @param {(to: Address) => Promise<void>} subscribe @param {(() => void) | undefined} back
 */
function addressForm({channel, name, hint, now, say}, subscribe, back) {
	const [label, props] = FIELDS[channel],
		address = h('input', {...props, required: true, value: now?.address || ''}),
		code = h('input', {inputmode: 'numeric', autocomplete: 'one-time-code', required: true}),
		ask = h('div'),
		secret = password('p');
	let sentTo = '';
	// The field of the code is required, and would keep her from sending a corrected address.
	address.addEventListener('input', () => {
		if (sentTo) fill(ask);
		sentTo = code.value = '';
		fill(say);
	});
	const save = async () => {
		const to = channel === SMS ? fullNumber(address.value) : address.value.trim();
		if (to === now?.address) return subscribe({address: to, code: now.code});
		if (sentTo === to) {
			code.value = code.value.replace(/\D/g, '');
			if (code.value.length !== 6) throw Error('В коде шесть цифр.');
			await send('notices', {channel, address: to, code: code.value});
			return subscribe({address: to, code: code.value});
		}
		// Whoever finds this browser must not get the codes for signing in.
		if (channel === EMAIL && isStaying() && !secret.isConnected) {
			fill(ask, field('Ваш пароль от журнала', secret));
			return secret.focus();
		}
		await send('notices', {channel, address: to, ...(secret.isConnected && {password: secret.value})});
		secret.value = '';
		sentTo = to;
		fill(ask, field(`Код, который пришёл ${channel === APP ? 'в чат' : 'на'} ${readable(to)}`, code));
		return code.focus();
	};
	return h(
		'form',
		{onsubmit: attempt(save)},
		h('h2', name),
		hint && hintLine(hint),
		field(label, address),
		ask,
		h('p.choice', h('button.go', now ? 'Сохранить' : 'Подписаться'), back && button('Отмена', back)),
		alert()
	);
}

/** The address of a channel: as it is confirmed, or its form. @param {Way} way @param {() => number} hour */
function addressBox(way, hour) {
	const box = h('div');
	/** @param {object} event @param {Address} [now] */
	const put = async (event, now) => {
		await record('Уведомления', event);
		way.now = now;
		draw();
		fill(way.say, now ? 'Подписка записана.' : 'Подписка отменена.');
	};
	const subscribe = (/** @type {Address} */ to) => put(subscriptionSet(way, to, hour()), to),
		stop = attempt(() => put({subscriptionEnded: {channel: way.channel}})),
		edit = () => fill(box, addressForm(way, subscribe, way.now && draw));
	function draw() {
		if (!way.now) return edit();
		const {address, code, beforeCode, restsUntilDay} = way.now,
			warning = restsUntilDay
				? 'Сюда не доходят сообщения, и школа пока их не шлёт. Измените адрес или, если он снова работает, нажмите «Адрес верный».'
				: beforeCode &&
					way.channel === EMAIL &&
					me.role === 'ROLE_GUARDIAN' &&
					'Школа выдала вам новый код. Проверьте адрес и нажмите «Адрес верный»: до этого код для входа на него не придёт.';
		return fill(
			box,
			h(
				'form',
				{onsubmit: attempt(() => subscribe({address, code}))},
				h(
					'div.pair',
					h('div', h('h2', way.name), h('small', readable(address), !restsUntilDay && ', подтверждён')),
					h('div.ways', button('Изменить', edit, 'button.quiet'), button('Отписаться', stop, 'button.quiet'))
				),
				warning && [h('p.warn', warning), way.hint && hintLine(way.hint)],
				h('p.choice', {hidden: !warning}, h('button.go', 'Адрес верный')),
				alert()
			)
		);
	}
	draw();
	return box;
}

/** For each topic: at once, in the digest, or not at all. @param {Way} way @param {(wishes: Wishes) => void} change */
function whenTable(way, change) {
	const times = [['topics', 'Сразу'], ...(hasDigests() ? [['digestTopics', 'В сводке']] : []), ['', 'Нет']],
		chosen = (/** @type {string} */ time) => allTopics().filter(topic => table.querySelector(`[name$=${topic}]:checked`).value === time),
		onchange = () => change({topics: chosen('topics'), digestTopics: chosen('digestTopics')});
	const row = (/** @type {string} */ topic) => {
		const now = way.topics.includes(topic) ? 'topics' : way.digestTopics.includes(topic) ? 'digestTopics' : '';
		return h('tr', h('th', {scope: 'row'}, titleOf(topic)), times, ([value, text]) =>
			h('td', h('label', h('input', {type: 'radio', name: `${way.channel} ${topic}`, value, 'aria-label': `${titleOf(topic)}: ${text}`, checked: value === now})))
		);
	};
	const table = h(
		'table.when',
		{onchange},
		heads(
			'О чём сообщать',
			times.map(([, text]) => text)
		),
		h('tbody', allTopics(), row)
	);
	return table;
}

/** An SMS costs the school money, so it is offered for what is urgent. @param {Way} way @param {(wishes: Wishes) => void} change */
function smsTicks(way, change) {
	const urgent = [ABSENCE, TIMETABLE],
		// Another choice was made in an earlier release or another program, and stays as it is.
		isUsual = hasDigests() && !staffRole() && (!way.topics.length || String([...way.topics].sort()) === String(urgent)),
		groups = isUsual ? [{text: 'Пропуски и отмена уроков', topics: urgent}] : allTopics().map(t => ({text: titleOf(t), topics: [t]})),
		ticks = groups.map(({topics}) => h('input', {type: 'checkbox', checked: way.topics.includes(topics[0])})),
		digest = h('input', {type: 'checkbox', checked: way.digestTopics.length > 0}),
		onchange = () =>
			change({topics: groups.flatMap(({topics}, i) => (ticks[i].checked ? topics : [])), digestTopics: digest.checked ? allTopics() : []});
	return h(
		'div',
		{onchange},
		groups.map(({text}, i) => h('label.pick', ticks[i], text)),
		hasDigests() && h('label.pick', digest, 'Сводка за день')
	);
}

/** Records a change at once. One that is refused is undone. @param {HTMLElement} say @param {() => object[]} build @param {() => void} undo */
async function recordChange(say, build, undo) {
	fill(say);
	try {
		const events = build();
		if (!events.length) return;
		await record('Уведомления', ...events);
		fill(say, 'Записано.');
	} catch (failure) {
		undo();
		fill(say, h('span.bad', failure.message));
	}
}

/** @param {string} hours As the school has set them: 21:00-07:30. @param {string} what */
function quietHours(hours, what) {
	const [from, to] = hours.split('-').map(time => time.replace(/^0/, ''));
	return h('p', h('small', `С ${from} до ${to} ${what} не приходят: их пришлют позже.`, isOffered(TIMETABLE) && ' Если изменится начало ближайшего утра, сообщат сразу.'));
}

/** @param {Way} way @param {() => number} hour */
function channelSection(way, hour) {
	const box = h('div'),
		draw = () => fill(box, (way.channel !== PUSH || way.now) && (way.channel === SMS ? smsTicks : whenTable)(way, change));
	/** @param {Wishes} wishes */
	function change(wishes) {
		const before = {topics: way.topics, digestTopics: way.digestTopics};
		// A teacher who is signed in only as a parent keeps the topics of her work.
		for (const when of ['topics', 'digestTopics']) way[when] = [...wishes[when], ...before[when].filter(topic => !isOffered(topic))];
		return recordChange(
			way.say,
			() => (way.now ? [subscriptionSet(way, way.now, hour())] : []),
			() => Object.assign(way, before) && draw()
		);
	}
	/** @param {Address} [to] */
	async function putDevice(to) {
		await record('Уведомления', to ? subscriptionSet(way, to, hour()) : {subscriptionEnded: {channel: PUSH, device: way.now?.device}});
		way.now = to;
		draw();
	}
	draw();
	const quiet = way.quiet && quietHours(way.quiet, way.channel === SMS ? 'SMS' : 'уведомления');
	return h('section', way.channel === PUSH ? deviceBox(way, putDevice) : addressBox(way, hour), box, quiet, way.say);
}

/** All digests of a person have one hour. @param {Way[]} ways @param {{hour: number}} digest */
function hourSection(ways, digest) {
	const say = h('output'),
		hours = [...new Set([...HOURS, digest.hour])].sort((a, b) => a - b).map(hour => [String(hour), `в ${hour}:00`]),
		choice = chooser('Время сводки', hours, String(digest.hour), change);
	function change() {
		const before = digest.hour;
		digest.hour = Number(choice.value);
		return recordChange(
			say,
			() => ways.flatMap(way => (way.now && way.digestTopics.length ? [subscriptionSet(way, way.now, digest.hour)] : [])),
			() => (choice.value = String((digest.hour = before)))
		);
	}
	return h('section', h('div.pair', h('div', h('h2', 'Сводка за день'), familyRole() && h('small', 'Одна на всех детей')), choice), say);
}

/** @param {HTMLElement} root */
export default async function screen(root) {
	const {channels, subscriptions: ofAddresses, push, smsQuiet, app} = await notices(),
		subscriptions = [...ofAddresses, push && (await ownSubscription(push).catch(() => {}))].filter(Boolean),
		digest = {hour: subscriptions.find(s => s.digestHour)?.digestHour || USUAL_HOUR};
	// Without a name, the channel of apps is for the district's own app, which subscribes by itself.
	const offers = {[PUSH]: push && {}, [EMAIL]: {name: 'Почта'}, [APP]: app, [SMS]: {name: 'SMS', quiet: smsQuiet}};
	/** @type {Way[]} */
	const ways = Object.keys(offers)
		.filter(channel => offers[channel] && (channel === PUSH || channels.includes(channel)))
		.map(channel => {
			const now = subscriptions.find(s => s.channel === channel),
				{topics, digestTopics} = now || usualWishes(channel);
			return {...offers[channel], channel, now, topics, digestTopics, say: h('output')};
		});
	const [first, ...others] = ways.map(way => channelSection(way, () => digest.hour)),
		names = (await children()).filter(child => child.id !== me.person).map(child => child.given);
	column(
		root,
		['Уведомления', names.length > 0 && [' ', h('span.dim', names.join(', ').replace(/, ([^,]*)$/, ' и $1'))]],
		h(
			'div.notices',
			first || h('section', h('p', `Писем и SMS школа пока не рассылает. Всё новое есть в ${familyRole() ? 'дневнике' : 'журнале'}.`)),
			first && hasDigests() && hourSection(ways, digest),
			others,
			first && !channels.includes(SMS) && h('section', h('p', h('b', 'SMS'), ' школа не подключила.')),
			first && h('section', h('small', 'Изменения записываются сразу. Фамилий в уведомлениях нет. Адрес видите только вы.'))
		),
		me.role === 'ROLE_GUARDIAN' && (await onPaper())
	);
}
