import { useEffect, useMemo } from 'preact/hooks';
import type { SavedEvent } from './address.ts';
import type { RunData } from './data.ts';
import { keptValue, useKept } from './kept.ts';
import { initialMoment, keyEvent, momentOf } from './moments/find.ts';
import type { Run } from './run.ts';
import { initialEnd } from './under-load.ts';
import type { View } from './view.ts';

/** The charts show at least this many microseconds on each side of a moment without events. */
const MARGIN = 500_000;

type Selection = Pick<View, 'event' | 'said'>;

/** Returns the same event of another run if that has it, and otherwise the last one up to its time. */
function selectionIn(run: Run, { event, time }: SavedEvent): Selection {
  const isSame = time === undefined || run.steps.time[run.row(event)] === time;
  return { event: isSame ? event : run.steps.event[Math.max(0, run.rowAt(time))] };
}

/** The selections of a run's page; `run` is null until it has been decompressed. */
export function useView(data: RunData, run: Run | null): View {
  const [moment, setMoment] = useKept<string>('moment', (saved) => saved ?? initialMoment(data));
  const [{ event, said }, setChosen] = useKept<Selection, SavedEvent>(
    'event',
    (saved) => {
      if (saved && run?.steps.event.length) return selectionIn(run, saved);
      const isInRun = saved && saved.time === undefined && saved.event <= data.events;
      return { event: isInRun ? saved.event : firstEvent(data, moment) };
    },
    ({ event }) => (run ? { event, time: run.steps.time[run.rowUntil(event)] ?? 0 } : undefined),
  );
  const [[from, to], setShown] = useKept<[number, number]>(
    'zoom',
    (saved) =>
      saved && saved[0] < data.end
        ? [saved[0], Math.min(saved[1], data.end)]
        : [0, initialEnd(data)],
    (range) => (range[0] <= 0 && range[1] >= initialEnd(data) ? undefined : range),
  );
  const show = (option: string) => {
    const found = run && momentOf(run, option);
    const key = found && keyEvent(found, data);
    if (key) setChosen({ event: key });
    if (!found || found.story.events.length > 0) return;
    const until = Math.max(found.time, ...found.story.steps.map(({ time }) => time));
    setShown([Math.max(0, found.time - MARGIN), Math.min(data.end, until + MARGIN)]);
  };
  // The address may name an operation, whose events are known only once the run is decompressed.
  useEffect(() => {
    if (keptValue('moment') && !keptValue('event')) show(moment);
  }, [run]);
  return useMemo(
    () => ({
      event,
      said,
      choose: (event, said) => setChosen({ event, said }),
      moment,
      tell: (option) => {
        setMoment(option);
        show(option);
      },
      from,
      to,
      zoom: (from, to) => setShown([from, to]),
    }),
    [event, said, from, to, moment, run],
  );
}

/** Returns the initially selected event: the one that shows the violation, or a key moment. */
function firstEvent(data: RunData, option: string): number {
  const { story, events, moments = [] } = data;
  const culprits = story.steps.filter((step) => step.culprit).flatMap((step) => step.events);
  const moment = moments.find((each) => each.option === option) ?? moments[0];
  return (
    Math.max(0, ...culprits) || story.events.at(-1) || (moment && keyEvent(moment, data)) || events
  );
}
