// Moves the clock of a school that later_days.py runs.
const assert = require('node:assert/strict');
const {existsSync, renameSync, writeFileSync} = require('node:fs');
const {setTimeout: pause} = require('node:timers/promises');

/** Waits until the portal answers again. @param {number} ms since 1970 @param {string} address of the portal */
async function moveSchoolTo(ms, address) {
	const file = process.env.ZHURNAL_LATER;
	writeFileSync(`${file}.new`, String(ms));
	renameSync(`${file}.new`, file);
	for (let tries = 0; existsSync(file) || !(await fetch(`${address}health`, {headers: {connection: 'close'}})).ok; tries++) {
		assert.ok(tries < 1200, `waited in vain for the school of ${new Date(ms).toISOString()}`);
		await pause(100);
	}
}

module.exports = {moveSchoolTo};
