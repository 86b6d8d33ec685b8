// Checks the names and numbers in a request, because protobufjs drops or changes wrong ones without a word.
import protobuf from 'protobufjs';
import {Invalid} from './errors.js';

const ANSWER_FIELDS_MIN = 3; // A message with fewer fields is easily written by chance.

/** @type {Set<string>} */
const warned = new Set();

/** Whether so many letters can be added, dropped, changed or swapped to make one word of the other.
 * @param {string} a @param {string} b @param {number} slips @returns {boolean} */
function isNear(a, b, slips) {
  if (a === b) return true;
  if (!slips || Math.abs(a.length - b.length) > slips) return false;
  let same = 0;
  while (a[same] === b[same]) same++;
  const isSwap = a[same] === b[same + 1] && a[same + 1] === b[same];
  return [[1, 0], [0, 1], [1, 1], ...(isSwap ? [[2, 2]] : [])]
    .some(([left, right]) => isNear(a.slice(same + left), b.slice(same + right), slips - 1));
}

/** The name in the message that this key most resembles. @param {protobuf.Type} type @param {string} key */
function resembled(type, key) {
  const plain = (/** @type {string} */ name) => name.toLowerCase().replace(/[-_ ]/g, '');
  return [0, 1, 2].map((slips) => Object.keys(type.fields).find(
    (name) => (slips < 2 || name.length >= 8) && isNear(plain(key), plain(name), slips))).find(Boolean);
}

/** Whether the object has this key because it is, or copies, another message that decode() has made.
 * @param {protobuf.Type} type @param {object} fields @param {string} key */
function isOfAnswer(type, fields, key) {
  return type.parent?.nestedArray.some((other) => {
    if (!(other instanceof protobuf.Type && Object.hasOwn(other.fields, key))) return false;
    const always = other.fieldsArray.filter((field) => !field.partOf);
    return always.length >= ANSWER_FIELDS_MIN && always.every((field) => field.name in fields);
  });
}

/** @param {protobuf.Type} type @param {object} fields @param {string} key @param {string} path */
function checkUnknown(type, fields, key, path) {
  const meant = resembled(type, key);
  if (meant && !isOfAnswer(type, fields, key)) throw new Invalid(`${path}.${key} is no field. Write ${meant}`);
  if (warned.has(`${type.fullName}.${key}`)) return;
  warned.add(`${type.fullName}.${key}`);
  console.warn(`${path}.${key} is no field of ${type.name}, and is not sent`);
}

/** protobufjs would make 0 of '2027-01-12', and another id of an id with a line break.
 * @param {protobuf.Field} field @param {any} value @param {string} path */
function checkValue({type, long, resolvedType}, value, path) {
  if (value === undefined || value === null) return;
  if (!/int|fixed/.test(type) || resolvedType) {
    check(resolvedType, value, path);
  } else if (typeof value === 'object' ? !(long && 'low' in value)
    : !Number.isFinite(Number(value)) || (long && typeof value === 'string' && !/^-?\d+$/.test(value))) {
    throw new Invalid(`${path} cannot be ${JSON.stringify(String(value))}. Give a number, or a text of digits alone`);
  }
}

/** @param {protobuf.Type|protobuf.Enum|null} type @param {any} value @param {string} path */
export function check(type, value, path) {
  if (value === undefined || value === null) return;
  if (type instanceof protobuf.Enum && !Number.isInteger(value) && !Object.hasOwn(type.values, value)) {
    throw new Invalid(`${path} cannot be ${value}. Write one of ${Object.keys(type.values).join(', ')}`);
  }
  if (!(type instanceof protobuf.Type)) return;
  if (typeof value !== 'object' || Array.isArray(value)) throw new Invalid(`${path} is one ${type.name}. Give an object`);
  for (const [key, each] of Object.entries(value)) {
    if (Object.hasOwn(type.fields, key)) {
      const field = type.fields[key];
      if (!field.repeated) checkValue(field, each, `${path}.${key}`);
      else if (Array.isArray(each)) each.forEach((item, at) => checkValue(field, item, `${path}.${key}[${at}]`));
      else if (each) throw new Invalid(`${path}.${key} is a list. Give an array`);
    } else if (!(Object.hasOwn(type.oneofs ?? {}, key) && (each === undefined || typeof each === 'string'))) {
      checkUnknown(type, value, key, path); // The generated types let the name of a oneof say which field is set.
    }
  }
}
