import type { PageData } from './data.ts';
import { Header, Problems } from './header.tsx';
import { forgetSelections, keptValue, useKept } from './kept.ts';
import { ManyRuns } from './many-runs/index.tsx';
import { loadRun, RunPage } from './run-page.tsx';

const RUN = 'run';

/** Stands for the overview in place of the index of a run. */
const OVERVIEW = -1;

function indexOfRun({ runs, overview }: PageData, label: string | undefined): number {
  const index = runs.findIndex((run) => run.label === label);
  return index >= 0 ? index : overview ? OVERVIEW : 0;
}

/** Decompresses the run that the page will open with, so that all of it appears at once. */
export async function preload(page: PageData): Promise<void> {
  const index = indexOfRun(page, keptValue(RUN));
  if (index !== OVERVIEW) await loadRun(page.runs[index]);
}

export function App({ page }: { page: PageData }) {
  const { overview, runs, title, program } = page;
  const [chosen, setChosen] = useKept<number, string>(
    RUN,
    (label) => indexOfRun(page, label),
    (index) => runs[index]?.label,
  );
  const choose = (index: number) => {
    forgetSelections();
    setChosen(index);
    scrollTo(0, 0);
  };
  if (overview && chosen === OVERVIEW) {
    const labels = runs.map(({ label }) => label);
    const open = (label: string) => choose(labels.indexOf(label));
    return <ManyRuns of={overview} runs={labels} {...{ title, program, open }} />;
  }
  const problems = runs[chosen].problems;
  return (
    <>
      <Header {...{ runs, chosen, choose }} back={overview ? () => choose(OVERVIEW) : undefined} />
      {problems && <Problems problems={problems} />}
      <RunPage key={chosen} data={runs[chosen]} program={program} />
    </>
  );
}
