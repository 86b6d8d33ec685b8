// What the package throws.

/** Its text says what to do. */
export class Failure extends Error {
  /** The node's status, such as 'PERMISSION_DENIED'. Empty if no node has given one. */
  code = '';
  /** The number of the rule that an entry breaks. 0 without a verdict. */
  rule = 0;
  /** The sentence for the teacher. Only a verdict has one. */
  russian = '';
  /** The id of the entry, if it is in the outbox. */
  entry = '';
}

/** The entry is set aside, and later entries go on. */
export class Refused extends Failure {}

/** The request is wrong, so it was neither saved nor sent. */
export class Invalid extends Failure {}

/** No node has served for a minute. */
export class Unavailable extends Failure {
  code = 'UNAVAILABLE';
}
