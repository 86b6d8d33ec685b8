// Messages: the newest first, each with its answers.
import {choice, column, fill, fullName, h, initials, join, many} from '../lib/ui.js';
import {dayText, today, when} from '../lib/dates.js';
import {call, persons} from '../lib/api.js';
import {append, having, passRefusal, watch} from '../lib/store.js';
import {classOf, grantsOf, holds, me, school} from '../lib/me.js';
import {letter} from '../lib/letter.js';
import {children, dot} from '../lib/family.js';
import {hideLink} from '../lib/hide_link.js';
import {isSame} from '../lib/overlay.js';
import {richText} from '../lib/text.js';
import {drawBadges} from '../lib/unread.js';

/** So many of the newest messages, if there are. Long texts may need several answers. */
async function newest(request, read) {
	const answer = {messages: [], ...(await read('ListMessages', request))};
	while (answer.nextToken && answer.messages.length < request.limit) {
		const limit = request.limit - answer.messages.length,
			{messages: more = [], nextToken} = await read('ListMessages', {...request, limit, token: answer.nextToken});
		Object.assign(answer, {messages: [...answer.messages, ...more], nextToken});
	}
	return answer;
}
/** The newest messages, and the older ones that are unread: the badge counts those too. */
async function readMessages(limit, read = call) {
	const answer = await newest({limit}, read),
		{messages: older = []} = answer.nextToken ? await newest({unreadOnly: true, limit: 100}, read) : {},
		all = answer.messages;
	return {...answer, messages: [...all, ...older.filter(m => !all.some(x => isSame(x.ref, m.ref)))]};
}
// Of more pupils only the number is shown.
const few = (pupils = []) => (pupils.length < 4 ? pupils : []);
const namedIn = list => [...new Set(list.flatMap(m => few(m.pupils)))];

/** Lets an own device store the messages. @param {import('../lib/ahead.js').Read} read */
export async function ahead(read) {
	const answer = await readMessages(100, read);
	for (const {pupil} of me.level >= 10 ? grantsOf('ROLE_GUARDIAN') : []) await read('ListPages', {pupil});
	await Promise.all(namedIn(answer.messages).map(person => read('GetPerson', {person}).catch(passRefusal)));
}

/**
 * Shows her messages that wait for the network, so that she writes none twice.
 * @param {HTMLElement} box
 * @param {() => unknown} arrived is called when one has gone for which no form waits
 * @returns {() => void} stops it
 */
function showWaiting(box, arrived) {
	let shown = [];
	return watch(() => {
		const waiting = having('waiting').filter(e => e.events[0].messageSent);
		if (waiting.length === shown.length && waiting.every(e => shown.includes(e))) return;
		if (shown.some(e => !waiting.includes(e) && !e.done)) arrived();
		shown = waiting;
		fill(box, waiting, e => h('article.msg', h('h2.warn', 'Ждёт отправки'), h('p', h('small', e.at && when(e.at)), richText(e.personal[0]?.text || ''))));
	});
}

/**
 * A thread has one other person, so that an answer cannot reach another family. A message to which several people have
 * answered begins the thread of each.
 * @param {any[]} all the messages, the newest first
 * @returns {any[][]} the threads, the newest first; in each the oldest message first
 */
function threadsOf(all) {
	const above = m => m.replyTo && all.find(x => isSame(x.ref, m.replyTo)),
		// One text for several classes is shown once.
		rootOf = m => (above(m) ? rootOf(above(m)) : all.find(x => x.ref.entryId === m.ref.entryId)),
		// An answer goes to the author of the message above it.
		otherOf = m => (m.author === me.person && above(m) ? otherOf(above(m)) : m.author),
		threads = new Map(),
		answered = new Set();
	for (const m of [...all].reverse()) {
		const root = rootOf(m),
			key = `${root.ref.entryId}/${otherOf(m)}`;
		if (m === root) threads.set(key, [m]);
		else if (m.replyTo) {
			threads.set(key, [...(threads.get(key) || [root]), m]);
			answered.add(root);
		}
	}
	// Her own message needs no thread for itself if it begins another.
	const isRepeated = ([root, next]) => !next && root.author === me.person && answered.has(root);
	return [...threads.values()].filter(said => !isRepeated(said)).sort((a, b) => b.at(-1).recordedAtMs - a.at(-1).recordedAtMs);
}

// day: of the absence that a parent explains. subject: to whose teacher a parent writes.
export default async function messages(root, child, day, subject) {
	const {role} = me,
		isOffice = /HEAD|DEPUTY/.test(role),
		list = h('div'),
		unsent = h('div'),
		names = {};
	let all = [];
	async function load() {
		const answer = await readMessages(isOffice ? 500 : 100);
		all = answer.messages;
		await Promise.all(
			namedIn(all).map(async id => {
				// The message is shown also if the name is not stored, or its pupil has left.
				names[id] ||= await call('GetPerson', {person: id}).then(({person}) => nameOf(person), () => '');
			})
		);
		fill(
			list,
			all.length ? threadsOf(all).map(thread) : h('p', 'Сообщений пока нет.'),
			answer.nextToken && h('p.dim', `Показаны последние ${all.length} сообщений.`)
		);
		if (!answer.storedAtMs) read(all.filter(m => m.author !== me.person && !+m.readAtMs));
	}
	// «3А, Адам»
	const nameOf = p => join([classOf(p.grants?.find(g => g.role === 'ROLE_PUPIL')?.classId).name, p.givenName || p.surname]);
	// Which classes or children a message is for. One text for several classes is one entry.
	function whom({ref, author}) {
		const sent = all.filter(m => m.ref.entryId === ref.entryId),
			to = sent.filter(m => +m.classId).map(m => classOf(m.classId).name),
			pupils = [...new Set(sent.flatMap(m => m.pupils || []))];
		if (author === me.person && to.length)
			return to.length > 1 && to.length === school.classes.length ? 'все классы' : join(to);
		return (
			join(
				pupils.map(id => names[id]),
				'; '
			) ||
			(pupils.length > 0 && many(pupils.length, 'ученик', 'ученика', 'учеников'))
		);
	}
	// Whoever opens the list has seen what is in it.
	function read(unread) {
		for (let i = 0; i < unread.length; i += 100)
			append({role, what: 'Прочитано', events: unread.slice(i, i + 100).map(m => ({messageRead: {ref: m.ref}}))});
		drawBadges();
	}
	// To whose families this person writes: by name, the role in which, and a function for letter(). First the own class.
	async function families() {
		const all = new Map(),
			add = (name, as, to, pupils) => all.has(name) || all.set(name, {as, to, pupils}),
			ofClass = async classId => (await persons({classId, role: 'ROLE_PUPIL'})).map(p => ({person: p.person, name: fullName(p)})),
			ofPage = async page => (await call('GetPage', {page, fromDay: today(), toDay: today()})).pupils || [],
			addClass = (classId, as, pupils = () => ofClass(classId)) => add(classOf(classId).name, as, () => [{classId}], pupils);
		if (isOffice) {
			for (const c of school.classes) addClass(c.classId, role);
			add('Все классы', role, () => school.classes.map(({classId}) => ({classId})));
			return all;
		}
		for (const g of grantsOf('ROLE_CLASS_TEACHER')) if (holds(g)) addClass(g.classId, g.role);
		const as = 'ROLE_SUBJECT_TEACHER',
			{pages = []} = me.roles.includes(as) ? await call('ListPages') : {};
		for (const {page, classId, className} of pages)
			if (+classId) addClass(classId, as, () => ofPage(page));
			else add(className, as, async () => [{pupils: (await ofPage(page)).map(p => p.person)}], () => ofPage(page));
		return all;
	}
	// A form of its own, where nobody is chosen beforehand: a text about one child must never go to the class by a slip.
	function toOneFamily(all, first) {
		const names = [...all.keys()].filter(name => all.get(name).pupils),
			where = choice(names.map(name => [name, name]), first),
			who = choice([]),
			to = () => {
				me.role = all.get(where.value).as;
				return [{pupils: [who.value]}];
			};
		let shown = '';
		async function offer() {
			const name = where.value;
			if (name === shown || !who.isConnected) return;
			shown = name;
			fill(who, h('option', {value: ''}, 'Выберите'));
			const pupils = name ? await all.get(name).pupils().catch(() => null) : [];
			if (name !== where.value) return;
			if (pupils) who.append(...pupils.map(p => h('option', {value: p.person}, p.name)));
			else {
				shown = '';
				fill(who, h('option', {value: ''}, 'Список не открылся: нужна сеть'));
			}
		}
		const sent = () => {
				who.value = '';
				return load();
			},
			box = letter('Написать одной семье', to, sent, '', {Класс: where, Ученик: who});
		for (const kind of ['focusin', 'change']) box.addEventListener(kind, offer);
		return box;
	}
	// One letter for all subject teachers of a child.
	async function toTeachers(c, title) {
		const {pages = []} = me.level >= 10 ? await call('ListPages', {pupil: c.id}).catch(() => ({})) : {},
			options = pages.flatMap(p =>
				(p.teachers || []).map(t => [`${t.person}/${p.subject}`, join([p.subjectName, t.name && initials(t.name)], ': ')])
			),
			wanted = c.id === child && options.find(([value]) => value.endsWith(`/${subject}`)),
			pick = choice(options, wanted?.[0]),
			to = () => [{staff: [pick.value.split('/')[0]]}];
		return options.length > 0 && letter(title, to, load, wanted && 'Здравствуйте! ', {Кому: pick});
	}
	// The school writes to families, and parents to the teachers of their children.
	async function begin() {
		if (!/GUARDIAN|PUPIL/.test(role)) {
			const all = await families(),
				names = [...all.keys()],
				first = isOffice ? '' : names[0], // The office says each time whom it is for.
				pick = choice(
					names.map(name => [name, name]),
					first
				),
				to = () => {
					const {as, to: messages} = all.get(pick.value);
					me.role = as;
					return messages();
				},
				sent = () => {
					pick.value = first;
					return load();
				};
			return names.length > 0 && [letter('Написать семьям', to, sent, '', {Кому: pick}), toOneFamily(all, first)];
		}
		const all = role === 'ROLE_GUARDIAN' ? await children() : [];
		const letters = all.map(async c => {
			const whose = all.length > 1 ? `, ${c.given}` : '',
				absence = c.id === child && +day ? `${c.name}, пропуск ${dayText(+day)}: ` : '';
			return [
				c.teacher && letter(`Написать классному руководителю${whose}`, {staff: [c.teacher]}, load, absence),
				await toTeachers(c, `Написать учителю предмета${whose}`)
			];
		});
		return Promise.all(letters);
	}
	function thread(said) {
		const last = said.filter(m => m.author !== me.person).at(-1);
		return h(
			'article.msg',
			h(
				'h2',
				join(
					[
						said[0].author === me.person ? 'Вы написали' : said[0].authorName,
						join([said[0].staffNames?.map(initials).join(', '), whom(said[0])], '; ')
					],
					': '
				),
				!+(last?.readAtMs || 1) && dot('новое')
			),
			said.map(m =>
				h(
					m.author === me.person && m !== said[0] ? 'p.mine' : 'p',
					h('small', `${m === said[0] ? '' : m.author === me.person ? 'Вы, ' : `${m.authorName}, `}${when(+m.recordedAtMs)}`, hideLink(m)),
					richText(m.text)
				)
			),
			last && !/SECRETARY|SUBSTITUTE/.test(role) && letter(join(['Ответить', last.authorName], ': '), {replyTo: last.ref}, load)
		);
	}
	column(root, 'Сообщения', await begin(), unsent, list);
	await load();
	root.querySelector('textarea')?.focus();
	return showWaiting(unsent, load);
}
