// Offers a teacher last year's plan of topics in the same subject and grade.
import {chooser, fill, h, initials, join} from '../lib/ui.js';
import {call} from '../lib/api.js';
import {today} from '../lib/dates.js';
import {alert, attempt} from '../lib/form.js';
import {me} from '../lib/me.js';
import {onPageOf, record} from '../lib/store.js';

/**
 * @typedef {Pick<Api.PageSummary, 'page'>} Summary
 * @typedef {{page: Api.PageSummary, topics: Api.Sent<Api.PlanTopic>[]}} Plan
 * @typedef {Api.GetPageResponse} Answer
 */

/** Without their days, and the teacher's own ones first. @param {Answer} answer @returns {Plan[]} */
function offeredIn({plan, formerPlans = []}) {
	const isOwn = (/** @type {Plan} */ p) => Number(!!p.page.teachers?.some(t => t.person === me.person));
	return (plan?.length ? [] : formerPlans)
		.map(p => ({...p, topics: (p.topics || []).map(topic => ({...topic, day: undefined}))}))
		.sort((a, b) => isOwn(b) - isOwn(a));
}
/** @param {Summary} summary @returns {Promise<Answer>} */
const read = ({page}) => call('GetPage', {page, fromDay: today(), toDay: today(), withFormerPlans: true});

/**
 * @param {Answer} answer about a page without a plan
 * @param {Api.PageSummary[]} pages all of the teacher in that year
 * @param {(topics: Api.Sent<Api.PlanTopic>[]) => Node} show
 * @param {() => unknown} then
 */
export async function formerPlanForm(answer, pages, show, then) {
	const plans = offeredIn(answer),
		own = pages.find(p => p.page === answer.page);
	if (!plans.length || !own) return null;
	const others = (await Promise.all(pages.filter(p => p !== own && !p.pupil).map(read))).filter(p => offeredIn(p).length),
		preview = h('div.group', show(plans[0].topics)),
		options = plans.map(({page}, i) => [i, join([page.className, ...(page.teachers || []).map(t => initials(t.name))])]),
		which = chooser('Чей план', options, 0, () => fill(preview, show(plans[which.value].topics))),
		all = h('input', {type: 'checkbox'});
	const take = async () => {
		for (const summary of [own, ...(all.checked ? others : [])]) {
			// A page may have got its plan meanwhile.
			const plan = offeredIn(await read(summary))[summary === own ? which.value : 0];
			if (plan)
				await record(
					'Тематический план',
					onPageOf(summary === own ? own.pupil : undefined, {planSet: {page: summary.page, topics: plan.topics}})
				);
		}
		await then();
	};
	return h(
		'form.group',
		{onsubmit: attempt(take)},
		h('h2', 'План прошлого года, без дат'),
		others.length > 0 &&
			h(
				'label.tick',
				all,
				` И для других моих страниц без плана: ${join(
					others.map(p => `${p.className}, ${p.subjectName}`),
					'; '
				)}`
			),
		h('div.tools', which, h('button', 'Взять прошлогодний план')),
		alert(),
		preview
	);
}
