// Safari deletes all that a site has stored after seven days of use without a visit. It spares an app on the home screen.
import {h} from './ui.js';

/** Every browser on an iPhone is Safari inside. @returns {HTMLElement | false} */
export const safariAdvice = () =>
	/Apple/.test(navigator.vendor) &&
	!matchMedia('(display-mode: standalone)').matches &&
	h(
		'p.warn',
		'Если неделю не открывать журнал, Safari может стереть страницы и ждущие записи. Когда всё будет записано, поставьте ' +
			'журнал на экран «Домой»: там этого не бывает.'
	);
