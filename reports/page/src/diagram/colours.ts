/** The colours of the page's stylesheet, for drawing. */
export interface Colours {
  back: string;
  soft: string;
  line: string;
  faint: string;
  text: string;
  alarm: string;
  alarmSoft: string;
  onAlarm: string;
  /** Successes that missed the latency objective. */
  slow: string;
  /** The background of a partition. */
  cut: string;
  /** The fill of the event-density histogram. */
  density: string;
  /** The colour of a leader whose term is not a value of the story. */
  leader: string;
  /** The colour of text on a coloured background. */
  onValue: string;
  /** The colours of `story.values`, by index. */
  values: string[];
}

const VALUES = 6;

/** Returns the colour for a value's index; grey for -1 and beyond the palette. */
export function colourOf(colours: Colours, value: number): string {
  return colours.values[value] ?? colours.faint;
}

export function readColours(element: Element): Colours {
  const style = getComputedStyle(element);
  const read = (name: string) => style.getPropertyValue(`--${name}`).trim();
  return {
    back: read('back'),
    soft: read('soft'),
    line: read('line'),
    faint: read('faint'),
    text: read('text'),
    alarm: read('alarm'),
    alarmSoft: read('alarm-soft'),
    onAlarm: read('on-alarm'),
    slow: read('slow'),
    cut: read('cut'),
    density: read('hill'),
    leader: read('leader'),
    onValue: read('on-value'),
    values: Array.from({ length: VALUES }, (_, place) => read(`value-${place}`)),
  };
}
