// Which school year a screen shows, and how a person chooses another.
import {addDays, dayText, today} from './dates.js';
import {chooseYear, inYear, presentYear, readYear, refresh, school, yearDay} from './me.js';
import {addressYear, h} from './ui.js';

/** @typedef {Api.SchoolYearOpened} Year */

// These screens are about today, whichever year is chosen.
const OF_TODAY = 'control home messages printouts notices calendar privacy requests genuine check account files export'.split(' ');
// The screen to open when another year is chosen on a screen that would show nothing of that year.
/** @type {Record<string, string>} */
const INSTEAD = {control: 'journals', home: 'subjects', topics: 'today'};
// The screens whose address begins with a class or a period.
const WITH_ID = ['class', 'papers', 'absences', 'results', 'journals', 'plan', 'groups', 'council'];
// The position of the day among the parts of each screen's address.
/** @type {Record<string, number>} */
const DAY_AT = {today: 0, week: 1, subjects: 1, missed: 1, person: 1, subject: 2, 'plan/school': 1, 'plan/wall': 1};

/** @returns {Year | undefined} */
const namedYear = () => school.years.find(y => y.year === addressYear());
/** @returns {Year} */
const chosenYear = () => namedYear() || presentYear();
/** @param {{year: string}} of a year, or one of its periods */
export const isClosed = ({year}) => school.of('yearClosed').some(closed => closed.year === year);

/** The year of the class, period or day in an address. @param {string} place @param {string[]} parts */
async function ownYear(place, parts) {
	const [id] = parts,
		day = +parts[DAY_AT[place] ?? DAY_AT[`${place}/${id}`]];
	// The first week of a year may begin before it.
	if (day) return school.years.findLast(y => y.firstDay <= addDays(day, 6))?.year;
	/** @param {import('./me.js').School} of */
	const hasId = of => of.classes.some(c => c.classId === id) || of.periods.some(p => p.period === id);
	if (!WITH_ID.includes(place) || !+id || school.years.length < 2) return undefined;
	if (hasId(school)) return school.year.year;
	for (const {year} of [...school.years].reverse()) if (hasId(await readYear(year))) return year;
	return undefined;
}

/** Reads the year of a screen before it opens. @param {string} place @param {string[]} parts of its address */
export async function openYear(place, parts) {
	const address = location.hash;
	// A year may have been created since the sign-in.
	if (addressYear() && !namedYear()) await refresh();
	const own = await ownYear(place, parts);
	if (address !== location.hash) return;
	if (own && own !== chosenYear().year) history.replaceState(null, '', inYear(own, address));
	await chooseYear(OF_TODAY.includes(place) ? undefined : namedYear()?.year);
}

/** Classes, pages and periods differ from year to year, so the screen opens anew. @param {Year} year @param {string} place */
function addressIn(year, place) {
	if (place === 'report') return inYear(year.year, location.hash);
	if (place === 'person') return inYear(year.year, location.hash.split('/', 3).join('/'));
	const stays = year === presentYear() && OF_TODAY.includes(place);
	return inYear(year.year, `#/${(!stays && INSTEAD[place]) || place}`);
}

/** @param {Year} year */
function stateOf(year) {
	if (year.firstDay > presentYear().firstDay) return 'будущий';
	if (isClosed(year)) return 'закрыт';
	return year === presentYear() ? 'текущий' : 'не закрыт';
}

/** @param {string} place the open screen */
export const yearLinks = place =>
	school.years.length > 1 &&
	[...school.years].reverse().map(year => {
		const props = {href: addressIn(year, place), 'aria-current': year === chosenYear() && 'true'};
		return h('a', props, year.label, ' ', h('span.dim', stateOf(year)));
	});

/** @param {string} place */
export const yearChooser = place =>
	school.years.length > 1 &&
	h(
		chosenYear() === presentYear() ? 'details.year' : 'details.year.other',
		h('summary', h('span.sr', 'Учебный год '), chosenYear().label),
		h('div.menu', yearLinks(place))
	);

/** Makes the line under the bar that is shown while another year is chosen. @param {string} place */
export function yearLine(place) {
	const [year, present] = [chosenYear(), presentYear()];
	if (year === present) return false;
	const day = yearDay(year),
		which = year.firstDay > present.firstDay ? 'будущий' : 'прошлый',
		[title, text] = OF_TODAY.includes(place)
			? [`Выбран ${year.label} год.`, 'Этот раздел от года не зависит.']
			: [
					`Вы смотрите ${which} год${isClosed(year) ? ', он закрыт' : ''}.`,
					`Классы показаны на ${dayText(day)} ${Math.floor(day / 10000)}.`
				];
	return [h('b', title), ` ${text} `, h('a', {href: addressIn(present, place)}, `Вернуться в ${present.label}`)];
}

/** A day of the summer after a year. @param {Year} year @param {number} monthAndDay 831 is 31 August. */
export const summerDay = ({lastDay}, monthAndDay) => lastDay - (lastDay % 10000) + monthAndDay;
/** @param {Year} year */
export const turnBegins = year => summerDay(year, 501);
/** The last year whose end has begun. @returns {Year | undefined} */
export const retakesYear = () => school.years.findLast(y => turnBegins(y) <= today());
/** From May to September a school ends one year and prepares the next. A new school has none to end. */
export const isTurning = () =>
	(school.classes.length > 0 || school.years.length > 1) && school.years.some(y => turnBegins(y) <= today() && today() <= summerDay(y, 930));
