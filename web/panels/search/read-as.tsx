/** Above the answer to a request that asks for several things: how it was read, and its other parts. */
import { useExplorer } from '../../state/context.ts';

export function ReadAs() {
  const { request, actions } = useExplorer();
  if (request.value === null) return null;
  const [answered, ...others] = request.value;
  return (
    <aside class="read-as" aria-label="Your request">
      <p dir="auto">
        <span class="muted">Read as:</span> {answered!.said}
      </p>
      {others.map((other) => (
        <p key={other.said} dir="auto">
          <span class="muted">You also asked:</span>{' '}
          <button
            type="button"
            class="link-button"
            onClick={() => actions.askSaid(other, [answered!, ...others.filter((each) => each !== other)])}
          >
            {other.said}
          </button>
        </p>
      ))}
    </aside>
  );
}
