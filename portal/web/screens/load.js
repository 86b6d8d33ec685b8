// «Загрузить список». «Итоги года» takes the same steps, so they are in import/.
export {loadList as default} from '../import/list.js';
