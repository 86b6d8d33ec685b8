// The types of what book.js makes of an answer of GetPage, after overlay.js has put the unsent entries over it.
import type {Period} from './me.js';
import type {Entry} from './store.js';

export * from 'script/lib/book';

// by: the entry that has brought the fact, while the answer does not show it yet.
type Overlaid<Fact> = Fact & {by?: Entry; isVoided?: boolean};
export type Homework = Overlaid<Api.PageHomework>;
export type Work = Overlaid<Api.PageWork>;
export type Announced = Overlaid<Api.PlannedWork> & {column?: {lesson: Lesson; work: Work}; hasMarks?: boolean; isLost: boolean};

// A recorded lesson, or one of the timetable.
export interface Lesson extends Omit<Api.PageLesson, 'homework' | 'works' | 'marks'> {
	homework?: Homework[];
	works?: Work[];
	marks?: Overlaid<Api.PageMark>[];
	place: string;
	isHeld: boolean;
	given?: Homework;
	planTopic?: string;
	planHomework?: string;
	announced?: Announced[];
	unset?: Api.WorkSet[];
	by?: Entry;
	rollBy?: Entry;
	refused?: Entry;
	isRefused?: boolean;
}

export interface Book {
	pupils: {id: string; name: string; isHidden: boolean; away: object[]; brought: Api.BroughtMark[]}[];
	lessons: Lesson[];
	announced: Announced[];
	// A column of a final mark has a period in place of a lesson.
	cols: {key: string; lesson?: Lesson; work?: Work | null; period?: Period | null}[];
	cells: object[][];
	period: Period | null;
	// The columns before this one make the mean.
	end: number;
	isYear: boolean;
	isMarked: boolean;
	isSkipped?: boolean;
	earlierPeriod?: Period;
	// Why nothing can be written in this period any more.
	locked(period: Period | null): string | false | undefined;
}
export function isOnPage(answer: Api.GetPageResponse, pupil: string, day: number): boolean;
export function workOf(kind: string | undefined): any[];
export function makeBook(answer: Partial<Api.GetPageResponse>, how: object): Book;
