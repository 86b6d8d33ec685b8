// Finds amber by the colours that the browser paints, whatever the portal's classes say.

/** In the page: whether elements are painted amber inside the first visible area, and which are outside it. */
async function amberAround(selector) {
	await new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)));
	const rgb = hex => `rgb(${hex.match(/\w\w/g).map(x => parseInt(x, 16)).join(', ')})`,
		ambers = ['', '-line', '-soft'].map(kind => rgb(getComputedStyle(document.body).getPropertyValue(`--amber${kind}`))),
		shown = what => [...document.querySelectorAll(what)].filter(el => el.getClientRects().length),
		isAmber = style => ['color', 'backgroundColor', 'borderLeftColor', 'boxShadow', 'stroke'].some(key => ambers.some(x => style[key].includes(x))),
		painted = shown('body *').filter(el => isAmber(getComputedStyle(el))),
		[area] = shown(selector);
	return {hasAmber: painted.some(el => area?.contains(el)), outside: painted.filter(el => !area?.contains(el)).map(el => el.outerHTML.slice(0, 80))};
}

module.exports = {amberAround};
