// The location of this page: under /s/77/ in a portal of all schools, or at the root of a portal of one school.

/** The number of the school in the address, or '' in a portal of one school. */
export const schoolInPath = /\/s\/(\d+)\/(?:index\.html)?$/.exec(location.pathname)?.[1] ?? '';

/**
 * The name of a store or a key in the browser. All schools of a portal share one origin, so each has names of its own.
 * A portal of one school uses the plain names: marks may wait under them.
 * @param {string} name
 */
export const storeName = name => (schoolInPath ? `${name}-${schoolInPath}` : name);

/** The schools of this portal at which somebody is signed in in this browser. @returns {Record<string, string>} names by number */
function knownSchools() {
	try {
		return {...JSON.parse(localStorage.schools)};
	} catch {
		return {};
	}
}

/** @param {string} name of this school after a sign-in, and '' after signing out */
export function noteSchool(name) {
	if (!schoolInPath) return;
	const schools = knownSchools();
	if (name) schools[schoolInPath] = name;
	else delete schools[schoolInPath];
	localStorage.schools = JSON.stringify(schools);
}

/** The address of the list of schools. */
export const ALL_SCHOOLS = '../../';

/** Returns the other schools at which somebody is signed in in this browser, for the menu. */
export const otherSchools = () =>
	Object.entries(knownSchools())
		.filter(([number]) => schoolInPath && number !== schoolInPath)
		.map(([number, name]) => ({href: `../${encodeURIComponent(number)}/`, name}));
