import { useCallback, useRef, useState } from 'preact/hooks';
import { addressOf, selectionsIn } from './address.ts';

/** What the user has selected in the run on display, by the name of the state. */
const kept = new Map<string, unknown>();

let onChange = () => {};

/** Browsers limit how often a page may change its address. */
const ADDRESS_DELAY_MILLIS = 150;

/**
 * Takes the selections from the page's address, and keeps them there, so that a link shows the same.
 *
 * @param reopen renders the page anew, after the user has changed the address
 */
export function keepInAddress(reopen: () => void): void {
  const read = () => {
    kept.clear();
    for (const [name, value] of selectionsIn(location.hash)) kept.set(name, value);
  };
  let timer = 0;
  onChange = () => {
    clearTimeout(timer);
    timer = window.setTimeout(
      () => history.replaceState(null, '', addressOf(kept) || location.href.split('#')[0]),
      ADDRESS_DELAY_MILLIS,
    );
  };
  read();
  addEventListener('hashchange', () => {
    // A link to a section has no selections, and must not drop them.
    if (location.hash !== '' && !location.hash.includes('=')) return onChange();
    clearTimeout(timer);
    read();
    reopen();
  });
}

/**
 * Like `useState`, but what the user sets outlives the component, so that `--watch` can show the
 * next run with the same selection. Until then each run has its own initial state.
 *
 * @param restore returns the state for this run, given what `save` returned for an earlier one
 * @param save returns the state in terms that hold in another run: times and names, not indexes
 */
export function useKept<State, Saved = State>(
  name: string,
  restore: (saved: Saved | undefined) => State,
  save: (state: State) => Saved | undefined = (state) => state as unknown as Saved,
): [State, (state: State) => void] {
  const [state, setState] = useState(() => restore(keptValue<Saved>(name)));
  const latest = useRef(save);
  latest.current = save;
  const set = useCallback(
    (next: State) => {
      kept.set(name, latest.current(next));
      onChange();
      setState(next);
    },
    [name],
  );
  return [state, set];
}

/** Returns the properties of a `<details>` element that stays open in the next run. */
export function useKeptOpen(name: string) {
  const [open, setOpen] = useKept<boolean>(`open ${name}`, Boolean);
  return {
    open,
    onToggle: (event: { currentTarget: HTMLDetailsElement }) => setOpen(event.currentTarget.open),
  };
}

export function keptValue<Saved>(name: string): Saved | undefined {
  return kept.get(name) as Saved | undefined;
}

export function forgetSelections(): void {
  kept.clear();
}
