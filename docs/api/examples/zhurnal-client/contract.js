// The messages of the contract, by their names, and those that an error of gRPC carries.
import fs from 'node:fs';
import path from 'node:path';
import {fileURLToPath} from 'node:url';
import grpc from '@grpc/grpc-js';
import protobuf from 'protobufjs';
import {Failure, Invalid} from './errors.js';
import {check} from './fields.js';

/** @typedef {import('./index.js').Message} Message */

// The tarball has the contract inside. In a copy of the examples it stands beside this folder.
const PROTO = ['proto', '../proto'].map((name) => fileURLToPath(new URL(name, import.meta.url))).find(fs.existsSync);

if (!PROTO) throw new Failure('The contract is missing. Copy the folder proto of zhurnal beside the examples');
const contract = new protobuf.Root();
/** @param {string} _ @param {string} name */
contract.resolvePath = (_, name) => path.join(PROTO, name);
for (const folder of ['google/rpc', 'zhurnal/v1']) {
  const names = fs.readdirSync(path.join(PROTO, folder)).filter((name) => name.endsWith('.proto'));
  contract.loadSync(names.map((name) => `${folder}/${name}`));
}
contract.resolveAll();

/** @param {string} name */
export function kind(name) {
  const found = contract.lookup(name.includes('.') ? name : `zhurnal.v1.${name}`);
  if (!(found instanceof protobuf.Type)) throw new Invalid(`the contract has no ${name}. Correct the name`);
  return found;
}

/** @param {string} name @param {Uint8Array} bytes @returns {any} */
export const decode = (name, bytes) => kind(name).toObject(kind(name).decode(bytes), {longs: String, defaults: true});

/** @param {string} name @param {Message} fields */
export function encode(name, fields) {
  check(kind(name), fields, name);
  return Buffer.from(kind(name).encode(kind(name).fromObject(fields)).finish());
}

/** The messages of this kind that an error carries. @param {any} error @param {string} name @returns {Message[]} */
export function details(error, name) {
  const [status = Buffer.of()] = error.metadata?.get('grpc-status-details-bin') ?? [];
  /** @type {Message[]} */
  const all = decode('google.rpc.Status', status).details;
  return all.filter((each) => each.type_url.endsWith(`/${kind(name).fullName.slice(1)}`))
    .map((each) => decode(name, each.value));
}

/** Turns an error of gRPC into one of the package. Other errors pass on. @param {any} error */
export function failureOf(error) {
  if (!error.metadata) throw error;
  const russian = details(error, 'google.rpc.LocalizedMessage').find((each) => each.locale === 'ru')?.message ?? '';
  return Object.assign(new Failure(russian || error.details),
    {code: grpc.status[error.code], rule: Number(details(error, 'Verdict')[0]?.rule ?? 0), russian: String(russian)});
}
