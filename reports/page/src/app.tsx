import type { PageData } from './data.ts';
import { Header, Problems } from './header.tsx';
import { forgetSelections, keptValue, useKept } from './kept.ts';
import { loadRun, RunPage } from './run-page.tsx';

const RUN = 'run';

function indexOfRun({ runs }: PageData, label: string | undefined): number {
  return Math.max(
    0,
    runs.findIndex((run) => run.label === label),
  );
}

/** Decompresses the run that the page will open with, so that all of it appears at once. */
export async function preload(page: PageData): Promise<void> {
  await loadRun(page.runs[indexOfRun(page, keptValue(RUN))]);
}

export function App({ page }: { page: PageData }) {
  const [chosen, setChosen] = useKept<number, string>(
    RUN,
    (label) => indexOfRun(page, label),
    (index) => page.runs[index].label,
  );
  const choose = (index: number) => {
    forgetSelections();
    setChosen(index);
  };
  const problems = page.runs[chosen].problems;
  return (
    <>
      <Header runs={page.runs} chosen={chosen} choose={choose} />
      {problems && <Problems problems={problems} />}
      <RunPage key={chosen} data={page.runs[chosen]} program={page.program} />
    </>
  );
}
