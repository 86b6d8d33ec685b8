// The line that says that the journal was restored. It is no dialog: somebody may be typing.
import {h, small} from './ui.js';

document
	.querySelector('header.bar')
	.before(
		h(
			'output.old',
			h('span', 'Журнал восстановлен после сбоя. Последние записи могли пропасть: проверьте их.'),
			small('Обновить', () => location.reload())
		)
	);
