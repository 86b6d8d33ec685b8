// The enrolment periods of pupils and the assignments of the staff, from the journal. No screen computes them from events.
import {LEVEL_OF_SIGNATURES} from './levels.js';

/** @typedef {Api.Span} Span A day that is left out is open. */

export const NO_SPANS = 'Это откроется, когда администратор закончит обновление журнала.';
/** A node of an earlier release returns no spans, and a screen would show an empty school. @param {{knownLevel?: number}} answer */
export const hasSpans = ({knownLevel = 0}) => knownLevel >= LEVEL_OF_SIGNATURES;
/** @param {Api.EventRef} ref of an event */
export const refKey = ref => `${ref.entryId}/${ref.event || 0}`;
/** False if the span was ended before it began. @param {Span} span */
export const hasDays = ({fromDay = 0, toDay}) => !toDay || fromDay <= toDay;
