// node first-pages.js OUTPUT: bytes and time of each role's first page. OUTPUT is what lifelike.sh has printed.
const {open} = require('./lib.js');

(async () => {
	const school = await open(process.argv[2]);
	await school.firstPages(15);
	await school.close();
})();
