/** What `views.ts` fetches with the first answer of this kind. */
export { PlanPanel as Panel, why } from './panel.tsx';
export { PlanPicture as Picture } from './picture.tsx';
