// node lost_portal.js PLAN: the browser of lost_portal.py.
const assert = require('node:assert/strict');
const {launch, settled} = require('../browser/windows.js');
const {plan, have, startSwitchboard, ready, visit, recordMark} = require('../browser/switchboard.js');

(async () => {
	const [windows, board] = await Promise.all([launch(), startSwitchboard()]),
		teacher = await visit(windows, 'teacher');
	// With sub-names the main name stays with the lost machine, which is the worst case. Without them the app gets the best
	// one: new connections reach another machine at once, and all old ones end with the mark's first attempt.
	if (!plan.hasSubNames) teacher.on('requestfailed', r => r.url().endsWith('/Append') && board.set('a', 'refusing'));
	async function measure(state) {
		board.set('a', 'well');
		board.main = 'a';
		await teacher.reload();
		await ready(teacher);
		await settled(teacher);
		await have(`lose ${state}`);
		const began = performance.now();
		board.set('a', state);
		if (!plan.hasSubNames) board.main = 'b';
		assert.equal(await recordMark(teacher, ++plan.marks), 'recorded');
		const seconds = (performance.now() - began) / 1000;
		await have('mend');
		return seconds.toFixed(1);
	}
	for (const state of ['refusing', 'silent']) {
		const times = [];
		for (let round = 0; round < plan.rounds; round++) times.push(await measure(state));
		console.log(`${plan.hasSubNames ? 'with' : 'without'} sub-names, a ${state} machine: ${times.join(', ')} s`);
	}
	await windows.close();
	process.exit(0);
})();
