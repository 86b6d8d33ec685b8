// What every front end of zhurnal needs: other nodes to turn to, an outbox on disk, and the feed of changes.
import fs from 'node:fs';
import path from 'node:path';
import {setTimeout as sleep} from 'node:timers/promises';
import grpc from '@grpc/grpc-js';
import {decode, details, encode, failureOf} from './contract.js';
import {Failure, Invalid, Unavailable} from './errors.js';
import {Feed, SchoolFeed} from './feed.js';
import {Outbox} from './outbox.js';

export {decode, details, encode} from './contract.js';
export {Failure, Invalid, Refused, Unavailable} from './errors.js';
export {positionOf} from './feed.js';

const AGAIN = ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'CANCELLED', 'INTERNAL', 'DATA_LOSS', 'RESOURCE_EXHAUSTED'];
const PATIENCE_MS = 60000;
const SILENCE_MS = 12000; // A watch gives a sign of life every five seconds.
const MAX_AGE_MS = 3000; // A node with older data is cut off from the others.
const REQUEST_MAX = 1 << 20;
const UPLOAD_MAX = (10 << 20) + 1024; // The largest file, and the other fields of its request.
const [OUTSIDE_SCHOOLS, OPERATOR_IN_SCHOOL, MAY_NOT_WRITE] = [4, 6, 7]; // These rules are about the certificate.

/** @typedef {Record<string, any>} Message Its numbers of 64 bits are strings. */
// prepare.js generates the folder types from the contract. A generated service has any name as a method, and Calls has not.
/** @typedef {import('./types/zhurnal/v1/JournalService.js').JournalServiceDefinition} Service */
/** @typedef {{[M in keyof Service as string extends M ? never : M]: Service[M]}} Calls */
/** @template {keyof Service} M @typedef {Parameters<Service[M]['requestSerialize']>[0]} Request */
/** @template {keyof Service} M @typedef {ReturnType<Service[M]['responseDeserialize']>} Response */
/** @typedef {import('./types/zhurnal/v1/Actor.js').Actor} Actor */
/** @typedef {import('./types/zhurnal/v1/Event.js').Event} Event */
/** @typedef {import('./types/zhurnal/v1/Listener.js').Listener} Listener */

/** @param {Buffer} bytes */
const raw = (bytes) => bytes;

function fresh() {
  const headers = new grpc.Metadata();
  headers.set('zhurnal-max-age-ms', String(MAX_AGE_MS));
  return headers;
}

/**
 * Reads and writes for one person of one school.
 * A new inner name begins with an underscore, so that it cannot clash with a name of a subclass.
 */
export class Frontend {
  /** @param {string[]} addresses @param {string} tls @param {string} outbox @param {string} school @param {Actor} actor */
  constructor(addresses, tls, outbox, school, actor) {
    if (!Array.isArray(addresses) || !addresses.length) {
      throw new Invalid("give the nodes as an array, such as ['node1.district.example:7400']");
    }
    const files = ['ca.pem', 'frontend.key', 'frontend.pem'].map((name) => fs.readFileSync(path.join(tls, name)));
    this.addresses = addresses;
    this.credentials = grpc.credentials.createSsl(...files);
    this.client = this.connect();
    this.outbox = outbox;
    this.who = {school, actor};
    this._store = new Outbox(outbox);
    this._isClosed = false;
    this._sending = Promise.resolve(); // It ends when the last call that sends has ended.
    /** What has last stopped the sender. @type {unknown} */
    this._stop = undefined;
    this._feedEpoch = ''; // The epoch in which a feed from a bare index has last run in this object.
  }

  get cluster() {
    return this._store.cluster;
  }

  get epoch() {
    return this._store.epoch;
  }

  get seen() {
    return this._store.seen;
  }

  /** A program may pass on the index of another one, to read its writes. */
  set seen(index) {
    this._store.seen = index;
  }

  /** @param {string} name */
  file(name) {
    return this._store.file(name);
  }

  /** The ids of the entries that have a file with this ending, the oldest first. @param {string} ending */
  entries(ending) {
    return this._store.entries(ending);
  }

  /** A new client connects at once. An old one may have a dead connection, or pause for up to two minutes. */
  connect() {
    return new grpc.Client(this.addresses[0], this.credentials, {'grpc.use_local_subchannel_pool': 1});
  }

  close() {
    this._isClosed = true;
    this._store.close();
    this.client.close();
  }

  /** Returns why a call has failed, if another node may do better. Otherwise it throws. @param {unknown} error */
  _excuse(error) {
    if (this._isClosed) throw new Failure('this Frontend is closed. Make a new one');
    const failure = failureOf(error);
    if (!AGAIN.includes(failure.code)) throw failure;
    return failure.code === 'CANCELLED' ? 'it is silent' : failure.message;
  }

  /**
   * Leaves the node of this client, or the present one, unless another call has done so.
   * @param {string} why @param {number} tries @param {grpc.Client} client
   */
  async turn(why, tries, client = this.client) {
    await sleep(Math.min(50 * 2 ** tries, 2000));
    if (client !== this.client || this._isClosed) return;
    if (tries < this.addresses.length) console.warn(`${this.addresses[0]}: ${why}. Trying the next node`);
    this.addresses = [...this.addresses.slice(1), this.addresses[0]];
    this.client = this.connect();
    client.close();
  }

  /**
   * To the node, a stream of one message is the same as a plain request. So this calls PutFile too.
   * @param {string} method @param {Buffer} request @returns {Promise<Buffer>}
   */
  call(method, request, ms = 10000) {
    return new Promise((resolve, reject) => {
      this.client.makeUnaryRequest(`/zhurnal.v1.${method}`, raw, raw, request, fresh(), {deadline: Date.now() + ms},
        (error, answer) => (answer ? resolve(answer) : reject(error)));
    });
  }

  /** @template T @param {() => Promise<T>} attempt */
  retry(attempt) {
    return this._retryAt(() => attempt());
  }

  /** @template T @param {(index: number, epoch: string) => Promise<T>} attempt It gets the node's index and epoch. */
  async _retryAt(attempt) {
    for (let tries = 0, end = Date.now() + PATIENCE_MS; Date.now() < end; tries++) {
      const {client} = this;
      try {
        return await attempt(...await this.checkEpoch());
      } catch (error) {
        await this.turn(this._excuse(error), tries, client);
      }
    }
    throw new Unavailable(`no node serves. Check them by zhurnalctl status. What waits in ${this.outbox} is sent next time`);
  }

  /**
   * Calls a method of JournalService.
   * @template {keyof Calls} M
   * @overload
   * @param {M} method @param {Request<M>} [fields] @returns {Promise<Response<M>>}
   */
  /**
   * A method that is only known to be a string cannot be checked.
   * @template {string} S
   * @overload
   * @param {S & (string extends S ? unknown : never)} method @param {Message} [fields] @returns {Promise<any>}
   */
  /** @param {string} method @param {Message} fields */
  async read(method, fields = {}) {
    const attempt = async (/** @type {number} */ _, /** @type {string} */ epoch) => {
      if (this._store.waits(this._store.lost)) return null;
      const request = encode(`${method}Request`, {minIndex: this.seen, ...this.who, ...fields});
      const answer = decode(`${method}Response`, await this.call(`JournalService/${method}`, request));
      this._store.saw(answer.index, epoch);
      return answer;
    };
    let answer;
    while (!(answer = await this._retryAt(attempt))) await this._sendLost();
    return answer;
  }

  /** A read must show earlier writes, also after a restore. But a key that may not write must still read. */
  _sendLost() {
    return this._sendThrough(this._store.lost).catch((error) => {
      if (!(error instanceof Failure) || error instanceof Unavailable) throw error;
      this._store.lost = '';
      console.error(`the entries that a restore has lost still wait: ${error.message}`);
    });
  }

  /**
   * Records one entry, and returns its id.
   * @param {Event[]} events @param {Buffer[]} files @param {Request<'Append'>['personal']} personal
   */
  async record(events, files = [], personal = []) {
    const entry = this._store.add((entryId) => {
      const request = encode('AppendRequest', {draft: {entryId, events, ...this.who}, personal});
      if (request.length > REQUEST_MAX) throw new Invalid('the entry has more than 1 MiB: split it');
      return request;
    }, files.map((data) => encode('PutFileRequest', {size: data.length, data, ...this.who})));
    await this._sendThrough(entry).catch((error) => {
      if (!(error instanceof Failure)) throw error;
      // The calls that wait share one error, and each has an entry of its own.
      throw Object.assign(new (error instanceof Unavailable ? Unavailable : Failure)(error.message), error, {entry});
    });
    this.answer(entry);
    return entry;
  }

  /** The AppendResponse of an entry of the outbox. @param {string} entry @returns {Response<'Append'>} */
  answer(entry) {
    return this._store.answer(entry);
  }

  /** The entries of the outbox that are set aside, the oldest first. */
  refused() {
    return this._store.refused();
  }

  /** Sends all entries that wait in the outbox, the oldest first. */
  async send() {
    for (const entry of await this.retry(async () => this._store.waiting())) await this._sendThrough(entry);
  }

  /** Sends the queue up to this entry. One call sends at a time, and those behind it share its failure. @param {string} entry */
  _sendThrough(entry) {
    const stop = this._stop;
    const sent = this._sending.then(async () => {
      while (this._store.waits(entry)) {
        if (this._stop !== stop) throw this._stop;
        await this._retryAt((_, epoch) => this._deliver(this._store.first() || entry, epoch));
      }
    });
    this._sending = sent.catch((error) => {
      this._stop = error;
    });
    return sent;
  }

  /** @param {string} entry @param {string} epoch */
  async _deliver(entry, epoch) {
    for (const file of this._store.uploads(entry)) await this.upload(entry, fs.readFileSync(file));
    const request = fs.readFileSync(this.file(`${entry}.request`));
    try {
      this._store.keepAnswer(entry, await this.call('JournalService/Append', request), epoch);
    } catch (error) {
      const failure = failureOf(error);
      if (!await this._isAboutEntry(failure, request)) throw error;
      this._store.setAside(entry, failure);
      console.error(`entry ${entry} is refused: ${failure.message}`);
    }
  }

  /** @param {string} entry @param {Buffer} request */
  async upload(entry, request) {
    await this.call('FileService/PutFile', request, 60000).catch((error) => {
      const {code, message} = failureOf(error);
      const isTooLarge = code === 'RESOURCE_EXHAUSTED' && request.length > UPLOAD_MAX;
      if (AGAIN.includes(code) && !isTooLarge) throw error;
      console.warn(`entry ${entry} goes without its file: ${message}`); // Marks must not wait.
    });
  }

  /**
   * False for an error of Append that is about the key or the cluster, or leaves the outcome unknown.
   * @param {Failure} failure @param {Buffer} request
   */
  async _isAboutEntry({code, rule, message}, request) {
    if (rule === OUTSIDE_SCHOOLS) return decode('AppendRequest', request).draft.school !== String(this.who.school);
    if (rule) return rule !== OPERATOR_IN_SCHOOL && rule !== MAY_NOT_WRITE;
    if (code === 'PERMISSION_DENIED') return this._mayAppend();
    // A full disk has this code too, so only the sentence tells of a request that is too large.
    const isTooLarge = code === 'RESOURCE_EXHAUSTED' && message.includes('in several entries');
    return isTooLarge || code === 'INVALID_ARGUMENT';
  }

  /** A node looks at the key before it finds that a request is empty. */
  _mayAppend() {
    return this.call('JournalService/Append', Buffer.of()).then(() => true, (error) => {
      if (AGAIN.includes(failureOf(error).code)) throw error;
      return error.code === grpc.status.INVALID_ARGUMENT;
    });
  }

  async _status(epoch = '0') {
    return decode('StatusResponse', await this.call('ClusterService/Status', encode('StatusRequest', {epoch})));
  }

  /**
   * Returns the node's index and epoch. After a restore, the entries that it may have lost wait again.
   * @returns {Promise<[number, string]>}
   */
  async checkEpoch() {
    const old = this.epoch;
    // Without an epoch, because EpochChanged does not name the cluster.
    const {cluster, epoch, groups: [group]} = await this._status();
    this._store.checkCluster(cluster.toString('hex'));
    if (epoch !== old) this._store.changeEpoch(old, epoch, old === '0' ? 0 : await this._certainIndex(old));
    return [Math.max(group.committedIndex, group.appliedIndex, this.seen), epoch];
  }

  /**
   * How far the log is as it was in that epoch. It is 0 if the node does not say, and then all is sent again.
   * @param {string} epoch
   */
  async _certainIndex(epoch) {
    try {
      await this._status(epoch);
      const watch = this.watch(0, epoch); // Nodes of release 0.4.0 compare the epoch only here.
      await watch.next();
      await watch.return();
      return 0;
    } catch (error) {
      if (AGAIN.includes(failureOf(error).code)) throw error;
      return Number(details(error, 'EpochChanged')[0]?.certainIndex ?? 0);
    }
  }

  /**
   * The messages of the present node, until it is cut off. If it falls silent, this fails with CANCELLED.
   * @param {string} method @param {Buffer} request @returns {AsyncGenerator<any, void>}
   */
  async* _stream(method, request) {
    const stream = this.client.makeServerStreamRequest(`/zhurnal.v1.${method}`, raw, raw, request, fresh());
    let alarm = setTimeout(() => stream.cancel(), SILENCE_MS);
    try {
      for await (const bytes of stream) {
        clearTimeout(alarm);
        const news = decode('WatchChangesResponse', bytes);
        if (news.ageMs === undefined || news.ageMs > MAX_AGE_MS) return;
        yield news;
        alarm = setTimeout(() => stream.cancel(), SILENCE_MS);
      }
    } finally {
      clearTimeout(alarm);
      stream.on('error', () => {}).cancel();
    }
  }

  /** @param {number} afterIndex @param {string} epoch */
  watch(afterIndex, epoch) {
    const request = encode('WatchChangesRequest', {afterIndex, epoch, withProgress: true, ...this.who});
    return this._stream('JournalService/WatchChanges', request);
  }

  /** The present position. Later reads show all that lies before it. */
  position() {
    return this._retryAt(async (index, epoch) => {
      this._store.saw(index, epoch);
      return `${index}@${epoch}`;
    });
  }

  /**
   * Yields each change after this position or bare index, for ever. null tells of a restore: read all anew.
   * @param {string|number} position @returns {AsyncGenerator<Response<'WatchChanges'>|null>}
   */
  follow(position) {
    return new Feed(this, position).run();
  }

  /**
   * As follow(), for each Listener of a list that may change meanwhile.
   * @param {string} position @param {Listener[]} listeners
   * @returns {AsyncGenerator<import('./feed.js').SchoolNews<Listener>|null>}
   */
  followSchool(position, listeners) {
    return new SchoolFeed(this, position, listeners).run();
  }
}
