// Photos as a phone makes them, drawn in a page of the test.

// The APP1 segment of a camera that was held upright at 43° north, with the time of the photo.
function exif(orientation = 6) {
	const u16 = n => Buffer.from([n >> 8, n & 255]),
		u32 = n => Buffer.concat([u16(n >> 16), u16(n & 0xffff)]),
		field = (tag, type, count, value) => [u16(tag), u16(type), u32(count), value];
	const tiff = Buffer.concat([
		...[Buffer.from('MM\0*'), u32(8), u16(3)],
		...field(0x0112, 3, 1, u32(orientation << 16)), // Orientation
		...field(0x0132, 2, 20, u32(50)), // DateTime
		...field(0x8825, 4, 1, u32(70)), // GPSInfo
		...[u32(0), Buffer.from('2026:12:17 10:42:00\0'), u16(2)],
		...field(1, 2, 2, Buffer.from('N\0\0\0')),
		...field(2, 5, 3, u32(100)),
		...[0, 43, 1, 19, 1, 4, 1].map(u32)
	]);
	return Buffer.concat([u16(0xffe1), u16(tiff.length + 8), Buffer.from('Exif\0\0'), tiff]);
}
// A photo of 3200 × 2400 pixels that lies on its side: its red half is the top.
async function cameraPhoto(p) {
	const url = await p.evaluate(() => {
		const canvas = Object.assign(document.createElement('canvas'), {width: 3200, height: 2400}),
			pen = canvas.getContext('2d');
		for (const [x, colour] of ['red', 'blue'].entries()) {
			pen.fillStyle = colour;
			pen.fillRect(x * 1600, 0, 1600, 2400);
		}
		return canvas.toDataURL('image/jpeg');
	});
	const jpeg = Buffer.from(url.split(',')[1], 'base64');
	return Buffer.concat([jpeg.subarray(0, 2), exif(), jpeg.subarray(2)]);
}

/** An upright page of an exercise book with this heading, as a small JPEG or PNG. It has the same metadata, but no orientation. */
async function pagePhoto(p, heading, type = 'jpeg') {
	const url = await p.evaluate(
		([text, kind]) => {
			const canvas = Object.assign(document.createElement('canvas'), {width: 600, height: 800}),
				pen = canvas.getContext('2d');
			pen.fillStyle = '#f3f1e7';
			pen.fillRect(0, 0, 600, 800);
			Object.assign(pen, {fillStyle: '#2b3f94', font: 'italic 44px serif'});
			for (const [i, line] of [text, 'v = s : t', 's = 120 м, t = 8 с', 'Ответ: 15 м/с'].entries()) pen.fillText(line, 60, 110 + 80 * i);
			return canvas.toDataURL(`image/${kind}`);
		},
		[heading, type]
	);
	const bytes = Buffer.from(url.split(',')[1], 'base64');
	return type === 'png' ? Buffer.concat([bytes, exif(1)]) : Buffer.concat([bytes.subarray(0, 2), exif(1), bytes.subarray(2)]);
}
/** Whether the bytes have anything of exif(). */
const hasMetadata = bytes => ['Exif', '2026:12:17'].some(text => bytes.includes(text));

module.exports = {cameraPhoto, exif, hasMetadata, pagePhoto};
