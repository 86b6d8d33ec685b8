// The line on the head's first screen while a request or a block waits for him.
import {dayText, now, today} from '../lib/dates.js';
import {h, many} from '../lib/ui.js';
import {casesOf, isFor, nextDue} from './lists.js';

/** @param {import('./lists.js').Request[]} open @param {import('./lists.js').Erasure[]} erasures */
export default function reminder(open, erasures) {
	const cases = casesOf(erasures),
		casesFor = (/** @type {import('./lists.js').Request} */ request) => cases.filter(one => isFor(one, request)),
		due = Math.min(...open.map(request => nextDue(request, casesFor(request)))),
		isRipe = erasures.some(x => !x.erased && !x.lifted && +x.erasableAtMs <= now());
	const text = [
		open.length > 0 && [
			h('b', `${many(open.length, 'запрос о данных ждёт', 'запроса о данных ждут', 'запросов о данных ждут')} ответа. `),
			due < today() ? `Просрочено: срок был до ${dayText(due)}. ` : `Ближайший срок – ${dayText(due)}. `
		],
		isRipe && 'Скрытые тексты пора уничтожить или вернуть.'
	];
	return (open.length > 0 || isRipe) && {text, link: h('a', {href: '#/requests'}, 'Открыть'), due};
}
