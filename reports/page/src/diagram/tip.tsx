/** A tooltip for the hovered or focused item, kept inside the diagram. */
export function Tip(props: { x: number; y: number; width: number; text: string }) {
  const { x, y, width, text } = props;
  const side = x > width / 2 ? { right: `${width - x - 10}px` } : { left: `${x - 10}px` };
  // It goes above the item, unless that is too near the top edge.
  const above = y > 70;
  return (
    <div
      class="tip"
      role="tooltip"
      style={{ ...side, top: `${above ? y - 6 : y + 26}px`, translate: above ? '0 -100%' : '' }}
    >
      {text}
    </div>
  );
}
