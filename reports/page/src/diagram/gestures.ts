import { select } from 'd3-selection';
import { type D3ZoomEvent, type ZoomBehavior, zoom, zoomIdentity, zoomTransform } from 'd3-zoom';
import type { RefObject } from 'preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';

/** The shortest visible time range, in microseconds. */
export const MIN_RANGE = 200;

/** The time axis that gestures pan and zoom. */
export interface Axis {
  vertical: boolean;
  /** The axis's start and end in pixels, followed by the duration of the run. */
  start: number;
  end: number;
  length: number;
}

export interface Gestures {
  show(from: number, to: number): void;

  /** Pans by a fraction of the visible range. */
  move(share: number): void;
}

/** Pans and zooms by wheel, drag and touch, and passes the new time range to `moved`. */
export function useGestures(
  element: RefObject<HTMLElement | null>,
  axis: Axis,
  moved: (from: number, to: number, byUser: boolean) => void,
): Gestures {
  const { vertical, start, end, length } = axis;
  const behaviour = useRef<ZoomBehavior<HTMLElement, unknown>>(null);
  const onMoved = useRef(moved);
  onMoved.current = moved;
  useEffect(() => {
    const target = element.current;
    if (!target || end <= start) return;
    const corners: [[number, number], [number, number]] = vertical
      ? [
          [0, start],
          [1, end],
        ]
      : [
          [start, 0],
          [end, 1],
        ];
    const selection = select(target);
    const zooming = zoom<HTMLElement, unknown>()
      .extent(corners)
      .translateExtent(corners)
      .scaleExtent([1, Math.max(1, length / MIN_RANGE)])
      .filter((event) => wanted(event, target, vertical))
      .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
        const shift = vertical ? transform.y : transform.x;
        const time = (place: number) =>
          (((place - shift) / transform.k - start) / (end - start)) * length;
        // Round, so that the range is unchanged when it is set again from outside.
        const [from, to] = [start, end].map((place) => Math.round(time(place)));
        onMoved.current(Math.max(0, from), Math.min(length, to), sourceEvent !== null);
      });
    behaviour.current = zooming;
    selection.call(zooming).on('dblclick.zoom', null);
    return () => {
      selection.on('.zoom', null);
    };
  }, [element, vertical, start, end, length]);
  return useMemo(() => {
    const act = (
      how: (zooming: ZoomBehavior<HTMLElement, unknown>, target: HTMLElement) => void,
    ) => {
      if (behaviour.current && element.current) how(behaviour.current, element.current);
    };
    return {
      show: (from, to) =>
        act((zooming, target) => {
          const scale = length / Math.max(MIN_RANGE, to - from);
          const shift = start - scale * (start + (from / length) * (end - start));
          const transform = zoomIdentity.translate(vertical ? 0 : shift, vertical ? shift : 0);
          select(target).call(zooming.transform, transform.scale(scale));
        }),

      move: (share) =>
        act((zooming, target) => {
          const pixels = (-share * (end - start)) / zoomTransform(target).k;
          select(target).call(zooming.translateBy, vertical ? 0 : pixels, vertical ? pixels : 0);
        }),
    };
  }, [element, vertical, start, end, length]);
}

/**
 * Leaves an event to page scrolling: the wheel when fully zoomed out, and a one-finger drag when
 * time runs downwards.
 */
function wanted(event: Event, target: HTMLElement, vertical: boolean): boolean {
  if (event instanceof WheelEvent) return event.deltaY < 0 || zoomTransform(target).k > 1;
  if (typeof TouchEvent !== 'undefined' && event instanceof TouchEvent) {
    return !vertical || event.touches.length > 1;
  }
  return !(event instanceof MouseEvent && event.button !== 0);
}
