// node push.js OUTPUT HOST: a parent switches notifications on. Prints «mark» or «trial», and reads the push that has reached HOST.
const assert = require('node:assert/strict');
const {createInterface} = require('node:readline');
const {open, flaws, run, needs, PHONE} = require('./lib.js');
const {keys, readPush} = require('../interop/read_push.js');

const [, , output, host] = process.argv;
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();

/** Chromium would subscribe at Google's service. So the page gets the endpoint of the test's own. */
function replacePushService({endpoint, keys: own}) {
	const subscription = {toJSON: () => ({endpoint: endpoint + (localStorage.renewed ?? ''), keys: own}), unsubscribe: async () => localStorage.removeItem('subscribed to')};
	PushManager.prototype.getSubscription = async () => (localStorage['subscribed to'] ? subscription : null);
	PushManager.prototype.subscribe = async ({applicationServerKey}) => {
		localStorage['subscribed to'] = applicationServerKey;
		return subscription;
	};
	const ask = Notification.requestPermission;
	Notification.requestPermission = () => {
		window.hasAsked = true;
		return ask.call(Notification);
	};
}

(async () => {
	// Chromium's shell shows no notifications. The whole browser must reach nothing but this machine.
	const school = await open(output, {
		executablePath: '/usr/bin/chromium',
		args: ['--no-proxy-server', '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1']
	});
	const says = text => parent.waitForSelector(`text=${text}`);
	const devices = async () => (await (await parent.request.get(`${school.address}api/notices`)).json()).push.devices;
	const picture = name => process.env.PICTURES && parent.screenshot({path: `${process.env.PICTURES}/${name}.png`, fullPage: true});
	let parent;
	async function setUp() {
		parent = await school.windows.open({...PHONE, serviceWorkers: 'allow', permissions: ['notifications']});
		await parent.context().addInitScript(replacePushService, {endpoint: `http://${host}/phone`, keys});
		await parent.goto(school.address);
		await school.signIn(parent, 'parent');
		await parent.evaluate(() => navigator.serviceWorker.ready.then(() => {}));
		await school.go(parent, 'notices');
	}
	async function nextPush(cause) {
		console.log(cause);
		const [body, authorization] = JSON.parse((await lines.next()).value);
		return readPush(Buffer.from(body, 'base64'), authorization);
	}
	// Gives the titles of all notifications, once one has this title. Chromium may forget a notification if it is asked for the list
	// while it is about to show that one. So the list is read only after the worker's call has ended.
	async function deliver(data, title) {
		const devtools = await parent.context().newCDPSession(parent),
			known = new Promise(done => devtools.on('ServiceWorker.workerRegistrationUpdated', ({registrations: [one]}) => one && done(one))),
			[worker] = parent.context().serviceWorkers();
		await worker.evaluate(() => {
			const {registration} = self;
			self.hasShown = false;
			registration.showNotification = async (...given) => {
				await Object.getPrototypeOf(registration).showNotification.apply(registration, given);
				self.hasShown = given[1].renotify !== given[1].silent;
			};
		});
		await devtools.send('ServiceWorker.enable');
		await devtools.send('ServiceWorker.deliverPushMessage', {origin: new URL(school.address).origin, registrationId: (await known).registrationId, data});
		await until(() => worker.evaluate(() => self.hasShown), 'the worker to show the push, by day with a sound');
		return until(async () => {
			const titles = await parent.evaluate(async () => (await (await navigator.serviceWorker.ready).getNotifications()).map(one => one.title));
			return titles.includes(title) && titles;
		}, 'a notification');
	}
	async function until(condition, what) {
		for (const end = Date.now() + 90000; Date.now() < end; await parent.waitForTimeout(50)) {
			const value = await condition();
			if (value) return value;
		}
		throw Error(`waited in vain for ${what}`);
	}
	const tests = [
		[
			'the browser is asked only after «Включить»',
			async () => {
				await says('Выключены');
				await picture('push-off');
				assert.equal(await parent.evaluate(() => window.hasAsked || localStorage['subscribed to']), undefined);
				await parent.click('text=Включить');
				await says('Включены');
				await picture('push-on');
				assert.deepEqual(await flaws(parent), []);
				await parent.check('[name$=MARK][value=topics] >> nth=0');
				await says('Записано.');
				await school.reload(parent);
				await says('Включены');
				assert.equal(await parent.locator('text=Выключите и включите снова').count(), 0, 'the device keeps its consent to texts');
			}
		],
		[
			'a trial and a mark are shown, one in place of the other',
			async () => {
				needs('the browser is asked only');
				await parent.click('text=Прислать пробное');
				const trial = await nextPush('trial');
				assert.equal(trial.key, await parent.evaluate(() => localStorage['subscribed to']));
				await deliver(trial.text, 'Уведомления из дневника работают');
				assert.deepEqual(await deliver((await nextPush('mark')).text, 'В дневнике есть новое'), ['В дневнике есть новое']);
			}
		],
		[
			'a click opens the diary, and a push without a text is shown too',
			async () => {
				needs('a trial and a mark');
				const [worker] = parent.context().serviceWorkers();
				// Only a real click may bring a window to the front.
				await worker.evaluate(async () => {
					self.WindowClient.prototype.focus = async () => {};
					const [notification] = await self.registration.getNotifications(),
						click = new self.NotificationEvent('notificationclick', {notification});
					self.dispatchEvent(Object.assign(click, {waitUntil() {}}));
				});
				await parent.waitForURL(`${school.address}#/home`);
				await until(() => worker.evaluate(async () => !(await self.registration.getNotifications()).length), 'the notification to close');
				await deliver('', 'В дневнике есть новое');
				await deliver('3А: уроков нет\nВ школу идти не нужно.\n202612163А', '3А: уроков нет');
				const shown = await deliver('3А: уроки всё же будут\nПриходить к 8:30.\n202612163А', '3А: уроки всё же будут');
				assert.deepEqual(shown.sort(), ['3А: уроки всё же будут', 'В дневнике есть новое'], 'a changed day replaces only its own');
			}
		],
		[
			'the app subscribes again when the browser has replaced or dropped its subscription',
			async () => {
				needs('the browser is asked only');
				const [{topics}] = await devices();
				await school.go(parent, 'home');
				for (const how of ['replaced', 'dropped']) {
					await parent.evaluate(what => {
						localStorage.renewed = what;
						if (what === 'dropped') localStorage.removeItem('subscribed to');
					}, how);
					await school.reload(parent);
					await until(async () => (await devices())[0].address.includes(how), 'the new address');
					const chosen = (await devices()).map(device => device.topics);
					assert.deepEqual(chosen, [topics]);
				}
			}
		],
		[
			'the subscription outlives a session that has run out, and ends with the next sign-out',
			async () => {
				needs('the browser is asked only');
				await parent.context().clearCookies();
				await parent.reload();
				await school.signIn(parent, 'parent');
				await until(async () => (await devices())[0].isOfSession, 'the subscription to move');
				await parent.click('.me summary');
				await parent.click('text=Выйти');
				await parent.waitForFunction(() => !localStorage['subscribed to']);
				await school.signIn(parent, 'parent');
				await until(async () => !(await devices()).length, 'the subscription to end');
			},
			'a read may be under way when the session ends'
		],
		[
			'«Выключить» ends it in the journal and in the browser',
			async () => {
				await school.go(parent, 'notices');
				await parent.click('text=Включить');
				await parent.click('text=Выключить');
				await says('Выключены');
				assert.deepEqual([await devices(), await parent.evaluate(() => localStorage['subscribed to'])], [[], undefined]);
			}
		],
		[
			'a browser that has forbidden them, and an iPhone, are told what to do',
			async () => {
				await parent.evaluate(() => Object.defineProperty(Notification, 'permission', {value: 'denied'}) && 0);
				await school.go(parent, 'notices');
				await says('Браузер запретил уведомления');
				await parent.evaluate(() => delete window.PushManager && (navigator.standalone = false));
				await school.go(parent, 'notices');
				await says('На iPhone нужен ещё один шаг');
				await picture('push-iphone');
			}
		]
	];
	await run(tests, school.windows, setUp);
	await school.close();
	process.stdin.destroy();
})();
