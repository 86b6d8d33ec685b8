// Reads a push as a push service and a browser do, with none of the portal's code. The browser is that of RFC 8291 §5.
// node read_push.js BODY AUTHORIZATION prints what it has read as JSON. BODY is in base64.
const assert = require('node:assert/strict');
const crypto = require('node:crypto');
const ece = require('http_ece');

const bytes = (/** @type {string} */ text) => Buffer.from(text, 'base64url');
const privateKey = crypto.createECDH('prime256v1');
privateKey.setPrivateKey(bytes('q1dXpw3UpT5VOmu_cf_v6ih07Aems3njxI-JWgLcM94'));
const keys = {p256dh: privateKey.getPublicKey('base64url'), auth: 'BTBZMqHH6r4Tts7J_aSIgg'};

/** Throws if the token's signature or the body is wrong. @param {Buffer} body @param {string} authorization */
function readPush(body, authorization) {
	const [, head, claims, signature, key] = /^vapid t=([\w-]+)\.([\w-]+)\.([\w-]+), k=([\w-]+)$/.exec(authorization) || [],
		[x, y] = [1, 33].map(at => bytes(key).toString('base64url', at, at + 32)),
		signer = crypto.createPublicKey({format: 'jwk', key: {kty: 'EC', crv: 'P-256', x, y}});
	assert.deepEqual(JSON.parse(`${bytes(head)}`), {typ: 'JWT', alg: 'ES256'});
	assert(crypto.verify('sha256', Buffer.from(`${head}.${claims}`), {key: signer, dsaEncoding: 'ieee-p1363'}, bytes(signature)));
	const text = `${ece.decrypt(body, {version: 'aes128gcm', privateKey, authSecret: keys.auth})}`;
	return {text, key, claims: JSON.parse(`${bytes(claims)}`)};
}

if (require.main === module) console.log(JSON.stringify(readPush(Buffer.from(process.argv[2], 'base64'), process.argv[3])));
module.exports = {keys, readPush};
