// The actions on an existing message: reading it, withdrawing it, and sending a reminder. All of them use the queue.
import {now, when} from '../lib/dates.js';
import {me} from '../lib/me.js';
import {append, dismiss, makeEntry} from '../lib/store.js';
import {button, dialog, h, inSentence, join, many} from '../lib/ui.js';
import {drawBadges} from '../lib/unread.js';
import {pupilName} from './answers_printout.js';
import {writingRoles} from './audience.js';
import {questionOf} from './questions.js';
import {isFamily, isMine, knowsTalks, queued} from './threads.js';

/** @typedef {import('./threads.js').Message} Message */

const READS_AT_ONCE = 100,
	NAMED_MAX = 10,
	REMINDER_PAUSE_MS = 24 * 3600000;
/** @param {string} kind @param {Api.Message[]} parts */
const eventsOf = (kind, parts) => parts.map(({ref}) => ({[kind]: {ref}}));

/** @param {Api.Message[]} parts */
export function markRead(parts) {
	for (let i = 0; i < parts.length; i += READS_AT_ONCE) {
		const events = eventsOf('messageRead', parts.slice(i, i + READS_AT_ONCE));
		append({role: me.role, what: 'Прочитано', events, needlessIf: ['RULE_NO_RECIPIENT']});
	}
	drawBadges();
}

/**
 * A message that waits is never sent again. But an earlier attempt may have recorded it, or may still be on its way.
 * So the withdrawal first goes under the message's own id: that is refused, and a refusal uses the id up.
 * @param {Message} m @param {string} role
 */
function withdraw({parts, entry}, role) {
	const needlessIf = ['RULE_EVENT_UNKNOWN', 'RULE_MESSAGE_WITHDRAWN', 'RULE_ENTRY_ID_TAKEN'],
		said = {role, what: 'Отзыв сообщения', events: eventsOf('messageWithdrawn', parts), needlessIf},
		isWaiting = entry && entry.state !== 'recorded';
	if (isWaiting) append({...said, what: 'Отмена отправки', text: makeEntry({...said, id: entry.id}).text});
	append(said);
	if (isWaiting) dismiss(entry);
}
/** The table goes with the question, so this is the author's last look at it. @param {Message} m @param {import('./questions.js').Question} question */
function lostAnswers(m, {pupils, date}) {
	const names = pupils.flatMap(asked => (asked.holds ? `${pupilName(m, asked)} (${inSentence(asked.holds.label)})` : [])),
		count = date ? many(names.length, 'запись', 'записи', 'записей') : many(names.length, 'ответ', 'ответа', 'ответов'),
		rest = names.length > NAMED_MAX && `и ещё ${names.length - NAMED_MAX}`;
	if (!names.length) return [];
	return [
		h('b', `Вы отмените ${count}: ${join([join(names.slice(0, NAMED_MAX), '; '), rest], ' ')}.`),
		`Семьи больше не увидят ${date ? 'своё время' : 'свой ответ'}. Уведомления об этом они не получат, поэтому предупредите их сами.`,
		'Таблицы у вас тоже не будет. Чтобы сохранить список, сначала нажмите «Печать».'
	];
}
/** The button, or what has become of the withdrawal. @param {Message} m */
export function withdrawal(m) {
	const [role] = writingRoles(m.authorRole),
		question = questionOf(m),
		sent = queued('messageWithdrawn', m);
	if (m.textWithheld) return false;
	if (m.withdrawnAtMs || sent?.state === 'recorded') return h('b', 'Отозвано автором');
	if (sent) return h('span.warn', 'Отзыв ждёт отправки');
	if (question && !question.isForAuthor) return false;
	if (!isMine(m) || !knowsTalks() || !role || !(m.entry ? m.entry.state !== 'refused' : now() < +m.withdrawUntilMs)) return false;
	const lines = [
			...(question ? lostAnswers(m, question) : []),
			m.entry?.state === 'waiting'
				? 'Оно больше не будет отправляться. Если оно успело дойти, журнал отзовёт его, когда вернётся сеть.'
				: 'Вместо текста получатели увидят, что сообщение отозвано. В журнале школы текст сохранится.',
			(m.forPupils || m.others[0]?.role === 'ROLE_PUPIL') && 'Всё, что дошло до ученика, его родители смогут прочитать и после отзыва.',
			m.withdrawUntilMs && `Отозвать можно не позже: ${when(+m.withdrawUntilMs)}. Если до этого срока не будет сети, сообщение останется.`
		],
		/** @type {any[]} */ answers = [['Оставить'], ['Да, отозвать', () => withdraw(m, role)]];
	return button('Отозвать', () => dialog('Отозвать сообщение?', lines.map(line => line && h('p', line)), answers), 'button.quiet.small');
}

/** The role in which the user acts on her own announcement. @param {Message} m */
export const staffRole = m => writingRoles(m.authorRole).find(one => !isFamily(one));

/**
 * The button, or when the families were reminded.
 * @param {Message} m an own announcement @param {Api.Message[]} parts those that have a family to remind
 */
export function reminder(m, parts = m.parts.filter(part => part.receipts?.unread), text = 'Напомнить этим семьям') {
	const role = staffRole(m);
	if (!parts.length || !knowsTalks() || !role || queued('messageWithdrawn', m)) return false;
	const sent = queued('reminderSent', parts[0]),
		lastMs = Math.max(sent?.at || 0, ...parts.map(part => +part.remindedAtMs || 0)),
		remind = () => append({role, what: 'Напоминание', events: eventsOf('reminderSent', parts), needlessIf: ['RULE_REMINDED_ALREADY']});
	if (sent && sent.state !== 'recorded') return h('p.choice.warn', 'Напоминание ждёт отправки.');
	if (now() - lastMs < REMINDER_PAUSE_MS) return h('p.choice.dim', `Вы напомнили ${when(lastMs)}. Повторить можно через сутки.`);
	return h('p.choice', button(text, remind));
}
