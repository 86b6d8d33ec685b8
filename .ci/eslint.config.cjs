// ESLint's recommended rules. The portal's scripts are modules for browsers. Tests run in Node.js, and hand some of
// their functions to a browser.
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

module.exports = [
	configs.recommended,
	{files: ['portal/**'], languageOptions: {ecmaVersion: 2022, sourceType: 'module', globals: globals.browser}},
	{files: ['portal/**'], rules: {'no-restricted-syntax': ['error', COMMENT_IN_TEXT, LEVEL_AS_NUMBER]}},
	{files: ['portal/web/oldest.js'], languageOptions: {ecmaVersion: 5, sourceType: 'script'}},
	{files: ['tests/**/*.{js,cjs}', '.ci/**'], languageOptions: {sourceType: 'commonjs'}},
	{ignores: ['portal/**'], languageOptions: {globals: {...globals.node, ...globals.browser}}}
];
