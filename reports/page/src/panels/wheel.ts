import type { RefObject } from 'preact';
import { useEffect } from 'preact/hooks';

/** The pixels per unit for each `WheelEvent.deltaMode`: pixels and lines. */
const UNITS = [1, 18];

/** Makes the wheel scroll the page instead of the list, unless the list's section has the focus. */
export function useWheelPassThrough(list: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = list.current;
    const pass = (wheel: WheelEvent) => {
      const section = element?.closest('section');
      if (wheel.ctrlKey || section?.contains(document.activeElement)) return;
      wheel.preventDefault();
      scrollBy(0, wheel.deltaY * (UNITS[wheel.deltaMode] ?? innerHeight));
    };
    element?.addEventListener('wheel', pass, { passive: false });
    return () => element?.removeEventListener('wheel', pass);
  }, [list]);
}
