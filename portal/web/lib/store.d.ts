// The types of the events that store.js records.
export * from 'script/lib/store';

// ../queue/README.md describes the other fields of an entry.
type Said = {role?: string; events: Api.NewEvent[]; [field: string]: unknown};
export function append(said: Said): any;
export function record(what: string, ...events: Api.NewEvent[]): Promise<{id: string; index: string; events: Api.Event[]}>;
