// Finds the key of a witness in what a person pastes: a line, a whole letter, or a line that a mail program has broken.

// NAME+ID+KEY, in a text without white space. KEY has 44 characters, and the first tells the kind of the key.
const KEY = /([!-*,-~]{1,300})\+([0-9a-f]{8})\+([AB][A-Za-z0-9+/]{43})/gi;

/** The id is a hash of the name and the key. @param {string} name @param {string} key */
async function idOf(name, key) {
	const bytes = Uint8Array.from(`${name}\n${atob(key)}`, c => c.charCodeAt(0)),
		hash = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
	return Array.from(hash.slice(0, 4), byte => byte.toString(16).padStart(2, '0')).join('');
}

/**
 * @param {string} pasted
 * @returns {Promise<string>} the key as the journal takes it. It throws an Error that says what is wrong.
 */
export default async function findKey(pasted) {
	// Editors put dashes in place of hyphens, and e-mails are quoted with >.
	const text = pasted.replace(/[\u2010-\u2015\u2212]/g, '-').replace(/[\s>\u00ad\u200b-\u200d\u2060]/g, ''),
		candidates = [...text.matchAll(KEY)],
		found = new Set();
	if (text.includes('PRIVATE+KEY+'))
		throw Error('Это тайный ключ: его нельзя никому давать. Попросите свидетеля сделать новый и прислать файл witness.pub.');
	// Earlier words may be joined to the name. The id shows where the name begins.
	for (const [, words, id, key] of candidates.filter(candidate => candidate[3][0] === 'B'))
		for (let begin = 0; begin < words.length; begin++) {
			const name = words.slice(begin);
			if ((await idOf(name, key)) === id.toLowerCase()) found.add(`${name}+${id.toLowerCase()}+${key}`);
		}
	if (found.size > 1) throw Error('Здесь несколько ключей. Вставьте ключ одного свидетеля.');
	if (found.size === 1) return [...found][0];
	if (candidates.some(candidate => candidate[3][0] === 'A'))
		throw Error('Это ключ самого журнала, а не свидетеля. Нужна строка из файла witness.pub.');
	throw Error(
		candidates.length
			? 'В ключе опечатка. Не набирайте его вручную: скопируйте строку из письма свидетеля.'
			: 'Ключа здесь нет, или он скопирован не целиком. Это одна строка из трёх частей, между ними плюсы.'
	);
}
