import { useCallback, useRef, useState } from 'preact/hooks';

/** What the user has selected in the run on display, by the name of the state. */
const kept = new Map<string, unknown>();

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
