// The types of the events that store.js records.
export * from 'script/lib/store';

// ../queue/README.md describes the fields.
export interface Entry {
	id: string;
	n: number;
	text: string;
	events: Api.Event[];
	personal: Api.Personal[];
	state: 'saving' | 'waiting' | 'recorded' | 'refused';
	index: string;
	why: string;
	page?: string;
	plans?: Api.WorkKind;
	slot?: number;
	works?: string[];
	seen?: import('../queue/overtaken.js').Seen;
	replaced?: import('../queue/last_holds.js').Replaced;
	role: string;
	at: number;
	href: string;
	rule?: Api.Rule;
	what: string;
	due: number;
	files: import('./files.js').Prepared[];
	isUploaded?: boolean;
	isOvertaken?: boolean;
	isSecondTry?: boolean;
	hasWaited?: boolean;
	done?: Promise<Entry>;
	[field: string]: any;
}
export function entries(): Entry[];
export function having(state: string): Entry[];

type Said = {role?: string | false; events: Api.NewEvent[]; [field: string]: unknown};
export function readDay(entry: Entry): Promise<Api.GetPageResponse | undefined>;
export function makeEntry(said: Said): Entry;
export function append(said: Said): Entry;
export function record(what: string, ...events: Api.NewEvent[]): Promise<Entry>;
