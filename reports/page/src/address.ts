const SECOND = 1_000_000;

/** An event of an earlier run has a time, and one from the address has none. */
export interface SavedEvent {
  event: number;
  time?: number;
}

/** Reads the selections in an address, such as `#moment=fault+2&event=812`, by their kept names. */
export function selectionsIn(hash: string): Map<string, unknown> {
  const parts = new URLSearchParams(hash.replace(/^#/, ''));
  const found = new Map<string, unknown>();
  const [run, moment, diagram] = ['run', 'moment', 'view'].map((name) => parts.get(name));
  const [event, from, to] = ['event', 'from', 'to'].map((name) => Number(parts.get(name) ?? 'x'));
  if (run !== null) found.set('run', run);
  if (moment !== null) found.set('moment', moment && `--${moment}`);
  if (diagram !== null) found.set('diagram', diagram);
  if (Number.isInteger(event) && event > 0) found.set('event', { event });
  if (from >= 0 && to > from)
    found.set('zoom', [Math.round(from * SECOND), Math.round(to * SECOND)]);
  return found;
}

/** Returns the fragment of an address that has these selections; empty if there are none. */
export function addressOf(kept: Map<string, unknown>): string {
  const zoom = kept.get('zoom') as [number, number] | undefined;
  const parts = Object.entries({
    run: kept.get('run'),
    moment: (kept.get('moment') as string | undefined)?.replace(/^--/, ''),
    view: kept.get('diagram'),
    event: (kept.get('event') as SavedEvent | undefined)?.event,
    from: zoom && Math.round(zoom[0]) / SECOND,
    to: zoom && Math.round(zoom[1]) / SECOND,
  }).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));
  return parts.length === 0 ? '' : `#${new URLSearchParams(parts)}`;
}
