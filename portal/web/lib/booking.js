// The API has no kinds of questions. A question is a booking if its choices are times of one day, each with places.
import {dayText, moment, now, today} from './dates.js';

const TITLE_LETTERS = 48;
/** «22 декабря, 17:45» */
export const TIME = /^(\d{1,2}\s\p{L}+), (\d{1,2}:\d\d)$/u;

/** The title of a question is the beginning of its text. @param {Api.Message} message */
export const questionTitle = ({text}) => (text.length > TITLE_LETTERS ? `${text.slice(0, TITLE_LETTERS).replace(/[\s,.:;]+\S*$/, '')}…` : text);

/** Returns the date of all choices, or '' if the question is not a booking. @param {Api.QuestionChoice[]} choices */
export function sharedDate(choices) {
	const dates = new Set(choices.map(({text, places}) => (places && TIME.exec(text)?.[1]) || ''));
	return dates.size === 1 ? [...dates][0] : '';
}

/** Whether this is a time of today that has come. Answers close before a later day, and the journal does not read the text. @param {{text?: string}} choice */
export function hasPassed({text = ''}) {
	const [, date = '', time = ''] = TIME.exec(text) || [],
		[hours, minutes] = time.split(':').map(Number);
	return date.replace(/\s/, '\u00a0') === dayText(today()) && moment(today(), hours * 60 + minutes) <= now();
}
