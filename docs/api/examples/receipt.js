// The name that zhurnal-client/receipt had in release 0.3.0.
export * from './zhurnal-client/receipt.js';
