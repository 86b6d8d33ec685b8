// What every front end of zhurnal needs: other nodes to turn to, an outbox on disk, and the feed of changes.
//
// The outbox is a folder. The names of an entry's files begin with its id:
//
//     ID.request   the bytes of its AppendRequest
//     ID.1.upload  a file that it names, as a PutFileRequest
//     ID.answer    its AppendResponse, once it is recorded
//     ID.refused   the reason, if it will never be recorded
//
// The files `cluster` and `epoch` say in which log the indexes of the answers count. Several programs may share an outbox.
import {randomBytes} from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {setTimeout as sleep} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import grpc from '@grpc/grpc-js';
import protobuf from 'protobufjs';

const AGAIN = ['UNAVAILABLE', 'DEADLINE_EXCEEDED', 'CANCELLED', 'INTERNAL', 'DATA_LOSS', 'RESOURCE_EXHAUSTED'];
const PATIENCE_MS = 60000;
const SILENCE_MS = 12000; // A watch gives a sign of life every five seconds.
const MAX_AGE_MS = 3000; // A node with older data is cut off from the others.
const KEEP_DAYS = 30; // A restore can lose all that is newer than its backup.
const REQUEST_MAX = 1 << 20;
// The tarball has the contract inside. In a copy of the examples it stands beside this folder.
const PROTO = ['proto', '../proto'].map((name) => fileURLToPath(new URL(name, import.meta.url))).find(fs.existsSync);

/** @typedef {Record<string, any>} Message Its numbers of 64 bits are strings. */
// `make clients` generates the folder types from the contract.
/** @typedef {import('./types/zhurnal/v1/JournalService.js').JournalServiceDefinition} Calls */
/** @template {keyof Calls} M @typedef {Parameters<Calls[M]['requestSerialize']>[0]} Request */
/** @template {keyof Calls} M @typedef {ReturnType<Calls[M]['responseDeserialize']>} Response */
/** @typedef {import('./types/zhurnal/v1/Actor.js').Actor} Actor */
/** @typedef {import('./types/zhurnal/v1/Event.js').Event} Event */

/** Its text says what to do. */
export class Failure extends Error {}

if (!PROTO) throw new Failure('The contract is missing. Copy the folder proto of zhurnal beside the examples');
const contract = new protobuf.Root();
/** @param {string} _ @param {string} name */
contract.resolvePath = (_, name) => path.join(PROTO, name);
for (const folder of ['google/rpc', 'zhurnal/v1']) {
  const names = fs.readdirSync(path.join(PROTO, folder)).filter((name) => name.endsWith('.proto'));
  contract.loadSync(names.map((name) => `${folder}/${name}`));
}

/** @param {string} name */
const kind = (name) => contract.lookupType(name.includes('.') ? name : `zhurnal.v1.${name}`);
/** @param {string} name @param {Message} fields */
export const encode = (name, fields) => Buffer.from(kind(name).encode(kind(name).fromObject(fields)).finish());
/** @param {string} name @param {Uint8Array} bytes @returns {any} */
export const decode = (name, bytes) => kind(name).toObject(kind(name).decode(bytes), {longs: String, defaults: true});
/** @param {Buffer} bytes */
const raw = (bytes) => bytes;
/** @param {any} error */
const mayPass = (error) => AGAIN.includes(grpc.status[error.code]);

/** The messages of this kind that an error carries. @param {any} error @param {string} name @returns {Message[]} */
function details(error, name) {
  const [status = Buffer.of()] = error.metadata?.get('grpc-status-details-bin') ?? [];
  /** @type {Message[]} */
  const all = decode('google.rpc.Status', status).details;
  return all.filter((each) => each.type_url.endsWith(`/${kind(name).fullName.slice(1)}`))
    .map((each) => decode(name, each.value));
}

/** A refusal has a sentence for the teacher, in Russian. Other errors speak to you. @param {any} error */
function sentence(error) {
  const russian = details(error, 'google.rpc.LocalizedMessage').find((each) => each.locale === 'ru');
  return String(russian?.message ?? error.details);
}

/** What a node has said becomes a Failure. Other errors stay what they are. @param {any} error */
const failure = (error) => (error.metadata ? new Failure(sentence(error)) : error);

function fresh() {
  const headers = new grpc.Metadata();
  headers.set('zhurnal-max-age-ms', String(MAX_AGE_MS));
  return headers;
}

/** After a kill or a power cut the file is whole, or is not there. @param {string} file @param {Buffer|string} data */
function save(file, data) {
  const stream = fs.openSync(`${file}.${process.pid}`, 'w');
  fs.writeFileSync(stream, data);
  fs.fsyncSync(stream);
  fs.closeSync(stream);
  fs.renameSync(`${file}.${process.pid}`, file);
  const folder = fs.openSync(path.dirname(file), 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}

/** Reads and writes for one person of one school. */
export class Frontend {
  /** @param {string[]} addresses @param {string} tls @param {string} outbox @param {string} school @param {Actor} actor */
  constructor(addresses, tls, outbox, school, actor) {
    const files = ['ca.pem', 'frontend.key', 'frontend.pem'].map((name) => fs.readFileSync(path.join(tls, name)));
    this.addresses = addresses;
    this.credentials = grpc.credentials.createSsl(...files);
    this.client = this.connect();
    this.outbox = outbox;
    this.who = {school, actor};
    fs.mkdirSync(outbox, {mode: 0o700, recursive: true});
    this.cluster = this.recall('cluster', /^[0-9a-f]{32}$/);
    this.epoch = this.recall('epoch', /^\d{1,19}$/) || '0';
    for (const done of this.names(/\.(answer|refused)$/)) {
      const status = fs.statSync(this.file(done), {throwIfNoEntry: false});
      if (!status || status.mtimeMs > Date.now() - KEEP_DAYS * 864e5) continue;
      const [entry] = done.split('.');
      for (const name of [`${entry}.request`, ...this.names(`^${entry}`)]) fs.rmSync(this.file(name), {force: true});
    }
    // The highest index so far. No node may show an older journal.
    this.seen = this.entries('answer').reduce((most, entry) => Math.max(most, this.indexOf(entry)), 0);
  }

  /** The text of a file of the outbox. Empty if it is missing or damaged. @param {string} name @param {RegExp} form */
  recall(name, form) {
    const text = fs.existsSync(this.file(name)) ? fs.readFileSync(this.file(name), 'utf8').trim() : '';
    return form.test(text) ? text : '';
  }

  /**
   * 0 if another program has taken the answer away. A damaged one is deleted: the node will give it again.
   * @param {string} entry
   */
  indexOf(entry) {
    try {
      const index = Number(decode('AppendResponse', fs.readFileSync(this.file(`${entry}.answer`))).index);
      if (index) return index;
    } catch (/** @type {any} */ error) {
      if (error.code === 'ENOENT') return 0;
      if (error.syscall) throw error;
    }
    fs.rmSync(this.file(`${entry}.answer`), {force: true});
    return 0;
  }

  /** @param {string} name */
  file(name) {
    return path.join(this.outbox, name);
  }

  /** @param {RegExp|string} pattern */
  names(pattern) {
    return fs.readdirSync(this.outbox).filter((name) => name.match(pattern)).sort();
  }

  /** The ids of the entries that have a file with this ending, the oldest first. @param {string} ending */
  entries(ending) {
    return this.names(`\\.${ending}$`).map((name) => name.split('.')[0]);
  }

  /** A new client connects at once. An old one may have a dead connection, or pause for up to two minutes. */
  connect() {
    return new grpc.Client(this.addresses[0], this.credentials, {'grpc.use_local_subchannel_pool': 1});
  }

  close() {
    this.client.close();
  }

  /** @param {string} why @param {number} tries */
  async turn(why, tries) {
    if (tries < this.addresses.length) console.warn(`${this.addresses[0]}: ${why}. Trying the next node`);
    await sleep(Math.min(50 * 2 ** tries, 2000));
    this.close();
    this.addresses = [...this.addresses.slice(1), this.addresses[0]];
    this.client = this.connect();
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
  async retry(attempt) {
    for (let tries = 0, end = Date.now() + PATIENCE_MS; Date.now() < end; tries++) {
      try {
        await this.checkEpoch();
        return await attempt();
      } catch (error) {
        if (!mayPass(error)) throw failure(error);
        await this.turn(sentence(error), tries);
      }
    }
    throw new Failure(`no node serves. Check them by zhurnalctl status. What waits in ${this.outbox} is sent next time`);
  }

  /**
   * Calls a method of JournalService.
   * @template {Exclude<keyof Calls, 'Append'|'WatchChanges'>} M
   * @param {M} method @param {Request<M>} fields @returns {Promise<Response<M>>}
   */
  async read(method, fields = {}) {
    const answer = decode(`${method}Response`, await this.retry(() => this.call(
      `JournalService/${method}`, encode(`${method}Request`, {minIndex: this.seen, ...this.who, ...fields}))));
    this.seen = Math.max(this.seen, answer.index);
    return answer;
  }

  /**
   * Records one entry, and returns its id.
   * @param {Event[]} events @param {Buffer[]} files @param {Request<'Append'>['personal']} personal
   */
  async record(events, files = [], personal = []) {
    const entryId = randomBytes(16);
    entryId.writeUIntBE(Date.now(), 0, 6); // As in a UUIDv7.
    const request = encode('AppendRequest', {draft: {entryId, events, ...this.who}, personal});
    if (request.length > REQUEST_MAX) throw new Failure('the entry has more than 1 MiB: split it');
    const entry = entryId.toString('hex');
    for (const [at, data] of files.entries()) {
      save(this.file(`${entry}.${at + 1}.upload`), encode('PutFileRequest', {size: data.length, data, ...this.who}));
    }
    save(this.file(`${entry}.request`), request);
    await this.send();
    this.answer(entry);
    return entry;
  }

  /** The AppendResponse of an entry of the outbox. @param {string} entry @returns {Response<'Append'>} */
  answer(entry) {
    const file = this.file(`${entry}.answer`);
    if (!fs.existsSync(file)) throw new Failure(`entry ${entry} is not recorded. See ${this.outbox}`);
    return decode('AppendResponse', fs.readFileSync(file));
  }

  /** Sends all entries that have no answer, the oldest first. */
  send() {
    return this.retry(async () => {
      for (const entry of this.entries('request')) {
        if (['answer', 'refused'].some((ending) => fs.existsSync(this.file(`${entry}.${ending}`)))) continue;
        await this.upload(entry);
        await this.append(entry);
      }
    });
  }

  /** @param {string} entry */
  async upload(entry) {
    for (const name of this.names(`^${entry}.*upload$`)) {
      await this.call('FileService/PutFile', fs.readFileSync(this.file(name)), 60000).catch((error) => {
        if (mayPass(error)) throw error;
        console.warn(`entry ${entry} goes without its file: ${sentence(error)}`); // Marks must not wait.
      });
    }
  }

  /** @param {string} entry */
  async append(entry) {
    try {
      const request = fs.readFileSync(this.file(`${entry}.request`));
      save(this.file(`${entry}.answer`), await this.call('JournalService/Append', request));
      this.seen = Math.max(this.seen, this.indexOf(entry));
    } catch (/** @type {any} */ error) {
      // The outcome is unknown, so the entry waits.
      if (!details(error, 'Verdict').length && error.code !== grpc.status.INVALID_ARGUMENT) throw error;
      save(this.file(`${entry}.refused`), sentence(error));
      console.error(`entry ${entry} is refused: ${sentence(error)}`);
    }
  }

  /** After a restore, the entries that it may have lost wait again. */
  async checkEpoch() {
    const status = decode('StatusResponse', await this.call('ClusterService/Status', Buffer.of()));
    if (!this.cluster) {
      this.cluster = status.cluster.toString('hex');
      save(this.file('cluster'), this.cluster);
    }
    if (this.cluster !== status.cluster.toString('hex')) {
      throw new Failure(`${this.outbox} is of another cluster. Name the nodes of that one, or move the folder away`);
    }
    if (status.epoch === this.epoch) return;
    let [epoch, certainIndex] = [status.epoch, this.epoch === '0' ? 0 : this.seen];
    try {
      // A watch in the old epoch fails, and says how much is certain.
      if (this.epoch !== '0') for await ({epoch} of this.watch(0, this.epoch)) break;
    } catch (error) {
      const [changed] = details(error, 'EpochChanged');
      if (!changed) throw error;
      [epoch, certainIndex] = [changed.epoch, Number(changed.certainIndex)];
    }
    for (const entry of this.entries('answer')) {
      if (this.indexOf(entry) > certainIndex) fs.rmSync(this.file(`${entry}.answer`), {force: true});
    }
    this.seen = Math.min(this.seen, certainIndex);
    save(this.file('epoch'), epoch);
    this.epoch = epoch;
  }

  /**
   * The messages of the present node. If it falls silent, this fails with CANCELLED.
   * @param {number} afterIndex @param {string} epoch
   */
  async* watch(afterIndex, epoch) {
    const request = encode('WatchChangesRequest', {afterIndex, epoch, withProgress: true, ...this.who});
    const stream = this.client.makeServerStreamRequest('/zhurnal.v1.JournalService/WatchChanges', raw, raw, request, fresh());
    const alarm = setTimeout(() => stream.cancel(), SILENCE_MS);
    try {
      for await (const news of stream) {
        yield decode('WatchChangesResponse', news);
        alarm.refresh();
      }
    } finally {
      clearTimeout(alarm);
      stream.on('error', () => {}).cancel();
    }
  }

  /**
   * Yields the message of each change after this index, for ever. null tells of a restore: read all anew.
   * @param {number} index @returns {AsyncGenerator<Response<'WatchChanges'>|null>}
   */
  async* follow(index) {
    for (let {epoch} = this, tries = 0; ;) {
      let why = 'it is cut off from the others';
      try {
        for await (const news of this.watch(index, epoch)) {
          if (news.ageMs === undefined || news.ageMs > MAX_AGE_MS) break;
          [index, tries] = [Math.max(index, news.index), 0];
          if (!news.changes.length) continue;
          this.seen = Math.max(this.seen, index);
          yield news;
        }
      } catch (/** @type {any} */ error) {
        const [changed] = details(error, 'EpochChanged');
        if (changed) {
          [epoch, index] = [changed.epoch, Math.max(1, Math.min(index, changed.certainIndex))]; // 0 would be now.
          await this.send();
          yield null;
          continue;
        }
        if (!mayPass(error)) throw failure(error);
        why = error.code === grpc.status.CANCELLED ? 'it is silent' : sentence(error);
      }
      await this.turn(why, tries++);
    }
  }
}
