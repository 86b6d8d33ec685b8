// The teacher's side of a homework that is handed in as photos, by the API, in the school of test_evening.py.
const assert = require('node:assert/strict');

const [TODAY, TOMORROW] = [20261118, 20261119],
	ROLE = 'ROLE_SUBJECT_TEACHER';

async function recordAsTeacher(school, teacher, event, personal) {
	const {status, body} = await school.record(teacher, ROLE, {day: TODAY, ...event}, personal);
	assert.equal(status, 200, body.message);
}

/** Holds a lesson today, and gives a homework for tomorrow. */
async function wantPhotos(school, teacher, {page, slot, text}) {
	const [lesson, work] = [`${page}70${slot}`, `${page}80${slot}`];
	for (const event of [
		{lessonHeld: {lesson, page, slot, topic: 'Скорость'}},
		{workSet: {work, lesson, workKind: 'WORK_KIND_HOMEWORK', weight: 1, marks: 1}},
		{homeworkSet: {lesson, text, dueDay: TOMORROW, work}}
	])
		await recordAsTeacher(school, teacher, event);
	return {page, lesson, work};
}

/** The one HandedInWork, or nothing. */
async function handedIn(school, teacher, {page, work}) {
	const {body} = await school.ask(teacher, 'GetPage', {page, fromDay: TODAY, toDay: TODAY, handedInWork: work});
	return body.workToHandIn.handedIn?.[0];
}

/** The photos as the teacher gets them. */
async function photosOf(school, teacher, work) {
	const photos = [];
	for (const {name, sha256} of (await handedIn(school, teacher, work)).files) {
		const answer = await teacher.request.get(`${school.address}api/files/${Buffer.from(sha256, 'base64').toString('hex')}/${ROLE}`),
			bytes = await answer.body(),
			seen = await teacher.evaluate(async base64 => {
				const picture = await createImageBitmap(new Blob([Uint8Array.from(atob(base64), c => c.charCodeAt(0))])),
					pen = new OffscreenCanvas(picture.width, picture.height).getContext('2d');
				pen.drawImage(picture, 0, 0);
				const [red, , blue] = pen.getImageData(picture.width - 20, 20, 1, 1).data;
				return {width: picture.width, height: picture.height, isTopRed: red > 200 && blue < 50};
			}, bytes.toString('base64'));
		photos.push({name, bytes, ...seen});
	}
	return photos;
}

module.exports = {recordAsTeacher, wantPhotos, handedIn, photosOf};
