// Calls the package for Node.js for tests/lib/packages.py, as driver.py calls that for Python.
import fs from 'node:fs';
import readline from 'node:readline';
import * as client from 'zhurnal-client';

const [frontends, feeds, listings, warnings] = [{}, {}, [], []];
const [{readdirSync}, {now}, interval] = [fs, Date, setInterval];
fs.readdirSync = (folder, ...rest) => listings.push(folder) && readdirSync(folder, ...rest);
console.warn = (text) => warnings.push(text);

async function outcome(call, ...words) {
  try {
    return await call(...words) ?? null;
  } catch (error) {
    if (!(error instanceof client.Failure)) throw error;
    return {kind: error.constructor.name, message: error.message, ...error};
  }
}

const CALLS = {
  start(name, addresses, tls, outbox, school, actor) {
    frontends[name]?.close();
    frontends[name] = new client.Frontend(addresses, tls, outbox, String(school), actor);
  },
  stop(name) {
    frontends[name].close();
    delete frontends[name];
    delete feeds[name];
  },
  record: (name, events, size = 0) => frontends[name].record(events, size ? [Buffer.alloc(size)] : []),
  record_all: (name, entries) => Promise.all(entries.map((events) => outcome(CALLS.record, name, events))),
  async cost(name, entries) {
    const [cpu, clock] = [process.cpuUsage(), now()];
    for (const events of entries) await CALLS.record(name, events);
    const {user, system} = process.cpuUsage(cpu);
    return [(user + system) / 1e6 / entries.length, (now() - clock) / 1e3 / entries.length];
  },
  follow(name, position, listeners) {
    const feed = listeners ? frontends[name].followSchool(position, listeners) : frontends[name].follow(position);
    const heard = feeds[name] = [];
    outcome(async () => {
      for await (const news of feed) {
        heard.push(news && [client.positionOf(news), ...(news.heard ?? []).map(({listener}) => listener.actor.person)]);
      }
    }).then((end) => heard.push(end));
  },
  tidy_often() {
    globalThis.setInterval = (call, ms) => interval(call, Math.min(ms, 50));
  },
  // The package's patience is a minute, so the clock runs faster.
  be_impatient(seconds) {
    const begun = now();
    Date.now = () => Math.round(begun + (now() - begun) * 60 / seconds);
  },
  heard: (name) => feeds[name],
  send: (name) => frontends[name].send(),
  refused: (name) => frontends[name].refused().map(({entry, rule}) => [entry, rule]),
  index_of: (name, entry) => Number(frontends[name].answer(entry).index),
  read: async (name) => Number((await frontends[name].read('GetAccess')).index),
  position: (name) => frontends[name].position(),
  listings: (folder) => listings.filter((each) => each === folder).length,
  encode: (name, fields) => client.encode(name, fields).toString('hex'),
  pass_back: (name, hex, as) => client.encode(as, {...client.decode(name, Buffer.from(hex, 'hex'))}).toString('hex'),
  warnings: () => warnings.splice(0),
};

for await (const line of readline.createInterface({input: process.stdin})) {
  const [called, ...given] = JSON.parse(line);
  console.log(JSON.stringify(await outcome(CALLS[called], ...given)));
}
process.exit();
