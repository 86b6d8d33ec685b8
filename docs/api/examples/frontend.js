// The name that zhurnal-client had in release 0.3.0. The path is relative, so the program's package.json needs no change.
export * from './zhurnal-client/index.js';
