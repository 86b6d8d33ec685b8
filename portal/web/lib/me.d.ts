// The types of what me.js keeps of the answers about the person and the school.
export * from 'script/lib/me';

export const me: {
	person: string;
	session: string;
	name: string;
	short: string;
	level: number;
	grants: Api.Grant[];
	roles: string[];
	role: string;
	lacksRoles: boolean;
	mayShowCopies: boolean;
	notes?: Api.AccessNote[];
};

export const ROLE: Record<string, string>;

type Kind = {[Field in keyof Api.Event]-?: undefined extends Api.Event[Field] ? Field : never}[keyof Api.Event];
// What an event of this kind says, with the event's day and ref.
export type Recorded<K extends Kind> = NonNullable<Api.Event[K]> & {day: number; ref: Api.EventRef};
export type Year = Recorded<'schoolYearOpened'>;
export type Period = Recorded<'periodDefined'> & {short: string; name: string};
export type Class = Recorded<'classFormed'> & {name: string};
export type Subject = Recorded<'subjectDefined'>;
// The school in one year. years: all, the oldest first. Until a new school has opened its first year, `year` is null.
export interface School {
	name: string;
	year: Year;
	years: Year[];
	periods: Period[];
	classes: Class[];
	subjects: Subject[];
	policies: Api.PolicyInForce[];
	keptFrom: number;
	protection: Api.Protection;
	isDepartment: boolean;
	of<K extends Kind>(kind: K): Recorded<K>[];
	// Where GetSchool has an event that of() has given.
	position(event: {ref: Api.EventRef}): number;
}
export const school: School;
export function readYear(year: string): Promise<School>;
export function presentYear(years?: Year[]): Year;

export function copyFirst<T>(root: HTMLElement, read: (more?: object) => Promise<T>, draw: (answers: T) => void): Promise<void>;
export function teachers(): Promise<[id: string, name: string][]>;
export function grantsOf(...roles: string[]): Api.Grant[];
export function ownPages(more?: object): Promise<Api.PageSummary[]>;
// For an unknown id these two give an object without the event's fields.
export function subjectOf(id: string | undefined): Subject;
export function classOf(id: string | undefined): Class;
export function classList(formed: Api.ClassFormed[]): (Api.ClassFormed & {name: string})[];

export function periodsOf(grade: number): Period[];
export function endsOf(grade: number): Period[];
export function overallOf(grade: number): Period | undefined;
export function wholeYearOf(grade: number): Period | undefined;
export function periodAt(grade: number, day: number): Period | undefined;
export function periodFor(grade: number, day?: number | string): Period | null;
