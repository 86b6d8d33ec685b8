// node handing_in.js OUTPUT: the family's side of handing in work, and files in messages. The school is in test_evening.py.
// PICTURES=FOLDER saves the screens.
const assert = require('node:assert/strict');
const {readFileSync} = require('node:fs');
const {cameraPhoto, exif, hasMetadata, pagePhoto} = require('./camera.js');
const {handedIn, photosOf, recordAsTeacher, wantPhotos} = require('./handing_in_lib.js');
const {open, alter, checkScreen, flaws, hold, needs, run, settled, PHONE} = require('./lib.js');
const {count, stored, until} = require('./network.js');
const {cutOff, follow, reconnect, say, shows, stepsIn, texts} = require('./talk_lib.js');

const [UMAR, ALGEBRA, HISTORY, PHYSICS] = ['101', '514', '515', '516'],
	TODAY = 20261118,
	UPLOAD = '**/api/files/ROLE*',
	NO_ROOM = {status: 409, json: {code: 9, ru: 'У школы кончилось место для фото.'}},
	BUSY = {status: 429, json: {code: 8}},
	TOO_MANY = {status: 409, json: {code: 9, ru: 'За один день можно отправить не больше 30 МБ файлов. Попробуйте завтра.'}},
	PDF = Buffer.from('%PDF-1.4 заявление'),
	NOTE = 'Умара выписали, завтра придёт.';

const press = (p, name) => p.getByRole('button', {name}).click();
/** Waits for a text, whatever spaces it has. */
const says = (p, selector, text) => shows(p, selector, new RegExp(text.replaceAll(' ', '\\s*')));
const choose = (p, files) =>
	p.setInputFiles('input[type=file]', Object.entries(files).map(([name, buffer]) => ({name, buffer, mimeType: 'application/octet-stream'})));
const hasPictures = (p, selector, n) => p.waitForFunction(([where, wanted]) => document.querySelectorAll(`${where} img`).length === wanted, [selector, n]);
/** How many rows of the device's stores have a file. */
const storedFiles = p =>
	p.evaluate(async () => (await Promise.all(['entries', 'drafts', 'pages'].map(window.rows))).flat().filter(row => row.blobs?.length).length);
/** Puts a message to the teacher into the queue, and stays on the screen. */
const write = (p, text) =>
	p.evaluate(async words => {
		const [{append, about}, {me}] = await Promise.all(['store', 'me'].map(window.lib));
		append({role: me.role, what: 'Сообщение', events: [{messageSent: {staff: ['201'], textPart: about(me.person, words)}}]});
	}, text);
async function look(p, name) {
	assert.deepEqual(await flaws(p, 'wcag22aa'), [], name);
	if (process.env.PICTURES) await p.screenshot({path: `${process.env.PICTURES}/2-${name}.png`});
}

(async () => {
	const school = await open(process.argv[2]),
		{go, sends} = school,
		{own, read, begin} = stepsIn(school);
	let teacher, pupil, mother, physics;
	async function setUp() {
		[teacher, pupil, mother] = [await own('lapina'), await own('pupil', PHONE), await own('mother', PHONE)];
	}
	const openTask = (p, {work}) => go(p, `task/${UMAR}/${work}/${TODAY}`);
	async function addPage(p, heading) {
		await choose(p, {'стр.jpg': await pagePhoto(p, heading)});
		await says(p, '.task h2', 'Ваша работа: 1 фото');
	}
	async function handIn(p, heading) {
		await addPage(p, heading);
		await sends(p, () => press(p, 'Сдать работу'));
		await says(p, '.verdict', 'Сдано, ждёт проверки');
	}
	async function answer(work, text, again) {
		const {ref} = await handedIn(school, teacher, work),
			personal = text ? [{subject: UMAR, basis: 'BASIS_LAW', text}] : [];
		await recordAsTeacher(school, teacher, {commentAdded: {pupil: UMAR, lesson: work.lesson, answers: ref, again, textPart: personal.length}}, personal);
	}
	const back = p => reconnect(p, /Жд[ёу]т|Записывается/);
	/** The school gets the next entry, but its answer is lost, and so is the network. */
	async function handInUnheard(p, heading) {
		await addPage(p, heading);
		const appends = await hold(p, '**/Append');
		await press(p, 'Сдать работу');
		const route = await appends.next();
		await cutOff(p);
		assert.ok((await route.fetch()).ok());
		await route.abort();
		await says(p, '.task', 'Возможно, работа уже дошла');
	}
	/** Lets the first upload seem to succeed, as if the school had deleted the file since. */
	const loseUpload = p => p.route(UPLOAD, route => route.fulfill({json: {}}), {times: 1});

	const ofWorks = [
		[
			'a pupil hands in photos from the first screen; they arrive small, upright and without metadata',
			async () => {
				physics = await wantPhotos(school, teacher, {page: PHYSICS, slot: 3, text: '№ 412, 415. Решить задачи, сделать <b>проверку</b>.'});
				await go(pupil, 'home');
				await look(pupil, 'home');
				await follow(pupil, pupil.getByRole('link', {name: 'Сдать фото'}));
				assert.deepEqual(await texts(pupil, '.task :is(h1, .lead)'), ['Физика', 'Сдать к четвергу, 19 ноября, до 11:40']);
				await press(pupil, 'Сдать работу');
				await says(pupil, '[role=alert]', 'Сначала добавьте фото');
				await choose(pupil, {'Грозный, дом 5.jpg': await pagePhoto(pupil, '№ 412'), 'снимок.png': await pagePhoto(pupil, '№ 415', 'png')});
				await hasPictures(pupil, '.task', 2);
				await stored(pupil);
				await school.reload(pupil);
				await hasPictures(pupil, '.task', 2);
				await look(pupil, 'attach');
				await checkScreen(pupil, 'chosen photos');
				await choose(pupil, {'IMG_20261118_183000.jpg': await cameraPhoto(pupil)});
				await hasPictures(pupil, '.task', 3);

				const appends = await hold(pupil, '**/Append');
				await press(pupil, 'Сдать работу');
				const route = await appends.next();
				assert.doesNotMatch(await pupil.innerText('.task'), /Сдано/, 'the photos are there, and the entry is not');
				await Promise.all([appends.end(), route.continue()]);
				await says(pupil, '.verdict', 'Сдано, ждёт проверки');
				assert.ok(await pupil.evaluate(() => document.activeElement.closest('.task')), 'the focus stays on the screen');
				await look(pupil, 'handed-in');
				const photos = await photosOf(school, teacher, physics);
				assert.deepEqual(
					photos.map(({name, width, height, isTopRed, bytes}) => [name, width, height, isTopRed, hasMetadata(bytes)]),
					[
						['Фото 1.jpg', 600, 800, false, false],
						['Фото 2.jpg', 600, 800, false, false],
						['Фото 3.jpg', 1200, 1600, true, false]
					]
				);
			}
		],
		[
			'the mother finds the work in the diary, takes it back and sends another; no device stores the photos',
			async () => {
				needs('a pupil hands in');
				await go(mother, `week/${UMAR}/${TODAY}`);
				await follow(mother, mother.getByRole('link', {name: /Сдано,.ждёт/}));
				await hasPictures(mother, '.task', 3);
				await stored(mother);
				assert.deepEqual([await storedFiles(mother), await storedFiles(pupil)], [0, 0]);
				await press(mother, 'Забрать работу');
				await sends(mother, () => press(mother, 'Да, забрать'));
				await says(mother, '.task', 'Добавить фото');
				assert.equal(await handedIn(school, teacher, physics), undefined);
				await handIn(mother, '№ 413');
				await says(mother, '.task h2', 'отправлено родителем');
				await openTask(pupil, physics);
				await Promise.all([pupil.waitForEvent('filechooser'), press(pupil, 'Заменить фото')]);
				await addPage(pupil, '№ 414');
				await sends(pupil, () => press(pupil, 'Сдать работу'));
				await mother.locator('.task h2', {hasText: /родителем/}).waitFor({state: 'detached'});
			}
		],
		[
			'a returned work waits on the first screen until it is handed in again; an accepted or marked one stays as it is',
			async () => {
				needs('the mother finds');
				await answer(physics, 'В № 415 потерян минус. Исправь и сделай <i>проверку</i>.', true);
				await go(pupil, 'home');
				await says(pupil, '.awaits', 'Умар: работу вернули');
				await look(pupil, 'home-returned');
				await follow(pupil, pupil.getByRole('link', {name: /^Открыть: Физика/}));
				await says(pupil, '.due', 'сделай <i>проверку</i>.Лапина В. С.');
				await hasPictures(pupil, '.task', 1);
				await look(pupil, 'returned');
				await checkScreen(pupil, 'a returned work');
				await handIn(pupil, '№ 415 заново');
				await says(pupil, '.verdict', 'Замечание к прежней работе');
				await go(pupil, 'home');
				assert.deepEqual(await texts(pupil, '.awaits'), []);

				await openTask(pupil, physics);
				await answer(physics, 'Теперь верно');
				await says(pupil, '.verdict', 'Работа принята');
				assert.deepEqual(await texts(pupil, '.task .act-of button'), []);
				await recordAsTeacher(school, teacher, {markSet: {pupil: UMAR, work: physics.work, slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 5}}});
				await says(pupil, '.verdict', 'отметка 5');
				await says(pupil, '.verdict', 'Написано до отметки: Теперь верно');
				await look(pupil, 'marked');
				await go(pupil, `week/${UMAR}/${TODAY}`);
				await says(pupil, '.told', '^Замечание к прежней работе: В № 415');
				await says(pupil, '.told', '^Написано до отметки: Теперь верно');
				await go(pupil, 'home');
				await follow(pupil, pupil.locator('.fresh a[href^="#/subject/"]', {hasText: 'Физика'}));
				await says(pupil, 'main small', 'Написано до отметки: В № 415');
			}
		],
		[
			'deleted and hidden photos and a closed journal are said in words',
			async () => {
				needs('a returned work');
				await alter(pupil, 'GetDiary', diary => {
					const files = ['DELETED', 'HIDDEN'].map(state => ({name: 'Фото 1.jpg', state: `ATTACHED_FILE_STATE_${state}`}));
					for (const work of diary.worksToHandIn || []) Object.assign(work, {closed: true, text: undefined, handedIn: [{...work.handedIn[0], state: 'HANDED_IN_STATE_WAITING', files}]});
					return diary;
				});
				await openTask(pupil, physics);
				assert.deepEqual(await texts(pupil, '.task li'), ['Файл уже удалён из журнала.', 'Файл скрыт школой.']);
				await says(pupil, '.task', 'Сдать фото уже нельзя');
				assert.deepEqual(await texts(pupil, '.task button'), []);
				await look(pupil, 'closed');
				// A homework without a text still wants its photos.
				await says(pupil, '.task', 'журнал за этот период закрыт');
				await go(pupil, `week/${UMAR}/${TODAY}`);
				await pupil.locator(`.hand-in a[href*="${physics.work}"]`).first().waitFor({state: 'attached'});
				assert.equal(await pupil.locator(`.hour:has-text("Скорость") .hand-in a[href*="${physics.work}"]`).count(), 0);
				await openTask(pupil, {work: '1'});
				await says(pupil, '.task', 'этот дневник вам закрыт');
			}
		],
		[
			'what is no photo, cannot be opened or is one too many gets its sentence; without a network the work waits, and goes by itself',
			async () => {
				const work = await wantPhotos(school, teacher, {page: ALGEBRA, slot: 6, text: '№ 412, 415. Решить уравнения, сделать проверку.'});
				await openTask(pupil, work);
				await choose(pupil, {'работа.pdf': PDF, 'IMG_1.HEIC': Buffer.concat([Buffer.from('\0\0\0\x18ftypheic'), exif()])});
				await says(pupil, '[role=alert]', '«работа.pdf» – не фото.*«IMG_1.HEIC».*Сохраните его как JPEG');
				const five = await Promise.all([1, 2, 3, 4, 5].map(async n => [`${n}.jpg`, await pagePhoto(pupil, `Страница ${n}`)]));
				await choose(pupil, Object.fromEntries(five));
				await says(pupil, '[role=alert]', '«5.jpg» не добавлен: можно не больше 4 фото');
				await pupil.locator('input[type=file]').evaluate(input => {
					const chosen = new DataTransfer();
					chosen.items.add(new File([Uint8Array.of(255, 216, 255), new Uint8Array(70 << 20)], 'большое.jpg'));
					input.files = chosen.files;
					input.dispatchEvent(new Event('change'));
				});
				await says(pupil, '[role=alert]', 'занимает 70 МБ.*Снимите страницу ещё раз');
				await says(pupil, '.task h2', '4 фото, больше добавить нельзя');
				for (const n of [4, 3]) await press(pupil, `Убрать фото ${n}`);

				await cutOff(pupil);
				await press(pupil, 'Сдать работу');
				await says(pupil, '.unsent', 'ждёт сети');
				await press(pupil, 'Не отправлять');
				await press(pupil, 'Сдать работу');
				await says(pupil, '.unsent', 'ждёт сети');
				await stored(pupil);
				await school.reload(pupil);
				await hasPictures(pupil, '.not-sent', 2);
				await look(pupil, 'offline');
				assert.equal(await handedIn(school, teacher, work), undefined);
				await follow(pupil, pupil.getByRole('link', {name: '‹ Главная'}));
				await says(pupil, '.hand-in', 'Ещё не сдано');
				await reconnect(pupil);
				await says(pupil, '.hand-in', 'Сдано, ждёт проверки');
				assert.equal((await photosOf(school, teacher, work)).length, 2);
				await until(pupil, async () => !(await window.rows('entries')).length);
			},
			true
		],
		[
			'a waiting or refused work keeps its photos and holds up nothing; a photo that the school has lost is uploaded again',
			async () => {
				const work = await wantPhotos(school, teacher, {page: HISTORY, slot: 7, text: 'Таблица по § 12'});
				await openTask(pupil, work);
				await addPage(pupil, '§ 12');
				let upload = BUSY;
				await pupil.context().route(UPLOAD, route => route.fulfill(upload));
				await press(pupil, 'Сдать работу');
				await says(pupil, '.unsent', 'ждёт отправки');
				await sends(pupil, () => write(pupil, 'Фото не уходит'));
				await cutOff(pupil);
				upload = NO_ROOM;
				await write(pupil, 'Можно позже?');
				await reconnect(pupil, /Жд[ёу]т|Записывается/);
				await says(pupil, '.refusal', 'Не сдано: у школы кончилось место для фото.');
				await school.state(pupil, 'Не сдана 1 работа');
				assert.ok((await school.ask(teacher, 'ListMessages', {})).body.messages.some(m => m.text === 'Можно позже?'));
				await stored(pupil);
				await school.reload(pupil);
				await hasPictures(pupil, '.not-sent', 1);
				await look(pupil, 'full');

				await pupil.context().unrouteAll();
				await loseUpload(pupil);
				const refusal = pupil.waitForResponse(r => r.url().endsWith('/Append') && !r.ok());
				await press(pupil, 'Попробовать ещё раз');
				assert.equal((await (await refusal).json()).rule, 'RULE_FILE_NOT_UPLOADED');
				await says(pupil, '.verdict', 'Сдано, ждёт проверки');
				assert.equal((await photosOf(school, teacher, work))[0].width, 600);

				await cutOff(pupil);
				await addPage(pupil, '§ 12, начисто');
				await press(pupil, 'Сдать работу');
				await says(pupil, '.unsent', 'ждёт сети');
				await recordAsTeacher(school, teacher, {markSet: {pupil: UMAR, work: work.work, slot: 1, mark: {markKind: 'MARK_KIND_NUMBER', number: 3}}});
				await reconnect(pupil, /Жд[ёу]т|Записывается/);
				assert.deepEqual(await texts(pupil, '.refusal'), ['Новые фото не сданы: учитель успел проверить прежние фото, и в журнале остались они.']);
				await school.state(pupil, 'Новые фото не сданы');
				await answer(work, 'Перепиши', true);
				await says(pupil, '.task', 'теперь можно сдать их');
				assert.deepEqual(await texts(pupil, '.refusal'), []);
				await press(pupil, 'Попробовать ещё раз');
				await says(pupil, '.verdict', 'Сдано, ждёт проверки');
				await answer(work);
				await says(pupil, '.verdict', 'Работа принята, отметка 3');
			},
			true
		],
		[
			'the family still finds its photos after the teacher has stopped asking for them',
			async () => {
				const work = await wantPhotos(school, teacher, {page: HISTORY, slot: 8, text: 'Карта'});
				await openTask(pupil, work);
				await handIn(pupil, 'Карта');
				await cutOff(pupil);
				await addPage(pupil, 'Карта, начисто');
				await press(pupil, 'Сдать работу');
				await says(pupil, '.unsent', 'ждёт сети');
				const {lessons} = (await school.ask(teacher, 'GetPage', {page: HISTORY, fromDay: TODAY, toDay: TODAY})).body,
					[{ref, text, dueDay}] = lessons.find(l => l.lesson === work.lesson).homework;
				await recordAsTeacher(school, teacher, {homeworkSet: {lesson: work.lesson, text, dueDay}, replaces: ref});
				await reconnect(pupil, /Жд[ёу]т|Записывается/);
				assert.deepEqual(await texts(pupil, '.refusal b'), ['Новые фото не сданы: учитель больше не просит сдать это задание как фото.']);
				await press(pupil, 'Убрать');
				await go(mother, `week/${UMAR}/${TODAY}`);
				await follow(mother, mother.locator(`.what > .hand-in a[href*="${work.work}"]`));
				await hasPictures(mother, '.task', 1);
				await says(mother, '.task', 'больше не просит');
				assert.deepEqual(await texts(mother, '.task .act-of button'), []);
			},
			true
		],
		[
			'a work or a taking back that has waited replaces no newer photos unasked',
			async () => {
				const work = await wantPhotos(school, teacher, {page: HISTORY, slot: 9, text: 'Даты'}),
					isOfMother = async () => !!(await handedIn(school, teacher, work)).byGuardian;
				async function overtake(heading) {
					await addPage(mother, heading);
					await sends(mother, () => press(mother, 'Сдать работу'));
					await back(pupil);
				}
				for (const p of [pupil, mother]) await openTask(p, work);
				await cutOff(pupil);
				await addPage(pupil, 'Черновик');
				await press(pupil, 'Сдать работу');
				await overtake('Начисто');
				await says(pupil, '.refusal', 'Эти фото не сданы: пока эти фото ждали отправки, родитель сдал другие фото.');
				await says(pupil, '.task h2', 'отправлено родителем');
				assert.ok(await isOfMother());
				await look(pupil, 'overtaken');
				await sends(pupil, () => press(pupil, 'Всё равно сдать'));
				assert.ok(!(await isOfMother()));

				await cutOff(pupil);
				await press(pupil, 'Забрать работу');
				await press(pupil, 'Да, забрать');
				await overtake('Ещё раз');
				await says(pupil, '.refusal', 'Забрать работу не удалось: пока отзыв ждал отправки, родитель сдал');
				await press(pupil, 'Оставить как есть');
				await says(pupil, '.task h2', 'отправлено родителем');

				// This one was recorded before the mother's, so there is nothing to decide.
				await handInUnheard(pupil, 'Дошло');
				await overtake('Последнее');
				await school.state(pupil, 'Всё записано');
				assert.ok(await isOfMother());
			},
			true
		],
		[
			'«Не отправлять» leaves no draft of a work that has reached the school',
			async () => {
				const work = await wantPhotos(school, teacher, {page: HISTORY, slot: 10, text: 'Схема'});
				await openTask(pupil, work);
				await handInUnheard(pupil, 'Схема');
				await press(pupil, 'Не отправлять');
				await back(pupil);
				await says(pupil, '.verdict', 'Сдано, ждёт проверки');
				await school.state(pupil, 'Всё записано');
				assert.deepEqual(await texts(pupil, '.task .act-of button'), ['Заменить фото', 'Забрать работу']);
			},
			true
		],
		[
			'the family is warned before it makes a work late',
			async () => {
				const work = await wantPhotos(school, teacher, {page: HISTORY, slot: 11, text: 'План'});
				await openTask(mother, work);
				await handIn(mother, 'План');
				for (const isOver of [false, true]) {
					const warnings = async where => (await texts(mother, `${where} .warn`)).filter(text => /позже срока/.test(text)).length;
					if (isOver) await alter(mother, 'GetDiary', diary => ({...diary, worksToHandIn: diary.worksToHandIn?.map(one => ({...one, dueAtMs: one.handedIn?.[0].recordedAtMs}))}));
					await school.reload(mother);
					await press(mother, 'Забрать работу');
					assert.equal(await warnings('dialog'), +isOver);
					await press(mother, 'Оставить');
					await addPage(mother, 'План, начисто');
					assert.equal(await warnings('.task'), +isOver);
					await press(mother, 'Убрать фото 1');
					await stored(mother);
				}
				await mother.unrouteAll();
			},
			true
		],
		[
			'a pupil who has left the class before the work was due finds it at the lesson that gave it',
			async () => {
				const work = await wantPhotos(school, teacher, {page: HISTORY, slot: 12, text: 'Доклад'}),
					links = mother.locator(`.hand-in a[href*="${work.work}"]`);
				await openTask(mother, work);
				await handIn(mother, 'Доклад');
				// His diary has no later lesson of that page.
				await alter(mother, 'GetDiary', diary => ({...diary, hours: diary.hours?.filter(hour => hour.page !== HISTORY || hour.day <= TODAY)}));
				await go(mother, `week/${UMAR}/${TODAY}`);
				await links.waitFor();
				assert.deepEqual(await texts(mother, `#d${TODAY} .hand-in a[href*="${work.work}"]`), ['Сдано, ждёт проверки']);
				await mother.unrouteAll();
			},
			true
		],
		[
			'a waiting work says that the session has ended',
			async () => {
				needs('a pupil who has left');
				await openTask(pupil, {work: `${HISTORY}8012`});
				await cutOff(pupil);
				await addPage(pupil, 'Доклад, начисто');
				await press(pupil, 'Сдать работу');
				await says(pupil, '.unsent', 'ждёт сети');
				await pupil.context().clearCookies();
				await reconnect(pupil, /Нет.связи/);
				await says(pupil, '.unsent', 'Ещё не сдано: войдите снова, и работа отправится');
			},
			true
		]
	];

	const ofMessages = [
		[
			'the teacher sends a file without a text, and the mother saves it',
			async () => {
				await begin(teacher, 'Мусаев Умар', '7А');
				await choose(teacher, {'Заявление на планетарий.pdf': PDF});
				await says(teacher, '.attached', 'Заявление');
				await sends(teacher, () => press(teacher, 'Отправить'));
				await read(mother, /Сообщение.с.файлом/);
				const [download] = await Promise.all([mother.waitForEvent('download'), press(mother, /Заявление/)]);
				assert.deepEqual(readFileSync(await download.path()), PDF);
			}
		],
		[
			'the mother sends a note, and no refusal costs her text; the class teacher records the illness beside it',
			async () => {
				needs('the teacher sends a file');
				const exceptions = [{pupil: UMAR, code: 'ATTENDANCE_CODE_ABSENT'}];
				await recordAsTeacher(school, teacher, {attendanceTaken: {lesson: '51418', exceptions}});
				await read(mother, /Сообщение.с.файлом/);
				await mother.fill('textarea', NOTE);
				await choose(mother, {'справка.docx': Buffer.from('PK'), 'скан.pdf': Buffer.concat([PDF, Buffer.alloc(3 << 20)])});
				await says(mother, '[role=alert]', 'не фото и не PDF.*занимает 3 МБ, а можно не больше 2 МБ');
				await choose(mother, {'Поликлиника 3.jpg': await pagePhoto(mother, 'Справка')});
				await hasPictures(mother, '.attached', 1);
				await choose(mother, {'Оборот.jpg': await pagePhoto(mother, 'Оборот')});
				await press(mother, 'Убрать: Фото 2.jpg');
				await look(mother, 'file-phone');
				await mother.route(UPLOAD, route => route.fulfill(TOO_MANY), {times: 1});
				await press(mother, 'Отправить');
				await says(mother, '[role=alert]', 'Попробуйте завтра');
				await stored(mother);
				await school.reload(mother);
				assert.equal(await mother.inputValue('textarea'), NOTE);
				await hasPictures(mother, '.attached', 1);
				await loseUpload(mother);
				await say(mother, NOTE);
				await mother.waitForFunction(() => !document.querySelector('textarea').value && document.querySelector('.attached').hidden);

				await read(teacher, /Умара.выписали/);
				await hasPictures(teacher, '.says', 1);
				await says(teacher, '.says .choice', 'Пропуски 18 ноября: причина не указана');
				await says(teacher, '.says .photo', 'Фото.jpg.*Хранится по 18 декабря');
				await look(teacher, 'file');
				await checkScreen(teacher, 'a file in a conversation');
				assert.equal(await storedFiles(teacher), 0);
				const reasons = async () => (await school.ask(teacher, 'GetPerson', {person: UMAR})).body.facts.filter(f => f.event.absenceExcused);
				const [{absenceExcused}] = await sends(teacher, () => press(teacher, 'Отметить: болезнь'));
				assert.deepEqual(absenceExcused, {pupil: UMAR, fromDay: TODAY, toDay: TODAY, absenceReason: 'ABSENCE_REASON_ILLNESS', documentPart: 1});
				await says(teacher, '.says .choice', 'причина записана – болезнь');
				assert.match(JSON.stringify(await reasons()), /Справка из сообщения от 18\sноября/);
				await look(teacher, 'file-excused');
				await teacher.route('**/Append', route => route.fulfill({status: 400, json: {code: 3, ru: 'Так нельзя.'}}), {times: 1});
				await press(teacher, 'Отменить');
				await says(teacher, '.says .choice', 'причина записана.*Так нельзя');
				await sends(teacher, () => press(teacher, 'Отменить'));
				await says(teacher, '.says .choice', 'причина не указана');
				assert.deepEqual(await reasons(), []);
				await sends(teacher, () => press(teacher, 'Отметить: болезнь'));
				await says(teacher, '.says .choice', 'причина записана – болезнь');
				await school.reload(teacher);
				await hasPictures(teacher, '.says', 1);
				await settled(teacher);
				assert.deepEqual(await texts(teacher, '.says .choice'), []);
			},
			true
		],
		[
			'a message with a file waits for the network; if the file is refused then, the text can go alone',
			async () => {
				needs('the mother sends a note');
				await read(mother, /Умара.выписали/);
				await cutOff(mother);
				for (const text of ['Первая страница', 'Вторая страница']) {
					await choose(mother, {'a.jpg': await pagePhoto(mother, text)});
					await hasPictures(mother, '.attached', 1);
					await say(mother, text);
				}
				await stored(mother);
				assert.equal(await count(mother, 'entries'), 2);
				await mother.context().route(UPLOAD, route => route.fulfill(NO_ROOM), {times: 1});
				await reconnect(mother, /Жд[ёу]т|Записывается/);
				await says(mother, '.says', 'кончилось место.*Первая страница');
				await look(mother, 'file-refused');
				await sends(mother, () => press(mother, /Отправить.без.файлов/));
				const {messages} = (await school.ask(teacher, 'ListMessages', {})).body;
				assert.deepEqual(messages.slice(0, 2).map(m => [m.text, m.files?.length]), [['Первая страница', undefined], ['Вторая страница', 1]]);
			},
			true
		]
	];
	const isGood = await run([...ofWorks, ...ofMessages], school.windows, setUp);
	await school.close();
	process.exit(isGood ? 0 : 1);
})();
