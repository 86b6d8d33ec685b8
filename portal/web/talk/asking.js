// «Спросить» in the form of an announcement: the kind of the question, its choices and its last day.
import {hasPassed} from '../lib/booking.js';
import {addDays, clock, dayText, today} from '../lib/dates.js';
import {dayField, fill, h, join} from '../lib/ui.js';
import {knowsChildren} from './threads.js';

/**
 * What is typed, as a draft keeps it.
 * @typedef {object} Typed
 * @property {string} kind a key of KINDS
 * @property {{text: string, places: string}[]} own
 * @property {{from: string, to: string, minutes: string, places: string}} times
 * @property {number} day of the times
 * @property {number} lastDay
 */
/** @typedef {{text: string, places: number}} Offered */

const KINDS = {'': 'Без вопроса', yes: 'Да или нет', own: 'Свои варианты', times: 'Запись на время'},
	YES_OR_NO = ['Да', 'Нет'].map(text => ({text, places: 0})),
	CHOICES_MAX = 40,
	PLACES_MAX = 255,
	PUPILS_MAX = 200,
	DAYS_MAX = 366,
	ONE_CLASS_ONLY = 'Места считаются в каждом классе отдельно. Для записи на время и вариантов с местами выберите один класс.';

/** @param {string} text */
function placesIn(text) {
	const places = Number(text);
	if (!Number.isInteger(places) || places < 1 || places > PLACES_MAX) throw Error(`Мест может быть от 1 до ${PLACES_MAX}.`);
	return places;
}
/** @param {string} text «16:00», «16.00» or «16» */
function minuteIn(text) {
	const [, hours, minutes = 0] = /^([01]?\d|2[0-3])(?:[:.,\s]?([0-5]\d))?$/.exec(text.trim()) || [];
	if (!hours) throw Error('Напишите время начала и конца так: 16:00.');
	return Number(hours) * 60 + Number(minutes);
}
/** @param {Typed['times']} times @returns {string[]} when each talk begins */
function startsOf({from, to, minutes}) {
	const first = minuteIn(from),
		step = Number(minutes),
		length = Math.floor((minuteIn(to) - first) / step);
	if (!Number.isInteger(step) || step < 1) throw Error('Напишите, сколько минут длится одна встреча.');
	if (length < 1) throw Error('Между началом и концом не помещается ни одна встреча.');
	if (length > CHOICES_MAX) throw Error(`Вариантов получается ${length}, а можно не больше ${CHOICES_MAX}.`);
	return Array.from({length}, (_, i) => clock(first + i * step));
}
/** @param {Typed} typed @returns {Offered[]} */
function timeChoices({day, lastDay, times}) {
	if (day < today()) throw Error('Напишите день встречи: сегодня или позже.');
	if (lastDay > day) throw Error('Срок ответа не может быть позже дня встречи.');
	const date = dayText(day).replace(/\s/, ' '),
		starts = startsOf(times),
		choices = starts.map(start => ({text: `${date}, ${start}`, places: placesIn(times.places)}));
	if (day === today() && hasPassed(choices[0])) throw Error(`Время ${starts[0]} сегодня уже прошло. Напишите более позднее начало или другой день.`);
	return choices;
}
/** @param {Typed} typed @param {boolean} hasPlaces @returns {Offered[]} */
function ownChoices({own}, hasPlaces) {
	const choices = own
		.filter(({text}) => text.trim())
		.map(({text, places}) => ({text: text.trim(), places: hasPlaces && places.trim() ? placesIn(places) : 0}));
	if (!choices.length) throw Error('Напишите варианты ответа.');
	const spellings = new Set(choices.map(({text}) => text.toLowerCase().replaceAll('ё', 'е').replace(/\s+/g, ' ')));
	if (spellings.size < choices.length) throw Error('Два варианта одинаковы. Измените или сотрите один.');
	return choices;
}

/** A field that writes into `values`. @template {string} K @param {Record<K, string>} values @param {K} key @param {object} props */
function bound(values, key, props) {
	/** @type {HTMLInputElement} */
	const input = h('input', {value: values[key], oninput: () => (values[key] = input.value), ...props});
	return input;
}
/** There is always one empty row, until the choices are too many. @param {Typed['own']} own @returns {HTMLElement} */
function ownRows(own) {
	/** @type {HTMLElement} */
	const el = h('div.own-choices', {oninput: grow});
	/** @param {Typed['own'][0]} choice @param {number} i */
	function row(choice, i) {
		const text = bound(choice, 'text', {'aria-label': `Вариант ${i + 1}`, placeholder: 'Ещё вариант', maxlength: 100}),
			places = bound(choice, 'places', {'aria-label': `Мест в варианте ${i + 1}`, placeholder: 'без счёта', inputmode: 'numeric'});
		return h('p.ask-row', text, h('label', 'мест', places));
	}
	function grow() {
		while (own.length < 2 || (own.at(-1)?.text && own.length < CHOICES_MAX)) own.push({text: '', places: ''});
		for (let i = el.children.length; i < own.length; i++) el.append(row(own[i], i));
	}
	grow();
	return el;
}
/** @param {Typed['times']} times @param {HTMLElement} day */
function timesRow(times, day) {
	const time = (/** @type {'from' | 'to'} */ key) => bound(times, key, {placeholder: 'чч:мм', inputmode: 'decimal'}),
		count = (/** @type {'minutes' | 'places'} */ key) => bound(times, key, {inputmode: 'numeric'});
	return h(
		'p.ask-row',
		h('label', 'День', day),
		h('label', 'с', time('from')),
		h('label', 'до', time('to')),
		h('label', 'по', count('minutes'), 'мин,'),
		h('label', 'мест', count('places'))
	);
}
/** @param {Typed['times']} times @param {number} pupils */
function timesPreview(times, pupils) {
	try {
		const starts = startsOf(times),
			places = starts.length * placesIn(times.places),
			lack = places < pupils && `Мест меньше, чем учеников: ${places} на ${pupils}.`;
		return [h('small', join([`Родители выберут время. Всего вариантов: ${starts.length}.`, lack], ' ')), join(starts)];
	} catch (error) {
		return h('small', /** @type {Error} */ (error).message);
	}
}

/** @param {import('./begun.js').Begun} begun gets what is typed, so that the form's draft keeps it */
export function questionFields(begun) {
	/** @type {Typed} */
	const typed = structuredClone(begun.question) || {kind: '', own: [], times: {from: '', to: '', minutes: '15', places: '1'}, day: 0, lastDay: 0};
	/** @type {import('./audience.js').Audience | undefined} */
	let audience;
	let pupils = 0;
	/** @type {HTMLElement} */
	const el = h('div.asking', {oninput: follow}),
		// The arrow keys change a day without an event.
		tell = () => el.dispatchEvent(new Event('input', {bubbles: true})),
		lastDay = dayField(typed.lastDay, tell),
		day = dayField(typed.day, () => {
			if (day.day && !lastDay.day) lastDay.set(Math.max(today(), addDays(day.day, -1)));
			tell();
		}),
		/** @type {HTMLInputElement[]} */
		radios = Object.keys(KINDS).map(value => h('input', {type: 'radio', name: 'kind', value, checked: value === typed.kind})),
		picks = Object.values(KINDS).map((text, i) => h('label', radios[i], h('span.press', text))),
		kinds = h('fieldset', h('legend', 'Спросить'), h('div.picks', picks)),
		own = ownRows(typed.own),
		times = timesRow(typed.times, day.el),
		preview = h('p.preview'),
		deadline = h('p.ask-row.deadline', h('label', 'Ответить до', lastDay.el), h('span.dim', 'включительно')),
		isOffered = () => !!audience?.isForAll && knowsChildren(),
		hasPlaces = () => audience?.to.length === 1;

	// A field that is not in use is taken out, because a hidden one could keep the form from being sent.
	function draw() {
		const {kind} = typed,
			hasTimes = kind === 'times' && hasPlaces(),
			why = !hasPlaces() && ['own', 'times'].includes(kind) && h('p.preview', ONE_CLASS_ONLY);
		own.classList.toggle('no-places', !hasPlaces());
		fill(preview, timesPreview(typed.times, pupils));
		fill(el, isOffered() && [kinds, why, kind === 'own' && own, hasTimes && [times, preview], kind && deadline]);
	}
	function follow() {
		Object.assign(typed, {kind: radios.find(radio => radio.checked)?.value, day: day.day, lastDay: lastDay.day});
		Object.assign(begun, {question: typed.kind ? typed : undefined});
		draw();
	}
	/** @returns {Offered[]} */
	function choices() {
		if (typed.kind === 'yes') return YES_OR_NO;
		if (typed.kind === 'own') return ownChoices(typed, hasPlaces());
		if (!hasPlaces()) throw Error(ONE_CLASS_ONLY);
		return timeChoices(typed);
	}
	/** Returns the question, if there is one. Throws if the form is invalid. */
	function read() {
		if (!isOffered() || !typed.kind) return undefined;
		if (audience?.to.some(to => (to.pupils?.length || 0) > PUPILS_MAX)) throw Error(`Спросить можно группу не больше ${PUPILS_MAX} учеников.`);
		const offered = choices(),
			answerByDay = typed.lastDay;
		if (answerByDay < today()) throw Error('Напишите, до какого дня ответить: сегодня или позже.');
		if (answerByDay > addDays(today(), DAYS_MAX)) throw Error('На ответ можно дать не больше года.');
		return {answerByDay, choices: offered};
	}
	/** @param {import('./audience.js').Audience | undefined} to @param {number} count of its pupils */
	function address(to, count) {
		[audience, pupils] = [to, count];
		draw();
	}
	return {el, read, address};
}
