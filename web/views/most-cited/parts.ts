export { Stage as Picture } from '../../map/stage.tsx';
export { MostCitedPanel as Panel, why } from './panel.tsx';
