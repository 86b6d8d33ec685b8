// npm runs this before it packs this folder or links to it. It adds the contract, and generates the types.
// `node prepare.js FOLDER` only writes the types of the messages there, for the lint.
import {spawnSync} from 'node:child_process';
import fs from 'node:fs';
import {createRequire} from 'node:module';
import path from 'node:path';
import {fileURLToPath} from 'node:url';

const HERE = path.dirname(fileURLToPath(import.meta.url));
const CONTRACT = path.join(HERE, '../../../../proto');
// It is not among the devDependencies, because the tutorial's `npm install` would then fetch it too.
const TYPESCRIPT = 'typescript@5.9.3';
const TSC = 'typescript/bin/tsc';
const GENERATOR = '@grpc/proto-loader/build/bin/proto-loader-gen-types.js';
const require = createRequire(import.meta.url);

/** @param {string} text @returns {never} */
function fail(text) {
  console.error(text);
  process.exit(1);
}

/** @param {string} program @param {string[]} words @param {string} advice */
function run(program, words, advice = 'The types could not be generated. Install the tarball instead') {
  if (spawnSync(program, words, {cwd: HERE, stdio: ['ignore', 2, 2]}).status !== 0) fail(advice);
}

/** The path of an installed tool, or an empty text. @param {string} name */
function find(name) {
  const places = require.resolve.paths(name) ?? [];
  return places.map((place) => path.join(place, name)).find(fs.existsSync) ?? '';
}

/** @param {string} folder @param {RegExp} pattern */
function filesIn(folder, pattern) {
  return fs.readdirSync(folder).filter((name) => pattern.test(name)).map((name) => path.join(folder, name));
}

/** @param {string} out */
function generateTypes(out) {
  fs.rmSync(out, {recursive: true, force: true});
  // The paths are relative, because the generator writes them into its comments.
  const files = filesIn(path.join(CONTRACT, 'zhurnal/v1'), /\.proto$/).map((file) => path.relative(CONTRACT, file));
  run(process.execPath, [find(GENERATOR), '--longs=String', '--defaults', '--includeComments', '--grpcLib=@grpc/grpc-js',
    '--importFileExtension=.js', '--includeDirs', path.relative(HERE, CONTRACT), '--outDir', out, ...files]);
  for (const unused of filesIn(out, /\.ts$/)) fs.rmSync(unused);
}

function prepare() {
  // npm installs no dependencies for a folder outside the program's own. The options undo those of the outer npm.
  if (![TSC, GENERATOR, '@grpc/grpc-js'].every(find)) {
    run('npm', ['install', '--prefix', HERE, '--global=false', '--no-save', '--ignore-scripts', TYPESCRIPT],
      `The build needs ${TYPESCRIPT} and the package's dependencies. Let npm reach a registry, or install the tarball`);
  }
  for (const old of filesIn(HERE, /^proto$|\.d\.ts$/)) fs.rmSync(old, {recursive: true});
  for (const folder of ['google', 'zhurnal/v1']) {
    fs.cpSync(path.join(CONTRACT, folder), path.join(HERE, 'proto', folder), {recursive: true});
  }
  generateTypes(path.join(HERE, 'types'));
  const tsc = [find(TSC), '--strict', '--module', 'nodenext', '--declaration', '--skipLibCheck'];
  // An enum is also a value, so the types become modules that a program can import.
  const messages = filesIn(path.join(HERE, 'types/zhurnal/v1'), /\.ts$/);
  run(process.execPath, [...tsc, '--noCheck', ...messages]);
  for (const file of messages) fs.rmSync(file);
  run(process.execPath, [...tsc, '--allowJs', '--emitDeclarationOnly', ...filesIn(HERE, /^(?!prepare\.).*\.js$/)]);
}

if (process.argv[2]) {
  generateTypes(path.resolve(process.argv[2]));
} else if (fs.existsSync(path.join(CONTRACT, 'zhurnal/v1'))) {
  prepare();
} else if (!['proto', '../proto'].some((place) => fs.existsSync(path.join(HERE, place)))) {
  // A copy of the examples has the contract beside this folder, and needs no types.
  fail('The contract is missing. Install this folder from within a clone of zhurnal, or install the tarball');
}
