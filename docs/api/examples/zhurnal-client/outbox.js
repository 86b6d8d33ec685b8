// The outbox: a folder of entries, and the queue of those that wait. The names of an entry's files begin with its id:
//
//     ID.request   the bytes of its AppendRequest
//     ID.1.upload  a file that it names, as a PutFileRequest
//     ID.answer    its AppendResponse, once it is recorded
//     ID.refused   the reason, if it is set aside
//     ID.error     the code, the rule and the Russian sentence of that reason, as JSON
//
// The files `cluster` and `epoch` say in which log the indexes of the answers count. Several programs may share an outbox,
// also with those of release 0.4.0. So the files decide what waits, and the queue only saves a listing of the folder.
import {randomBytes} from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {decode} from './contract.js';
import {Failure, Refused} from './errors.js';

const KEEP_DAYS = 30; // A restore can lose all that is newer than its backup.
const TIDY_MS = 3600e3;

/** After a kill or a power cut the file is whole, or is not there. @param {string} file @param {Buffer|string} data */
export function save(file, data) {
  const stream = fs.openSync(`${file}.${process.pid}`, 'w');
  fs.writeFileSync(stream, data);
  fs.fsyncSync(stream);
  fs.closeSync(stream);
  fs.renameSync(`${file}.${process.pid}`, file);
  const folder = fs.openSync(path.dirname(file), 'r');
  fs.fsyncSync(folder);
  fs.closeSync(folder);
}

/** The reference is weak, so that the timer also ends with an outbox that nobody has closed. @param {WeakRef<Outbox>} weak */
function keepTidy(weak) {
  const timer = setInterval(() => {
    try {
      if (!weak.deref()) clearInterval(timer);
      weak.deref()?.tidy();
    } catch (/** @type {any} */ error) {
      console.warn(`old entries are not deleted: ${error.message}`);
    }
  }, TIDY_MS).unref();
  return () => clearInterval(timer);
}

export class Outbox {
  /** @param {string} folder */
  constructor(folder) {
    fs.mkdirSync(folder, {mode: 0o700, recursive: true});
    this.folder = folder;
    this.cluster = this.recall('cluster', /^[0-9a-f]{32}$/);
    this.epoch = this.recall('epoch', /^\d{1,20}$/) || '0';
    this.isNew = !this.cluster; // This object has made the outbox, and has met no restore since.
    this.lastId = 0n;
    this.lost = ''; // The newest entry that a restore may have lost.
    /** @type {string[]} */
    this.queue = [];
    // The highest index so far. No node may show an older journal.
    this.seen = this.entries('answer').reduce((most, entry) => Math.max(most, this.indexOf(entry)), 0);
    this.tidy();
    this.close = keepTidy(new WeakRef(this));
  }

  /** @param {string} name */
  file(name) {
    return path.join(this.folder, name);
  }

  /** @param {string} name */
  has(name) {
    return fs.existsSync(this.file(name));
  }

  /** The ids of the entries that have a file with this ending, the oldest first. @param {string} ending */
  entries(ending) {
    return fs.readdirSync(this.folder).filter((name) => name.endsWith(`.${ending}`)).map((name) => name.split('.')[0]).sort();
  }

  /** Gives null if the file is missing. Another program may delete it at any moment. @param {string} name */
  textOf(name) {
    try {
      return fs.readFileSync(this.file(name), 'utf8').trim();
    } catch (/** @type {any} */ error) {
      if (error.code === 'ENOENT') return null;
      throw error;
    }
  }

  /** The text of a file of the outbox. Empty if it is missing or damaged. @param {string} name @param {RegExp} form */
  recall(name, form) {
    const text = this.textOf(name) ?? '';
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

  /** Fills the queue from the folder. Returns the endings of each entry's files. */
  scan() {
    /** @type {Map<string, string[]>} */
    const entries = new Map();
    for (const name of fs.readdirSync(this.folder)) {
      const [entry, ...ending] = name.split('.');
      entries.set(entry, [...entries.get(entry) ?? [], ending.join('.')]);
    }
    const waiting = [...entries].filter(([, has]) => has.includes('request') && !has.includes('answer') && !has.includes('refused'));
    this.queue = waiting.map(([entry]) => entry).sort();
    return entries;
  }

  /** Deletes old entries. The request goes first, so that half an entry is never sent again. */
  tidy() {
    const oldest = Date.now() - KEEP_DAYS * 864e5;
    const isOld = (/** @type {string} */ name) => (fs.statSync(this.file(name), {throwIfNoEntry: false})?.mtimeMs ?? oldest) < oldest;
    for (const [entry, endings] of this.scan()) {
      const done = endings.filter((ending) => ['answer', 'refused'].includes(ending));
      if (!done.length || !done.every((ending) => isOld(`${entry}.${ending}`))) continue;
      for (const ending of ['request', ...endings.filter((each) => !done.includes(each)), ...done]) {
        fs.rmSync(this.file(`${entry}.${ending}`), {force: true});
      }
    }
  }

  /**
   * Saves a new entry, and returns its id. Ids grow also within a millisecond, because they give the order.
   * @param {(entryId: Buffer) => Buffer} requestOf @param {Buffer[]} uploads
   */
  add(requestOf, uploads) {
    const fresh = BigInt(Date.now()) << 80n | BigInt(`0x${randomBytes(10).toString('hex')}`); // As a UUIDv7.
    this.lastId = fresh > this.lastId ? fresh : this.lastId + 1n;
    const entry = this.lastId.toString(16).padStart(32, '0');
    const request = requestOf(Buffer.from(entry, 'hex'));
    for (const [at, upload] of uploads.entries()) save(this.file(`${entry}.${at + 1}.upload`), upload);
    save(this.file(`${entry}.request`), request);
    this.queue.push(entry);
    return entry;
  }

  /** @param {string} entry */
  * uploads(entry) {
    for (let number = 1; this.has(`${entry}.${number}.upload`); number++) yield this.file(`${entry}.${number}.upload`);
  }

  /** @param {string} entry */
  waits(entry) {
    return !this.has(`${entry}.answer`) && !this.has(`${entry}.refused`) && this.has(`${entry}.request`);
  }

  /** The oldest entry of the queue that still waits. Empty if there is none. */
  first() {
    while (this.queue.length && !this.waits(this.queue[0])) this.queue.shift();
    return this.queue[0] ?? '';
  }

  waiting() {
    this.scan();
    return [...this.queue];
  }

  /** @param {number|string} index @param {string} epoch */
  saw(index, epoch) {
    if (epoch === this.epoch) this.seen = Math.max(this.seen, Number(index));
  }

  /**
   * If another call has met a restore since this epoch, the answer may be void, and the entry waits on.
   * @param {string} entry @param {Buffer} answer @param {string} epoch
   */
  keepAnswer(entry, answer, epoch) {
    if (epoch !== this.epoch) return;
    save(this.file(`${entry}.answer`), answer);
    this.saw(this.indexOf(entry), epoch);
  }

  /** @param {string} entry @param {Failure} why */
  setAside(entry, {code, rule, russian, message}) {
    save(this.file(`${entry}.error`), JSON.stringify({code, rule, russian}));
    save(this.file(`${entry}.refused`), message);
  }

  /** Gives null if the entry is not set aside. @param {string} entry */
  refusal(entry) {
    const reason = this.textOf(`${entry}.refused`);
    if (reason === null) return null;
    const failure = Object.assign(new Refused(`entry ${entry} is not recorded: ${reason}`), {entry});
    try {
      const {code, rule, russian} = JSON.parse(this.recall(`${entry}.error`, /./));
      Object.assign(failure, {code, rule, russian});
    } catch { // Release 0.4.0 wrote no ID.error.
      failure.russian = /[а-я]/.test(reason) ? reason : '';
    }
    return failure;
  }

  /** @param {string} entry */
  answer(entry) {
    if (this.has(`${entry}.answer`)) return decode('AppendResponse', fs.readFileSync(this.file(`${entry}.answer`)));
    const advice = this.waits(entry) ? 'It waits: call send, and do not record it again' : `See ${this.folder}`;
    throw this.refusal(entry) ?? Object.assign(new Failure(`entry ${entry} is not recorded. ${advice}`), {entry});
  }

  refused() {
    return this.entries('refused').filter((entry) => !this.has(`${entry}.answer`)).flatMap((entry) => this.refusal(entry) ?? []);
  }

  /** @param {string} cluster */
  checkCluster(cluster) {
    if (!this.cluster) save(this.file('cluster'), cluster);
    this.cluster ||= cluster;
    if (this.cluster !== cluster) {
      throw new Failure(`${this.folder} is of another cluster. Name the nodes of that one, or move the folder away`);
    }
  }

  /** The entries that a restore may have lost wait again. @param {string} old @param {string} epoch @param {number} certainIndex */
  changeEpoch(old, epoch, certainIndex) {
    if (this.epoch !== old) return; // Another call was faster.
    for (const entry of this.entries('answer')) {
      if (this.indexOf(entry) <= certainIndex) continue;
      fs.rmSync(this.file(`${entry}.answer`), {force: true});
      if (entry > this.lost) this.lost = entry;
    }
    save(this.file('epoch'), epoch);
    [this.seen, this.epoch, this.isNew] = [Math.min(this.seen, certainIndex), epoch, this.isNew && old === '0'];
    this.scan();
  }
}
