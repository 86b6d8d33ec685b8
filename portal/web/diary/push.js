// Notifications on this device, by Web Push: the browser's subscription, and its part of «Уведомления».
import {LEVEL_OF_FAMILIES, LEVEL_OF_SIGNATURES} from '../lib/levels.js';
import {button, fill, h} from '../lib/ui.js';
import {notices, send} from '../lib/api.js';
import {about, append} from '../lib/store.js';
import {me} from '../lib/me.js';
import {alert, attempt} from '../lib/form.js';
import {storeName} from '../lib/place.js';
import {inTime} from '../lib/vault.js';

/** @typedef {{address: string, code: string, device: number, withDayTexts?: boolean}} Device */
/** @typedef {{topics: string[], digestTopics: string[], digestHour: number}} Wishes */
/** @typedef {Device & Wishes & {isOfSession: boolean}} Subscription */
/** @typedef {{key: string, devices: Subscription[], nextDevice: number}} Pushes As GET /api/notices has them. */

export const PUSH = 'NOTICE_CHANNEL_PUSH';
const FAMILY = ['ROLE_GUARDIAN', 'ROLE_PUPIL'],
	STAFF = ['ROLE_SUBJECT_TEACHER', 'ROLE_SUBSTITUTE', 'ROLE_CLASS_TEACHER', 'ROLE_HEAD', 'ROLE_DEPUTY', 'ROLE_SECRETARY'];
/** @param {string[]} roles */
const heldOf = roles => roles.find(role => me.roles.includes(role));
/** The roles in which this person may subscribe. */
export const familyRole = () => heldOf(FAMILY),
	staffRole = () => (me.level >= LEVEL_OF_SIGNATURES ? heldOf(STAFF) : undefined);
/** Whether a push may say how a child's day has changed. The person reads that before switching pushes on. */
const hasDayTexts = () => me.level >= LEVEL_OF_FAMILIES && !!familyRole();
// This key tells app.js whether a sign-in concerns this module. It stores what remember() has noted.
const MARK = storeName('push');

const manager = async () => {
	const registration = navigator.serviceWorker && (await inTime(navigator.serviceWorker.getRegistration()));
	return registration?.active ? registration.pushManager : undefined;
};
const ofBrowser = () => inTime(manager().then(pushManager => pushManager?.getSubscription()));
/** @param {PushSubscription} subscription */
function addressOf(subscription) {
	const {endpoint, keys} = subscription.toJSON();
	return `${endpoint} ${keys?.p256dh} ${keys?.auth}`;
}

/** This needs no network. The push service then answers 410, which also ends the subscription in the journal. */
export async function unsubscribe() {
	await (await ofBrowser())?.unsubscribe();
	localStorage.removeItem(MARK);
}

/**
 * The journal ends a subscription that the push service knows no more. So this device notes what the person has chosen.
 * @param {Wishes & {address: string, withDayTexts?: boolean}} subscription
 */
export function remember({address, topics, digestTopics, digestHour, withDayTexts}) {
	localStorage[MARK] = JSON.stringify({person: me.person, address, topics, digestTopics, digestHour, withDayTexts});
}

/** @param {Device & Wishes} subscription */
function record({address, device, topics, digestTopics, digestHour, code, withDayTexts}) {
	const role = familyRole() ?? staffRole(),
		addressPart = about(me.person, address, 'BASIS_CONSENT');
	if (role) append({role, what: 'Уведомления', events: [{subscriptionSet: {channel: PUSH, device, topics, digestTopics, digestHour, code, withDayTexts, addressPart}}]});
}

/**
 * Subscribes again if the browser has replaced or dropped this person's subscription.
 * @param {Pushes} pushes
 * @param {PushSubscription | null | void} present
 * @returns {Promise<Subscription | undefined>}
 */
async function renew({key, devices, nextDevice}, present) {
	const before = JSON.parse(localStorage[MARK] ?? '{}');
	if (before.person !== me.person || Notification.permission !== 'granted' || (present && addressOf(present) === before.address)) return undefined;
	const subscription = present || (await (await manager())?.subscribe({userVisibleOnly: true, applicationServerKey: key}));
	if (!subscription) return undefined;
	const address = addressOf(subscription),
		{code} = await send('notices/push', {address});
	return {...before, channel: PUSH, device: nextDevice, ...devices.find(old => old.address === before.address), address, code, isOfSession: false};
}

/**
 * Returns this browser's subscription. That of an expired session is moved to the current session, so that it ends with it.
 * @param {Pushes} pushes
 */
export async function ownSubscription(pushes) {
	const present = await ofBrowser().catch(() => {}),
		listed = present ? pushes.devices.find(({address}) => address === addressOf(present)) : undefined,
		own = listed ?? (await renew(pushes, present));
	if (own) remember(own);
	if (own && !own.isOfSession) record(own);
	return own;
}

/** Runs at the app's start. It ends no subscription, because a new one may still wait in the queue. */
export async function followBrowser() {
	const {push} = await notices();
	if (push) await ownSubscription(push);
}

/** Runs after a sign-in. Pushes of another person's subscription, or of an ended one, must no longer arrive here. */
export async function followSession() {
	const {push} = await notices();
	if (push && !(await ownSubscription(push))) await unsubscribe();
}

/** @returns {Promise<Device | undefined>} nothing if the person has not allowed it */
async function subscribe() {
	// Safari asks for the permission only right after a tap.
	if ((await Notification.requestPermission()) !== 'granted') return undefined;
	const pushManager = await manager();
	if (!pushManager) throw Error('Журнал ещё загружается на это устройство. Попробуйте через минуту.');
	// Another device may have subscribed since this screen was opened.
	const {key, nextDevice} = (await notices()).push;
	// An earlier subscription may be for another key or another person.
	await unsubscribe();
	const subscription = await pushManager.subscribe({userVisibleOnly: true, applicationServerKey: key}).catch(() => {
			throw Error('Браузер не связался со своей службой уведомлений. Попробуйте позже или в другом браузере.');
		}),
		address = addressOf(subscription);
	localStorage[MARK] = 1;
	return {address, device: nextDevice, code: (await send('notices/push', {address})).code, withDayTexts: hasDayTexts() || undefined};
}

/** Why this browser cannot subscribe, as a title and a text. @returns {string[] | undefined} */
function obstacle() {
	if ('PushManager' in window && 'Notification' in window) {
		return Notification.permission === 'denied' ? ['Браузер запретил уведомления', 'Разрешите их в настройках этого сайта.'] : undefined;
	}
	// Only Safari has `standalone`, and of its devices only iPhone and iPad have a touch screen.
	if (!('standalone' in navigator && navigator.maxTouchPoints)) return ['Этот браузер не показывает уведомлений', 'Попробуйте другой браузер.'];
	return navigator.standalone
		? ['На iPhone нужна iOS 16.4 или новее', 'Обновите систему, чтобы получать уведомления на этом телефоне.']
		: ['На iPhone нужен ещё один шаг', 'Нажмите «Поделиться», затем «На экран „Домой“» и откройте дневник оттуда. Нужна iOS 16.4 или новее.'];
}

const wording = () =>
	hasDayTexts()
		? 'Если день изменится, придёт класс и что изменилось: «3А: в среду уроков нет». В остальных случаях только «В дневнике есть новое». Имён и отметок там нет.'
		: `Придёт только «${familyRole() ? 'В дневнике есть новое' : 'В журнале есть новое'}», без имён и отметок.`;

/**
 * Switches this device on and off.
 * @param {{now?: {address: string, withDayTexts?: boolean}, say: HTMLElement}} way
 * @param {(to?: Device) => Promise<void>} put records the subscription or its end, and sets way.now
 */
export function deviceBox(way, put) {
	const box = h('div'),
		title = matchMedia('(pointer: coarse)').matches ? 'На этом телефоне' : 'На этом компьютере';
	const turn = attempt(async () => {
		fill(way.say);
		if (way.now) {
			await put();
			await unsubscribe().catch(() => {});
		} else {
			const to = await subscribe();
			if (to) await put(to);
			else if (!obstacle()) throw Error('Нажмите «Включить» ещё раз и разрешите браузеру показывать уведомления.');
		}
		draw();
		box.querySelector('[type=submit]')?.focus();
	});
	const sendTrial = attempt(async () => {
		await send('notices/push', {address: way.now?.address, trial: true});
		fill(way.say, 'Пробное уведомление отправлено.');
	});
	function draw() {
		const [why, advice] = (!way.now && obstacle()) || [];
		if (why) return fill(box, h('div.obstacle', h('h2', why), h('p', advice)));
		const state = way.now ? ['✓ Включены. ', button('Прислать пробное', sendTrial, 'button.quiet')] : 'Выключены';
		return fill(
			box,
			h(
				'form',
				{onsubmit: turn},
				h('div.pair', h('div', h('h2', title), h('small', state)), h(way.now ? 'button.quiet' : 'button.go', {type: 'submit'}, way.now ? 'Выключить' : 'Включить')),
				!way.now && h('small', wording(), ' Это сообщение идёт через зарубежный сервер браузера.'),
				way.now && !way.now.withDayTexts && hasDayTexts() && h('small', 'Выключите и включите снова, чтобы уведомление называло класс и то, как изменился его день.'),
				alert()
			)
		);
	}
	draw();
	return box;
}
