import type { RefObject } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import { useAppearance } from './appearance.ts';

/** The diagram size that fits below the story on A4 or Letter paper. */
const PAPER: [number, number] = [690, 440];

/** Tracks the inner size of an element; it is zero until the element is mounted. */
export function useSize(element: RefObject<HTMLElement | null>): [width: number, height: number] {
  const { printing } = useAppearance();
  const [size, setSize] = useState<[number, number]>([0, 0]);
  useLayoutEffect(() => {
    const observed = element.current;
    if (!observed) return;
    const measure = () => {
      const next: [number, number] = [observed.clientWidth, observed.clientHeight];
      setSize((last) => (last[0] === next[0] && last[1] === next[1] ? last : next));
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(observed);
    return () => observer.disconnect();
  }, [element]);
  return printing ? PAPER : size;
}
