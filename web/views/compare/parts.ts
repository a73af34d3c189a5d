/** What `views.ts` fetches with the first answer of this kind. */
export { ComparePanel as Panel, why } from './panel.tsx';
export { ComparePicture as Picture } from './picture.tsx';
