// Telephone numbers, as people type and read them.

/** In Russia people write 8 for +7, or leave it out. @param {string} typed */
export const fullNumber = typed => typed.replace(/[^+\d]/g, '').replace(/^(?:[78]|(?=9))(\d{10})$/, '+7$1');
/** Any text but a Russian number stays as it is. @param {string} number */
export const readable = number => number.replace(/^\+7(\d{3})(\d{3})(\d\d)(\d\d)$/, '+7 $1 $2-$3-$4');

/**
 * @param {string} typed
 * @returns {string} The number in the form that a loaded list gives it.
 */
export function readPhone(typed) {
	const number = fullNumber(typed).replace(/^(?=[34]|8[^9])(\d{10})$/, '+7$1'),
		local = /^(\d{1,3})(\d\d)(\d\d)$/.exec(number);
	if (/[\p{L},;/]/u.test(typed) || !(local || /^\+(7\d{10}|(?!7|89)\d{10,15})$/.test(number)))
		throw Error('Напишите один номер, например 8 900 123-45-67.');
	return local ? local.slice(1).join('-') : readable(number);
}
