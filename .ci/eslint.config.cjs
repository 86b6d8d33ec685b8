// ESLint's recommended rules. The portal's scripts are modules for browsers. Tests run in Node.js, and hand some of
// their functions to a browser.
const {configs} = require('@eslint/js');
const globals = require('globals');

module.exports = [
	configs.recommended,
	{files: ['portal/**'], languageOptions: {sourceType: 'module', globals: globals.browser}},
	{files: ['tests/**/*.{js,cjs}', '.ci/**'], languageOptions: {sourceType: 'commonjs'}},
	{ignores: ['portal/**'], languageOptions: {globals: {...globals.node, ...globals.browser}}}
];
