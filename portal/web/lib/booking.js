// The contract has no kinds of questions. One is a booking if its choices are times of one day, each with places.

/** «22 декабря, 17:45» */
export const TIME = /^(\d{1,2}\s\p{L}+), (\d{1,2}:\d\d)$/u;

/** It is empty if the question is no booking. @param {Api.QuestionChoice[]} choices */
export function sharedDate(choices) {
	const dates = new Set(choices.map(({text, places}) => (places && TIME.exec(text)?.[1]) || ''));
	return dates.size === 1 ? [...dates][0] : '';
}
