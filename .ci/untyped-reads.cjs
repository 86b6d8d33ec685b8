// Counts the reads of a property that tsc cannot check, because the object is `any` or Record<string, any>. It fails if the
// portal's checked scripts have more of them than a file allows.
//
//   node .ci/untyped-reads.cjs TSCONFIG LIMIT_FILE     (make lint-scripts)
const fs = require('node:fs');
const path = require('node:path');
const ts = require('typescript');

const [tsconfig, limitFile] = process.argv.slice(2);
const config = ts.parseJsonConfigFileContent(ts.readConfigFile(tsconfig, ts.sys.readFile).config, ts.sys, path.resolve(tsconfig, '..'));
const program = ts.createProgram(config.fileNames, config.options);
const checker = program.getTypeChecker();

/** @param {ts.Type | undefined} type */
const isAny = type => !!type && (type.flags & ts.TypeFlags.Any) !== 0;

/** @param {ts.PropertyAccessExpression} read */
function isUntyped(read) {
	const type = checker.getNonNullableType(checker.getTypeAtLocation(read.expression));
	return isAny(type) || (!type.getProperty(read.name.text) && isAny(type.getStringIndexType()));
}

/** @param {ts.Node} node @param {ts.PropertyAccessExpression[]} found */
function readsIn(node, found = []) {
	if (ts.isPropertyAccessExpression(node)) found.push(node);
	ts.forEachChild(node, child => void readsIn(child, found));
	return found;
}

/** @param {ts.PropertyAccessExpression} read */
function lineOf(read) {
	const file = read.getSourceFile();
	const {line} = file.getLineAndCharacterOfPosition(read.name.getStart());
	return `${file.fileName.replace(/.*\/(portal\/web\/)/, '$1')}:${line + 1}: ${read.name.text}\n`;
}

/** .ci/lint-scripts has marked the old scripts. @param {ts.SourceFile} file */
const isChecked = file => file.fileName.includes('/portal/web/') && !file.text.startsWith('// @ts-nocheck');

const reads = program.getSourceFiles().flatMap(file => (isChecked(file) ? readsIn(file) : []));
const untyped = reads.filter(isUntyped);
const list = path.join(path.dirname(tsconfig), 'untyped-reads.txt');
fs.writeFileSync(list, untyped.map(lineOf).join(''));

const limit = Number(fs.readFileSync(limitFile, 'utf8').replace(/^#.*/gm, ''));
const counted = `${untyped.length} of ${reads.length} property reads in the checked scripts are untyped`;
if (untyped.length < limit) {
	console.log(`${counted}. Lower the number in ${limitFile} from ${limit} to ${untyped.length}.`);
} else if (untyped.length !== limit) {
	console.log(`${counted}, and ${limitFile} allows ${limit}. tsc cannot see a misspelt name in such a read.`);
	console.log(`Give types to the objects that your change reads: see "Types" in portal/web/README.md. ${list} lists the reads.`);
	process.exitCode = 1;
}
