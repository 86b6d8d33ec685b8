// Every value that a mark has had, who wrote it and why.
import {h, small} from './ui.js';
import {when} from './dates.js';
import {call} from './api.js';
import {markWord} from './marks.js';
import {CORRECTION_REASON} from './words.js';

// A receipt has only hashes, so it says nothing about the other children whose marks are in the entry.
async function saveReceipt(index) {
	const asked = call('GetProof', {receiptOf: index, withCosignatures: true});
	const [{receipt}, {save}] = await Promise.all([asked, import('./table.js')]);
	save(new Blob([receipt], {type: 'application/octet-stream'}), `receipt-${index}.tlog-proof`);
}

// refs: of the events in force.
export async function history(refs, withReceipts = false) {
	const answers = await Promise.all(refs.map(ref => call('GetHistory', {ref})));
	return h(
		'ul.history',
		answers.flatMap(a => a.versions || []),
		({fact, index, recordedAtMs, authorName, disowned}) => {
			const {event, parts = []} = fact,
				set = event.markSet || event.finalMarkSet,
				text = set ? markWord(set.mark) : 'убрана';
			const code = event.correctionReason || event.entryVoided?.reason,
				part = event.correctionReasonPart || event.entryVoided?.reasonPart;
			return h(
				'li',
				h('b', text),
				` ${when(+recordedAtMs)}`,
				code && `, ${parts[part - 1] || (CORRECTION_REASON[code] || CORRECTION_REASON.CORRECTION_REASON_OTHER).name}`,
				h('span.dim', ` ${authorName}`),
				disowned && h('span.warn', ' – не признано: «Это не я»'),
				withReceipts && small('Сохранить квитанцию', () => saveReceipt(index))
			);
		}
	);
}
