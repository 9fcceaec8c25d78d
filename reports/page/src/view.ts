/** The view state that all parts of the page share. */
export interface View {
  /** The selected event. */
  event: number;
  /** The description of the selected item, for an event that has several. */
  said?: string;
  choose(event: number, said?: string): void;
  /** The selected moment or operation, by its option; empty for none. */
  moment: string;
  tell(option: string): void;
  /** The visible time range, for both the charts and the full-run diagram. */
  from: number;
  to: number;
  zoom(from: number, to: number): void;
}
