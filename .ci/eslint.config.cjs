// ESLint's recommended rules. The portal's scripts are modules for browsers. Tests run in Node.js, and hand some of
// their functions to a browser.
const {readFileSync} = require('node:fs');
const {configs} = require('@eslint/js');
const globals = require('globals');

const COMMENT_IN_TEXT = {
	selector: String.raw`TemplateElement[value.raw=/\n\s*\x2f(\x2f|\*\*)/]`,
	message: 'portal/http/embed.sh would take this line of a text for a comment, and leave it out.'
};

const LEVEL_AS_NUMBER = {
	selector: 'BinaryExpression[right.value>1]:matches([left.name=/level$/i], [left.property.name=/level$/i])',
	message: 'Compare a feature level with its name from lib/levels.js.'
};

const OWN_REDRAW = [
	{selector: 'MemberExpression[property.name=replaceChildren]', message: 'Draw a box anew by fill() of lib/ui.js.'},
	{
		selector: ':matches(VariableDeclarator[init.type!=/Function/], AssignmentExpression[left.type=Identifier]) [property.name=activeElement]',
		message: 'Do not remember the focus: fill() of lib/ui.js keeps it. See "Redrawing" in portal/web/README.md.'
	}
];
// Of all rules, only those of redrawing hold for the old scripts.
const OLD_SCRIPTS = readFileSync(`${__dirname}/old-scripts`, 'utf8').match(/^portal\/.*\.js$/gm);

module.exports = [
	{...configs.recommended, ignores: OLD_SCRIPTS},
	{files: ['portal/**'], languageOptions: {ecmaVersion: 2022, sourceType: 'module', globals: globals.browser}},
	{files: ['portal/**'], rules: {'no-restricted-syntax': ['error', COMMENT_IN_TEXT, LEVEL_AS_NUMBER, ...OWN_REDRAW]}},
	{files: OLD_SCRIPTS, rules: {'no-restricted-syntax': ['error', ...OWN_REDRAW]}},
	{files: ['portal/web/lib/redraw.js'], rules: {'no-restricted-syntax': ['error', COMMENT_IN_TEXT]}},
	{files: ['portal/web/oldest.js'], languageOptions: {ecmaVersion: 5, sourceType: 'script'}},
	{files: ['tests/**/*.{js,cjs}', '.ci/**'], languageOptions: {sourceType: 'commonjs'}},
	{ignores: ['portal/**'], languageOptions: {globals: {...globals.node, ...globals.browser}}}
];
