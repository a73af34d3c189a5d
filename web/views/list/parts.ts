/** What `views.ts` fetches with the first answer of this kind. */
export { Stage as Picture } from '../../map/stage.tsx';
export { ListPanel as Panel, why } from './panel.tsx';
