// Finds the control of a new drawing that matches one of the old drawing. If the match is uncertain, there is none: a click or a
// text that reached the row of another pupil would be worse than a lost one.

/** The first words of an element. In a row they usually name what the row is about. @param {Element} el */
function firstWords(el) {
	const texts = document.createTreeWalker(el, NodeFilter.SHOW_TEXT);
	while (texts.nextNode())
		if (/\p{L}/u.test(texts.currentNode.nodeValue || '') && !texts.currentNode.parentElement?.matches('textarea'))
			return texts.currentNode.nodeValue;
	return '';
}
/** @param {Element} el */
const rowOf = el => el.parentElement?.closest('li, tr, article');
/** @param {Element} el */
function nameOf(el) {
	const own = el.getAttribute('data-key') || el.id || el.getAttribute('href');
	// A button with a new text may do something else, such as naming another substitute.
	if (own) return el.matches('button') ? `${own} ${el.textContent}` : own;
	const [label, row] = [el.closest('label'), rowOf(el)],
		text = label ? firstWords(label) : !el.matches('textarea, select') && el.textContent,
		marks = ['type', 'name', 'placeholder'].map(name => el.getAttribute(name));
	return JSON.stringify([el.getAttribute('aria-label') || text, marks, row && firstWords(row)]);
}
/** Returns what tells apart controls of one name: their text, then the first words of each ancestor. @type {(box: Element, el: Element) => unknown[]} */
function placeOf(box, el) {
	/** @type {unknown[]} */
	const place = [el.textContent];
	for (let at = el.parentElement; at && at !== box; at = at.parentElement) place.push(firstWords(at));
	return place;
}

/**
 * Call this before the box is redrawn, and call the functions that it returns afterwards.
 * @param {HTMLElement} box
 * @param {Element} old a control in the box
 */
export function findAgain(box, old) {
	const name = nameOf(old),
		ofKind = () => [...box.querySelectorAll(old.localName)],
		namesakes = () => ofKind().flatMap(el => (nameOf(el) === name ? {el, place: placeOf(box, el)} : [])),
		[kindBefore, before, place] = [ofKind(), namesakes(), placeOf(box, old)],
		namesBefore = kindBefore.map(nameOf);

	function same() {
		if (old.isConnected) return old;
		let [were, are] = [before, namesakes()];
		for (let i = 0; i < place.length && (were.length > 1 || are.length > 1); i++)
			[were, are] = [were, are].map(list => list.filter(x => x.place[i] === place[i]));
		if (were.length !== are.length) return undefined;
		const {el} = are[were.findIndex(x => x.el === old)];
		return are.length === 1 || rowOf(el)?.textContent === rowOf(old)?.textContent ? el : undefined;
	}
	/** @param {string} attribute */
	function firstWith(attribute) {
		const value = old.getAttribute(attribute);
		return value && box.querySelector(`[${attribute}="${CSS.escape(value)}"]`);
	}
	/** Finds a button that has only changed its text, such as «Показать» to «Скрыть», among unchanged buttons. */
	function renamed() {
		const now = ofKind(),
			i = kindBefore.indexOf(old),
			isRestSame = now.length === kindBefore.length && now.every((el, j) => (j === i) !== (nameOf(el) === namesBefore[j]));
		return old.matches('button, summary') && isRestSame && !rowOf(old) && now[i];
	}
	// Moving the focus triggers no action, so it may also go to a neighbouring control.
	const forFocus = () => firstWith('id') || firstWith('data-key') || same() || firstWith('data-row') || renamed() || (box.tabIndex >= 0 && box);
	return {same, forFocus};
}
