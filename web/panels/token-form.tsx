/** Asks for the token that changes need, stores it in this browser, and then calls `onToken`. */
import { keepToken } from '../api/storage.ts';
export function TokenForm({ onToken, why }: { readonly onToken: () => void; readonly why: string }) {
  const submit = (event: SubmitEvent): void => {
    event.preventDefault();
    const token = String(new FormData(event.currentTarget as HTMLFormElement).get('token')).trim();
    if (token === '') return;
    keepToken(token);
    onToken();
  };
  return (
    <form class="change-form" onSubmit={submit}>
      <label>
        {why} It is the value of STEMMA_TOKEN; this browser keeps it.
        <input name="token" type="password" autocomplete="off" />
      </label>
      <button type="submit" class="button is-main">
        Go on
      </button>
    </form>
  );
}
