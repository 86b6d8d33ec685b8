// The types of api.js: the name of a method gives the types of its request and of its answer.
export * from 'script/lib/api';

// The generated part of this namespace has the messages, enums and services of the contract.
declare global {
	namespace Api {
		// A message as a browser may send it. Each field may be left out, and a number may be a string.
		type Sent<T> = T extends (infer Item)[]
			? readonly Sent<Item>[]
			: T extends object
				? {[Field in keyof T]?: (Field extends `${string}Part` ? object | number : Sent<NonNullable<T[Field]>>) | null}
				: T extends boolean
					? boolean
					: string | number;
		// An event that is still to be recorded. A field that ends in Part takes about() of store.js.
		type NewEvent = Sent<Event>;

		type Method = keyof JournalService;
		type Request<M extends Method> = Sent<JournalService[M]['request']>;
		// An offline copy has the time at which it was stored.
		type Answer<M extends Method> = JournalService[M]['answer'] & {storedAtMs?: number};
		// call(), or a function that reads in its place.
		type Read = <M extends Method>(method: M, request?: Request<M>, role?: string) => Promise<Answer<M>>;
	}
}

type Call = <M extends Api.Method>(method: M, request?: Api.Request<M>, role?: string, more?: object) => Promise<Api.Answer<M>>;
export const call: Call;
export function fresh<M extends Api.Method>(
	method: M,
	request?: Api.Request<M>,
	role?: string,
	signal?: AbortSignal,
	more?: object
): Promise<Api.Answer<M>>;
export function answerOf<M extends Api.Method>(
	method: M,
	request: Api.Request<M>,
	signal?: AbortSignal,
	more?: object
): Promise<{body: Api.Answer<M>; asOf?: number}>;
export function freshOrStored<T>(
	method: Api.Method,
	askSchool: () => Promise<T>,
	stored: () => Promise<T | false | undefined>,
	more?: object
): Promise<T>;
export function whole<M extends 'GetPage' | 'GetDiary'>(method: M, request: Api.Request<M>, portion?: Api.Read): Promise<Api.Answer<M>>;
export function timetable(request: Api.Request<'GetTimetable'>): Promise<Api.PlannedLesson[]>;
export function persons(request: Api.Request<'ListPersons'>): Promise<Api.Person[]>;
export function reportAnswer(role: string, name: string, args: object, more?: object): Promise<Api.RunReportResponse>;
export function watch(request: Api.Request<'WatchChanges'>, f: (index: number, changes?: Api.Change[]) => unknown): () => void;

type PathsOf<Name extends string, Service> = {[M in keyof Service & string as `${Name}/${M}`]: Service[M]};
type Paths = PathsOf<'JournalService', Api.JournalService> &
	PathsOf<'ReportService', Api.ReportService> &
	PathsOf<'ReadsService', Api.ReadsService> &
	PathsOf<'ActService', Api.ActService> &
	PathsOf<'FileService', Pick<Api.FileService, 'ListFiles'>>;
export function send<P extends keyof Paths>(path: P, body: Api.Sent<Paths[P]['request']> | string, more?: object): Promise<Paths[P]['answer']>;
// The portal's own routes are not in the contract.
export function send<P extends string>(path: P extends `${string}Service/${string}` ? never : P, body: object, more?: object): Promise<any>;
