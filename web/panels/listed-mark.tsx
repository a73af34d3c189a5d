/** Marks a paper that a reading list names. */
export function ListedMark() {
  return (
    <span role="img" aria-label="on a reading list" title="On a reading list">
      ★{' '}
    </span>
  );
}
