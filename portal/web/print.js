// Over a paper (portal/api/print.c): the button that prints. What has just been registered is printed at once.
const button = document.querySelector('button');
button.addEventListener('click', () => print());
if (button.autofocus) print();
