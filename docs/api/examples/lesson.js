import {createHash, randomInt} from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {Failure, Frontend} from 'zhurnal-client';
import {getReceipt} from 'zhurnal-client/receipt';

const HELP = `A teacher's front end for her first page. Each command first sends what waits in the folder outbox-SCHOOL.

  lesson.js record TOPIC MARK [FILE]  records a lesson, a mark for the first pupil, and homework with the file
  lesson.js correct MARK              corrects the mark of today's last lesson
  lesson.js show                      prints today's lessons
  lesson.js follow                    prints each change, until Ctrl-C
  lesson.js receipt [ENTRY]           checks and prints the receipt of an entry of the outbox, or of its newest

  ZHURNAL_ENDPOINTS  the nodes: HOST:PORT,HOST:PORT
  ZHURNAL_TLS        the folder with ca.pem, frontend.pem, frontend.key and log.pub
  ZHURNAL_SCHOOL     the id of the school
  ZHURNAL_TEACHER    the id of the teacher`;
const FILE_MAX = 10 << 20;

/** @typedef {import('zhurnal-client').Message} Message */

/** @param {string} name */
function setting(name, form = /./) {
  const value = process.env[name] ?? '';
  if (!form.test(value)) throw new Failure(`set ${name}, as --help says`);
  return value;
}

/** @param {string} text @returns {Message} */
function markOf(text) {
  if (!/^[2-5]$/.test(text)) throw new Failure(`a mark is 2, 3, 4 or 5, not '${text}'`);
  return {markKind: 'MARK_KIND_NUMBER', number: Number(text)};
}

/** @param {Frontend} frontend @returns {Promise<[number, Message]>} */
async function readToday(frontend) {
  const day = (await frontend.read('GetAccess')).today; // The school's day, which need not be that of this computer.
  for (const {page} of (await frontend.read('ListPages')).pages) {
    const shown = await frontend.read('GetPage', {page, fromDay: day, toDay: day});
    if (shown.pupils.length) return [day, shown];
  }
  throw new Failure('this teacher has no page with pupils today. Set ZHURNAL_TEACHER to another');
}

/** @param {Frontend} frontend @param {string} topic @param {string} mark */
async function record(frontend, topic, mark, file = '') {
  const size = file ? fs.statSync(file).size : 0;
  if (file && (size === 0 || size > FILE_MAX)) throw new Failure('a file has from 1 byte to 10 MiB. Choose another');
  const files = file ? [fs.readFileSync(file)] : [];
  const [day, page] = await readToday(frontend);
  const days = (Date.parse(String(day).replace(/(....)(..)/, '$1-$2-')) - Date.parse('2020-01-01')) / 864e5;
  const lesson = days * 2 ** 38 + randomInt(2 ** 38);
  const slot = (page.lessons.at(-1)?.slot ?? 0) + 1; // The bell after today's last lesson.
  const attachments = files.map(
    (data) => ({name: path.basename(file), sha256: createHash('sha256').update(data).digest(), size: data.length}));
  const entry = await frontend.record([
    {day, lessonHeld: {lesson, page: page.page, slot, topic}},
    {day, attendanceTaken: {lesson}},
    {day, markSet: {lesson, pupil: page.pupils[0].person, slot: 1, mark: markOf(mark)}},
    {day, homeworkSet: {lesson, text: 'Повторить тему', attachments}},
  ], files);
  console.log(`entry ${entry} has index ${frontend.answer(entry).index}`);
}

/** @param {Frontend} frontend @param {string} mark */
async function correct(frontend, mark) {
  const [day, page] = await readToday(frontend);
  const {lesson, marks: [old] = []} = page.lessons.at(-1) ?? {};
  if (!old) throw new Failure("today's last lesson has no mark. Record one first");
  const entry = await frontend.record([{day, replaces: old.ref, correctionReason: 'CORRECTION_REASON_SLIP',
    markSet: {lesson, pupil: old.pupil, slot: old.slot, mark: markOf(mark)}}]);
  console.log(`entry ${entry} has index ${frontend.answer(entry).index}`);
}

/** @param {Frontend} frontend */
async function show(frontend) {
  const [day, page] = await readToday(frontend);
  const lines = [`${page.className}, ${page.subjectName}, ${day}`];
  for (const lesson of page.lessons) {
    const words = [`${lesson.slot}.`, lesson.topic];
    for (const {mark} of lesson.marks) words.push(mark.number);
    for (const {attachments} of lesson.homework) for (const {name} of attachments) words.push(name);
    lines.push(words.join(' '));
  }
  for (const line of lines) console.log(line.replace(/\p{C}/gu, ' ')); // People's text must not steer the terminal.
}

/** @param {Frontend} frontend */
async function follow(frontend) {
  const position = await frontend.position();
  console.log(`following after ${position}`);
  for await (const news of frontend.follow(position)) {
    if (news === null) {
      console.log('the journal was restored: read all anew');
    } else {
      const kinds = new Set(news.changes.map((/** @type {Message} */ change) => change.kind));
      console.log(`index ${news.index}: kinds ${[...kinds].sort().join(' ')}`);
    }
  }
}

/** @param {Frontend} frontend */
async function receipt(frontend, entry = frontend.entries('answer').at(-1)) {
  if (!entry) throw new Failure('the outbox has no recorded entry. Record one first');
  const keys = fs.readFileSync(path.join(setting('ZHURNAL_TLS'), 'log.pub'), 'utf8');
  process.stdout.write(await getReceipt(frontend, entry, keys));
}

/** Each command, with the least and the most words behind it. @type {Map<string, [Function, number, number]>} */
const COMMANDS = new Map(Object.entries(
  {record: [record, 2, 3], correct: [correct, 1, 1], show: [show, 0, 0], follow: [follow, 0, 0], receipt: [receipt, 0, 1]}));

/** @param {string[]} words */
async function main(name = '', ...words) {
  const [command, least = 0, most = 0] = COMMANDS.get(name) ?? [];
  if (!command || words.length < least || words.length > most) {
    (name === '--help' ? console.log : console.error)(HELP);
    return name === '--help' ? 0 : 2;
  }
  try {
    const school = setting('ZHURNAL_SCHOOL', /^\d+$/);
    const frontend = new Frontend(setting('ZHURNAL_ENDPOINTS').split(','), setting('ZHURNAL_TLS'), `outbox-${school}`,
      school, {person: setting('ZHURNAL_TEACHER', /^\d+$/), role: 'ROLE_SUBJECT_TEACHER'});
    await frontend.send();
    await command(frontend, ...words);
    return 0;
  } catch (/** @type {any} */ error) {
    if (!(error instanceof Failure || error.syscall)) throw error;
    console.error(error.message + (error.syscall ? '. Check the arguments and the variables' : ''));
    return 1;
  }
}

process.exitCode = await main(...process.argv.slice(2));
// grpc-js does not close a connection whose TLS handshake a stopped node never answers, so Node.js would wait for it.
process.stdout.write('', () => process.stderr.write('', () => process.exit()));
