// Checks scripts and style sheets against the oldest browsers that the manual names, by MDN's compatibility tables.
//
//   node .ci/browsers.cjs API FILE...     (make lint-scripts)
//
// API is the file that api-types.cjs has written. With it, a field of an answer is not taken for a feature of browsers.
// Prints each feature that one of these browsers lacks, and exits with 1 if there is any.
const fs = require('node:fs');
const path = require('node:path');
const tables = require('@mdn/browser-compat-data');
const postcss = require('postcss');
const ts = require('typescript');
const {paths} = require('./tsconfig.json').compilerOptions;

const OLDEST = {chrome: '98', firefox: '99', safari_ios: '15.4'};

// portal/web/oldest.js adds these to pages, but not to the service worker.
const ADDED = ['AbortSignal.timeout', '.findLast', '.findLastIndex'];
const ALLOWED = new Set([
	// The code asks whether the browser has these.
	...['AbortSignal.any', 'Notification', 'Notification.permission', 'Notification.requestPermission'],
	...['.pushManager', '.getSubscription', '.subscribe', '.unsubscribe', '.toJSON'],
	// Without these a picture, a field or a printed page only looks worse.
	...['.imageSmoothingQuality', 'cursor', 'resize', 'field-sizing', 'overscroll-behavior'],
	...['@page', 'page', 'break-before', 'break-after', 'zoom']
]);

const versionOf = text => {
	const [major, minor = 0] = text.replace('≤', '').split('.').map(Number);
	return major * 100 + minor;
};
const isIn = (support, version) =>
	!support.flags && !support.prefix && !support.alternative_name &&
	typeof support.version_added === 'string' && versionOf(support.version_added) <= version &&
	!(support.version_removed && versionOf(support.version_removed) <= version);
const browsersWithout = feature =>
	Object.entries(OLDEST)
		.filter(([name, version]) => ![feature.__compat.support[name]].flat().some(s => isIn(s, versionOf(version))))
		.map(pair => pair.join(' '));

let faults = 0;
// A name may stand for several features. It is a fault only if all of them are missing somewhere.
function checkFeature(place, name, ...candidates) {
	const lacks = candidates.filter(feature => feature?.__compat).map(browsersWithout);
	if (!lacks.length || lacks.some(browsers => !browsers.length) || ALLOWED.has(name)) return;
	if (ADDED.includes(name) && !place.includes('/sw.js:')) return;
	console.log(`${place}: error: ${name} is missing in ${lacks[0].join(', ')}`);
	faults++;
}

// ---- scripts ----

const {builtins, regular_expressions: patterns, classes} = tables.javascript;
const OBJECTS = {...tables.api, ...builtins};
const ownOf = (object, name) => (object && Object.hasOwn(object, name) ? object[name] : undefined);
const memberOf = (object, name) => ownOf(object, name) || ownOf(object, `${name}_static`);

// The interfaces of the browser that a type is or extends. TypeScript's library names them as MDN does.
function interfacesOf(type, checker) {
	if (type.isUnionOrIntersection()) return type.types.flatMap(one => interfacesOf(one, checker));
	const symbol = checker.getApparentType(type).getSymbol(),
		declared = symbol && checker.getDeclaredTypeOfSymbol(symbol),
		name = symbol?.name.replace(/^Readonly|Constructor$/, '').replace(/^\w+Iterator$/, 'Iterator');
	return [ownOf(OBJECTS, name), ...(declared?.getBaseTypes() || []).flatMap(base => interfacesOf(base, checker))];
}
// Much of the code has no types. There a name is looked up in the objects that such code usually handles.
const objectsNamed = pattern => Object.keys(OBJECTS).filter(name => pattern.test(name)).map(name => OBJECTS[name]);
const CALLED = objectsNamed(/Element$|^(Array|String|Set|Map|Promise|Blob|Response|ReadableStream|AbortSignal)$/),
	READ = objectsNamed(/^(HTML\w*)?Element$/);
function guessesFor(node) {
	if (ts.isCallExpression(node.parent) && node.parent.expression === node) return CALLED;
	return ['role', 'ready'].includes(node.name.text) ? [] : READ; // Our own objects have these too.
}
function checkScripts(api, files) {
	const options = {allowJs: true, target: ts.ScriptTarget.ESNext, types: [], baseUrl: __dirname, paths},
		program = ts.createProgram([api, ...files], options),
		checker = program.getTypeChecker(),
		isOfBrowser = node =>
			checker.getSymbolAtLocation(node)?.declarations?.some(d => program.isSourceFileDefaultLibrary(d.getSourceFile()));
	function visit(node, source) {
		const place = () => `${path.relative('.', source.fileName)}:${source.getLineAndCharacterOfPosition(node.getStart(source)).line + 1}`;
		if (ts.isPropertyAccessExpression(node)) {
			const {expression, name: {text: name}} = node,
				type = checker.getTypeAtLocation(expression),
				global = ts.isIdentifier(expression) && isOfBrowser(expression) && ownOf(OBJECTS, expression.text),
				owners = global ? [global] : type.flags & ts.TypeFlags.Any ? guessesFor(node) : interfacesOf(type, checker);
			checkFeature(place(), `${global ? expression.text : ''}.${name}`, ...owners.map(owner => memberOf(owner, name)));
			return visit(expression, source);
		}
		if (ts.isIdentifier(node) && !ts.isPropertyAssignment(node.parent) && isOfBrowser(node))
			checkFeature(place(), node.text, ownOf(OBJECTS, node.text), ownOf(OBJECTS.Window, node.text));
		if (ts.isClassStaticBlockDeclaration(node)) checkFeature(place(), 'static {}', classes.static.initialization_blocks);
		if (ts.isLiteralExpression(node) && /\(\?<[=!]/.test(node.text)) checkFeature(place(), '(?<', patterns.lookbehind_assertion);
		if (ts.isRegularExpressionLiteral(node) && /\/[a-z]*v[a-z]*$/.test(node.text)) checkFeature(place(), '/v', builtins.RegExp.unicodeSets);
		if (ts.isStringLiteralLike(node) && node.text.includes(':has(')) checkFeature(place(), ':has', tables.css.selectors.has);
		return ts.forEachChild(node, child => visit(child, source));
	}
	for (const file of files) visit(program.getSourceFile(file), program.getSourceFile(file));
}

// ---- style sheets ----

const {properties, selectors, types, 'at-rules': atRules} = tables.css;
const functionsNamed = (name, table = types) =>
	Object.entries(table).flatMap(([key, inner]) => (key === '__compat' ? [] : key === name ? [inner] : functionsNamed(name, inner)));

function checkDeclaration(place, {prop, value}) {
	const property = ownOf(properties, prop);
	checkFeature(place, prop, property);
	if (ALLOWED.has(prop)) return;
	for (const [, word, opens] of value.replace(/"[^"]*"|'[^']*'/g, '').matchAll(/(?<![\w-])([a-z][a-z-]*)(\(?)/g))
		checkFeature(place, opens ? `${word}()` : `${prop}: ${word}`, ...(opens ? functionsNamed(word) : [ownOf(property, word)]));
	if (/\d[dsl]v([hwib]|min|max)\b/.test(value)) checkFeature(place, 'the unit dvh', types.length.viewport_percentage_units_dynamic);
	if (/\dr?lh\b/.test(value)) checkFeature(place, 'the unit lh', types.length.lh);
}
// A browser that does not know a value takes the one before it, and skips what @supports denies.
const hasFallback = node => node.type === 'decl' && node.prev()?.prop?.replace('-webkit-', '') === node.prop;
const isGuarded = node => !!node && (node.name === 'supports' || isGuarded(node.parent));
function checkStyles(file) {
	postcss.parse(fs.readFileSync(file, 'utf8')).walk(node => {
		const place = `${file}:${node.source.start.line}`;
		if (hasFallback(node) || isGuarded(node)) return;
		if (node.type === 'decl' && node.parent.type === 'rule') checkDeclaration(place, node);
		if (node.type === 'atrule') checkFeature(place, `@${node.name}`, ownOf(atRules, node.name));
		if (node.name === 'media' && /[<>]/.test(node.params)) checkFeature(place, '@media (a < b)', atRules.media.range_syntax);
		if (node.type !== 'rule') return;
		if (node.parent.type === 'rule') checkFeature(place, 'a rule in a rule', selectors.nesting);
		for (const [, name] of node.selector.matchAll(/:([a-z][a-z-]*)/g)) checkFeature(place, `:${name}`, ownOf(selectors, name));
	});
}

const [api, ...files] = process.argv.slice(2);
checkScripts(api, files.filter(file => file.endsWith('.js')));
files.filter(file => file.endsWith('.css')).forEach(checkStyles);
process.exitCode = faults ? 1 : 0;
