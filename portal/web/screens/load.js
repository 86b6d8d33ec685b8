// «Загрузить список». «Итоги года» takes the same steps, so they are in load/.
export {loadList as default} from '../load/list.js';
