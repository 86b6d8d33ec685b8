// ESLint's recommended rules. The portal's scripts are modules for browsers. Tests run in Node.js, and hand some of
// their functions to a browser.
const {configs} = require('@eslint/js');
const globals = require('globals');

module.exports = [
	configs.recommended,
	{files: ['portal/**'], languageOptions: {ecmaVersion: 2022, sourceType: 'module', globals: globals.browser}},
	{files: ['portal/web/oldest.js'], languageOptions: {ecmaVersion: 5, sourceType: 'script'}},
	{files: ['tests/**/*.{js,cjs}', '.ci/**'], languageOptions: {sourceType: 'commonjs'}},
	{ignores: ['portal/**'], languageOptions: {globals: {...globals.node, ...globals.browser}}}
];
