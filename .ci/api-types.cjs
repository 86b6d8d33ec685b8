// Prints the messages of the contract as TypeScript's namespace Api, in the JSON that proto/codec/json.h describes.
//
//   node .ci/api-types.cjs FILE.proto...     (the files are in proto/zhurnal/v1/)
const path = require('node:path');
const protobuf = require('protobufjs');

const CONTRACT = path.join(__dirname, '..', 'proto');

// JSON has bytes in base64, and 64-bit numbers as strings.
/** @param {protobuf.Field} field */
function valueType(field) {
	if (field.resolvedType) return field.resolvedType.fullName.replace('.zhurnal.v1.', '');
	if (field.type === 'bool') return 'boolean';
	return field.type.endsWith('32') ? 'number' : 'string';
}

// JSON leaves out each field that has its default value. Only the contract's comments say which ids, numbers, texts and
// messages are always there. So these are declared as present: otherwise nearly every read would need a cast.
/** @param {protobuf.Field} field */
function fieldLine(field) {
	const isOptional = field.repeated || field.partOf || field.type === 'bool';
	return `\t${field.name}${isOptional ? '?' : ''}: ${valueType(field)}${field.repeated ? '[]' : ''};`;
}

/** @param {protobuf.ReflectionObject} declared @returns {string[]} */
function linesOf(declared) {
	if (declared instanceof protobuf.Enum) {
		const names = Object.keys(declared.values).map(name => `'${name}'`);
		return [`type ${declared.name} = ${names.join(' | ')};`];
	}
	if (declared instanceof protobuf.Service) {
		const methods = declared.methodsArray.map(
			method => `\t${method.name}: {request: ${method.requestType}; answer: ${method.responseType}};`
		);
		return [`interface ${declared.name} {`, ...methods, '}'];
	}
	const lines = [`interface ${declared.name} {`, ...declared.fieldsArray.map(fieldLine), '}'];
	const inner = declared.nestedArray.flatMap(linesOf);
	return inner.length > 0 ? [...lines, `namespace ${declared.name} {`, ...inner, '}'] : lines;
}

const root = new protobuf.Root();
root.resolvePath = (importer, file) => (importer ? path.join(CONTRACT, file) : path.resolve(file));
root.loadSync(process.argv.slice(2)).resolveAll();
console.log('// Generated from proto/zhurnal/v1/ by .ci/api-types.cjs.\ndeclare namespace Api {');
console.log(root.lookup('zhurnal.v1').nestedArray.flatMap(linesOf).join('\n'));
console.log('}');
