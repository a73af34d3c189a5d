/** What `views.ts` fetches with the first answer of this kind. */
export { PathPanel as Panel, why } from './panel.tsx';
export { PathPicture as Picture } from './picture.tsx';
