export { Stage as Picture } from '../../map/stage.tsx';
export { MostCitedPanel as Panel } from './panel.tsx';
