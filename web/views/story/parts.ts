/** What `views.ts` fetches with the first answer of this kind. */
export { StoryPanel as Panel, why } from './panel.tsx';
export { StoryPicture as Picture } from './picture.tsx';
