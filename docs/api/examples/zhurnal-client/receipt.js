// Checks that a receipt is of one's own draft. docs/internals/formats.md#hashes defines the hashes.
import {createHash, verify} from 'node:crypto';
import fs from 'node:fs';
import {Failure, decode, encode} from './index.js';

const [GROUP, COMMAND] = [1, 1];

/** @param {Buffer[]} parts */
const sha256 = (...parts) => createHash('sha256').update(Buffer.concat(parts)).digest();
/** @param {string} text */
const base64 = (text) => Buffer.from(text, 'base64');

/** A big-endian integer of so many bytes. @param {number} size @param {number|string} value */
function integer(size, value) {
  return Buffer.from(BigInt.asUintN(8 * size, BigInt(value)).toString(16).padStart(2 * size, '0'), 'hex');
}

/** The exact bytes of the draft in an Entry or an AppendRequest. Both have it as field 1. @param {Buffer} encoded */
function draftOf(encoded) {
  try {
    return Buffer.from(decode('Entry', encoded).draft);
  } catch {
    return Buffer.of();
  }
}

/**
 * What the entry's leaf hashes: made of the own draft, what the leader has added, and the answer of Append.
 * @param {Buffer} draft @param {Buffer} added @param {import('./index.js').Message} answer
 */
export function leafData(draft, added, {index, verdict: v}) {
  const bare = Buffer.concat([encode('Entry', {draft}), added]);
  if (!draft.equals(draftOf(bare))) { // Of two fields with one number the last counts.
    throw new Failure('what the node has added is damaged, or has a second draft. Tell the auditor');
  }
  const verdict = [integer(1, v.outcome), integer(4, v.rule), integer(4, v.event), integer(8, v.school),
    integer(8, v.schoolIndex), v.schoolChain, integer(8, v.firstIndex), integer(4, v.events.length)];
  for (const each of v.events) verdict.push(integer(1, each.timeliness), integer(8, each.dueAtMs), integer(4, each.warnings));
  return Buffer.concat([integer(4, GROUP), integer(8, index), integer(1, COMMAND), sha256(bare), sha256(...verdict)]);
}

/**
 * RFC 9162, section 2.1.3.2. null: the path does not fit a tree of this size.
 * @param {Buffer} data @param {number} position @param {number} size @param {Buffer[]} path
 */
function rootOf(data, position, size, path) {
  let [root, last] = [sha256(Buffer.of(0), data), size - 1];
  const rise = () => ([position, last] = [Math.floor(position / 2), Math.floor(last / 2)]);
  for (const other of path) {
    if (last === 0) return null;
    while (position === last && position % 2 === 0) rise();
    root = position % 2 ? sha256(Buffer.of(1), other, root) : sha256(Buffer.of(1), root, other);
    rise();
  }
  return last === 0 ? root : null;
}

/**
 * By a key of log.pub that has the name of the checkpoint's cluster. Other lines are those of witnesses.
 * @param {string} checkpoint @param {string} signatures @param {string} keys
 */
function isSigned(checkpoint, signatures, keys) {
  for (const [, name, id, key] of keys.matchAll(/^(zhurnal\/\w+)\+(\w+)\+(\S+)/gm)) {
    for (const [, signer, text] of signatures.matchAll(/^— (\S+) (\S+)$/gm)) {
      if (checkpoint.startsWith(`${name}/`) && signer === name && base64(text).toString('hex', 0, 4) === id) {
        const jwk = {kty: 'OKP', crv: 'Ed25519', x: base64(key).toString('base64url', 1)};
        return verify(null, Buffer.from(checkpoint), {key: jwk, format: 'jwk'}, base64(text).subarray(4));
      }
    }
  }
  return false;
}

/**
 * Needs no node. `data` is from leafData(), and `keys` is the text of log.pub.
 * @param {string} receipt @param {Buffer} data @param {string} school @param {string} keys
 */
export function checkReceipt(receipt, data, school, keys) {
  const parts = receipt.match(/^c2sp\.org\/tlog-proof@v1\nextra (.+)\nindex (\d{1,15})\n((?:.+\n)*)\n((.+)\n(\d{1,15})\n(.+)\n)\n([^]+)/);
  if (!parts) throw new Failure('the receipt is damaged. Ask another node');
  const [, extra, position, path, checkpoint, origin, size, root, signatures] = parts;
  if (!base64(extra).equals(data)) throw new Failure('the receipt is not of this draft. Keep both, and tell the auditor');
  const hashes = path.split('\n').slice(0, -1).map(base64);
  if (+position >= +size || !rootOf(data, +position, +size, hashes)?.equals(base64(root))) {
    throw new Failure('the path of the receipt does not lead to its checkpoint. Ask another node');
  }
  if (origin.split('/')[2] !== school || !isSigned(checkpoint, signatures, keys)) {
    throw new Failure('no key of log.pub has signed the receipt for this school. Is your log.pub the newest?');
  }
}

/**
 * Returns the receipt of an entry of the outbox, after it has checked it.
 * @param {import('./index.js').Frontend} frontend @param {string} entry @param {string} keys
 */
export async function getReceipt(frontend, entry, keys) {
  const answer = frontend.answer(entry);
  const proof = await frontend.read('GetProof', {receiptOf: answer.index, withAdded: true, withCosignatures: true});
  const draft = draftOf(fs.readFileSync(frontend.file(`${entry}.request`)));
  checkReceipt(proof.receipt, leafData(draft, proof.added, answer), frontend.who.school, keys);
  return String(proof.receipt);
}
