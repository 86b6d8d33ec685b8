// Adds what Chrome 98, Firefox 99 and iOS 15.4 lack. Older browsers cannot read the modules, so this script is in ES5.
if (!window.structuredClone || !window.HTMLDialogElement) {
	document.body.innerText =
		'Этот браузер слишком стар для журнала. Обновите его: нужен Chrome 98, Firefox 99, iOS 15.4 или новее.';
	if (window.stop) window.stop();
} else if (!AbortSignal.timeout || ![].findLast) {
	AbortSignal.timeout = function (ms) {
		var timer = new AbortController();
		setTimeout(timer.abort.bind(timer, new DOMException('', 'TimeoutError')), ms);
		return timer.signal;
	};
	Object.defineProperties(Array.prototype, {
		findLastIndex: {
			/** @this {unknown[]} @param {Function} isIt */
			value: function (isIt) {
				for (var i = this.length - 1; i >= 0 && !isIt(this[i], i, this); ) i--;
				return i;
			}
		},
		findLast: {
			/** @this {unknown[]} @param {() => unknown} isIt */
			value: function (isIt) {
				return this[this.findLastIndex(isIt)];
			}
		}
	});
}
