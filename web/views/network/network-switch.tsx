/** Switches between the answer's own picture and its network. */
import { isNetwork, networkOf } from '../../questions/network.ts';
import { useExplorer } from '../../state/context.ts';

export function NetworkSwitch() {
  const { state, actions } = useExplorer();
  const { question } = state.value;
  const toggle = () => {
    if (!isNetwork(question)) actions.ask(networkOf(question));
    else if ('ask' in question.of) actions.ask(question.of);
    else actions.goHome();
  };
  return (
    <button type="button" class="button" aria-pressed={isNetwork(question)} onClick={toggle}>
      Network
    </button>
  );
}
