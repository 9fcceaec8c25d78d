import type { ComponentChildren } from 'preact';

/** One named entry in the details of an event. */
export function Part({ name, children }: { name: string; children: ComponentChildren }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}
