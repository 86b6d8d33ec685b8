// Remarks about a page: the remark, the teacher's answer, and the office's decision.
import {addDays, dayText, today, when} from '../lib/dates.js';
import {line, press} from '../lib/form.js';
import {me} from '../lib/me.js';
import {about, newNumber} from '../lib/store.js';
import {dayField, h, pageName, small, words} from '../lib/ui.js';
import {workingDay} from '../timetable/days.js';

const ANSWER_DAYS = 4;

/**
 * @param {Api.PageSummary} page
 * @param {string} text what is proposed
 * @param {() => unknown} then
 * @param {string} [returned] A remark that is returned is closed, and the new one says what is still missing.
 */
export function remarkForm(page, text, then, returned) {
	const fields = {
		[`Замечание: ${pageName(page)}`]: words(500, {value: text}),
		'Ответить до': dayField(workingDay(addDays(today(), ANSWER_DAYS)))
	};
	/** @param {string} said @param {number} dueDay */
	function build(said, dueDay) {
		const made = {remark: newNumber(), page: page.page, dueDay, textPart: about(page.teachers?.[0]?.person || me.person, said)};
		return [
			'Замечание',
			{inspectionRecorded: {pages: [page.page], remarks: [made]}},
			...(returned ? [{remarkClosed: {remark: returned}}] : [])
		];
	}
	return line(fields, 'Отправить', build, then);
}

/** @param {Api.PageControl} control @param {() => unknown} then */
export function remarksOf({page, remarks = []}, then) {
	/** @param {Api.OpenRemark} remark */
	function item({remark, text, answers, dueDay}) {
		const actions = h(
			'div.choice',
			press('Снять', () => ['Замечание снято', {remarkClosed: {remark}}], then),
			answers && small('Вернуть', () => actions.replaceWith(remarkForm(page, text, then, remark)))
		);
		return h(
			'li',
			h('p', text),
			answers
				? answers.map(a => h('p.answer', a.text, h('span.dim', ` ${when(+a.recordedAtMs)}`)))
				: h(dueDay < today() ? 'p.warn' : 'small', `Ответа ждём до ${dayText(dueDay)}`),
			actions
		);
	}
	return remarks.length > 0 && [h('h3', 'Замечания'), h('ul.ruled.remarks', remarks.map(item))];
}
