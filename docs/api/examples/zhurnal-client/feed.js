// The feed of changes, for one person or for a school. It goes on at another node, and tells of a restore.
//
// A position is the text INDEX@EPOCH. For a caller that keeps a bare index, the outbox's file `feed-PERSON` has the epoch
// in which his feed last ran. After a restore the file also has his last position before it, because he may still hold
// that index when he starts again. Its epoch is 0 if it was not known.
import grpc from '@grpc/grpc-js';
import {decode, details, encode} from './contract.js';
import {Invalid} from './errors.js';
import {save} from './outbox.js';

const FIRST_EPOCH = '1'; // Of a cluster that was never restored.
const QUERY_MAX = 64 << 10;

/** @typedef {import('./index.js').Frontend} Frontend */
/** @typedef {import('./index.js').Message} Message */
/**
 * One entry. `heard` has each listener who may know of it, with his changes.
 * @template L
 * @typedef {{index: string, epoch: string, heard: {listener: L, changes: Change[]}[]}} SchoolNews
 */
/** @typedef {import('./index.js').Response<'WatchChanges'>['changes'][number]} Change */

/** The position after a message of a feed. @param {{index: number|string, epoch: string}} news */
export const positionOf = ({index, epoch}) => `${index}@${epoch}`;

/** The changes that one person may see. */
export class Feed {
  /** @param {Frontend} frontend @param {string|number} position */
  constructor(frontend, position) {
    const [, index, epoch = ''] = String(position).trim().match(/^(\d{1,19})(?:@([1-9]\d{0,19}))?$/) ?? [];
    if (!index) throw new Invalid(`'${position}' is no position. Take one from position() or positionOf()`);
    this.frontend = frontend;
    this.index = Number(index);
    this.epoch = epoch;
    this.isBare = !epoch;
    this.held = ''; // The last position that the caller has.
    this.tries = 0;
    this.name = `feed-${decode('Actor', encode('Actor', frontend.who.actor ?? {})).person}`;
  }

  /** The epoch of a bare index. Empty if the outbox does not know it. */
  lastEpoch() {
    const [ran, index, epoch] = this.frontend._store.recall(this.name, /^\d{1,20}( \d+@\d{1,20})?$/).split(/[ @]/);
    return this.frontend._feedEpoch || (index === String(this.index) ? epoch.replace(/^0$/, '') : ran);
  }

  noteEpoch(before = '') {
    if (!this.isBare) return;
    save(this.frontend.file(this.name), `${this.epoch} ${before}`.trim());
    this.frontend._feedEpoch = this.epoch;
  }

  /**
   * Finds the epoch of a bare index. Returns true if a restore may lie between, which no node can tell.
   * @param {number} now @param {string} epoch
   */
  begin(now, epoch) {
    const store = this.frontend._store;
    const isFromRead = this.index === store.seen;
    if (!this.index && this.isBare) [this.index, this.epoch] = [now, epoch];
    this.epoch ||= this.lastEpoch() || (store.isNew && isFromRead ? epoch : FIRST_EPOCH);
    this.index = Math.max(1, this.index); // 0 would be now.
    this.held = positionOf(this);
    if (this.epoch === epoch) {
      this.noteEpoch();
    } else if (this.isBare && (isFromRead || !this.lastEpoch())) {
      // Such an index may well be of today, and then the caller must not get all changes since an old restore.
      [this.held, this.index, this.epoch] = [`${this.index}@0`, Math.min(this.index, now), epoch];
      store.saw(this.index, epoch);
      return true;
    }
    return false;
  }

  /** Those of the present node, for as long as it is of use. @returns {AsyncGenerator<any>} */
  async* messages() {
    for await (const news of this.frontend.watch(this.index, this.epoch)) {
      [this.index, this.tries] = [Math.max(this.index, news.index), 0];
      if (news.changes.length) yield news;
    }
  }

  async* run() {
    for (const {frontend} = this; ;) {
      const {client} = frontend;
      let [why, isRestored] = ['it is cut off from the others', false];
      try {
        const [now, epoch] = await frontend.checkEpoch();
        isRestored = !this.held && this.begin(now, epoch);
        for await (const news of isRestored ? [] : this.messages()) {
          frontend._store.saw(news.index, this.epoch);
          this.held = positionOf(news);
          yield news;
        }
      } catch (error) {
        const [changed] = details(error, 'EpochChanged');
        if (changed) [this.epoch, this.index] = [changed.epoch, Math.max(1, Math.min(this.index, changed.certainIndex))];
        else why = frontend._excuse(error);
        isRestored = Boolean(changed);
      }
      if (isRestored) {
        await frontend.send();
        this.noteEpoch(this.held);
        yield null;
      } else {
        await frontend.turn(why, this.tries++, client);
      }
    }
  }
}

/** The changes that each of many listeners may see, from one stream. */
export class SchoolFeed extends Feed {
  /** @param {Frontend} frontend @param {string} position @param {Message[]} listeners */
  constructor(frontend, position, listeners) {
    super(frontend, position);
    if (this.isBare) throw new Invalid(`'${position}' has no epoch. Take a position from position() or positionOf()`);
    this.listeners = listeners;
    this.school = frontend.who.school;
  }

  /** WatchSchool has no heartbeats, but answers at once. So a silent stream is opened again, as a test. */
  async* messages() {
    const request = encode('WatchSchoolRequest', {school: this.school});
    for (;;) {
      let hasSpoken = false;
      try {
        for await (const news of this.frontend._stream('WatchService/WatchSchool', request)) {
          if (news.epoch !== this.epoch) await this.listChanges([]); // It fails with EpochChanged.
          while (this.index < Number(news.index)) yield* this.piece(Number(news.index));
          [hasSpoken, this.tries] = [true, 0];
        }
        return;
      } catch (/** @type {any} */ error) {
        if (!hasSpoken || error.code !== grpc.status.CANCELLED) throw error;
      }
    }
  }

  /** Asks for as many of the listeners as fit into a request. @param {Message[]} listeners @returns {Promise<Message>} */
  async listChanges(listeners, indexes = {}) {
    const request = encode('ListChangesRequest', {school: this.school, epoch: this.epoch, listeners, ...indexes});
    if (request.length > QUERY_MAX) {
      if (listeners.length === 1) throw new Invalid('a listener has too many pages and pupils. Name none, and he hears of all');
      return this.listChanges(listeners.slice(0, listeners.length >> 1), indexes);
    }
    return decode('ListChangesResponse', await this.frontend.call('WatchService/ListChanges', request));
  }

  /** The next entries, as far as the node has answered for all listeners. @param {number} last */
  async* piece(last) {
    /** @type {Map<number, SchoolNews<Message>['heard']>} */
    const entries = new Map();
    for (let listeners = [...this.listeners]; listeners.length;) {
      const answer = await this.listChanges(listeners, {afterIndex: this.index, toIndex: last, minIndex: last});
      for (const {index, listener, changes} of answer.heard) {
        const heard = entries.get(Number(index)) ?? [];
        heard.push({listener: listeners[listener], changes});
        entries.set(Number(index), heard);
      }
      [listeners, last] = [listeners.slice(answer.listenerCount), Math.min(last, answer.index)];
    }
    for (const [index, heard] of [...entries].sort(([a], [b]) => a - b)) {
      if (index <= last) yield {index: String(index), epoch: this.epoch, heard};
    }
    this.index = last;
  }
}
