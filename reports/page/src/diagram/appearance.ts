import { useEffect, useState } from 'preact/hooks';

/** Returns a new object whenever the colour scheme or print mode changes, to trigger a repaint. */
export function useAppearance(): { printing: boolean } {
  const [appearance, setAppearance] = useState({ printing: false });
  useEffect(() => {
    const dark = matchMedia('(prefers-color-scheme: dark)');
    const changed = () => setAppearance(({ printing }) => ({ printing }));
    // Printing uses the light scheme, and the stylesheet must switch before the canvas is painted.
    const print = (event: Event) => {
      const printing = event.type === 'beforeprint';
      document.documentElement.classList.toggle('printing', printing);
      setAppearance({ printing });
    };
    dark.addEventListener('change', changed);
    addEventListener('beforeprint', print);
    addEventListener('afterprint', print);
    return () => {
      dark.removeEventListener('change', changed);
      removeEventListener('beforeprint', print);
      removeEventListener('afterprint', print);
    };
  }, []);
  return appearance;
}
