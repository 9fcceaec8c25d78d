import { useState } from 'preact/hooks';
import type { PageData } from './data.ts';
import { Header, Problems } from './header.tsx';
import { RunPage } from './run-page.tsx';

export function App({ page }: { page: PageData }) {
  const [chosen, choose] = useState(0);
  const problems = page.runs[chosen].problems;
  return (
    <>
      <Header runs={page.runs} chosen={chosen} choose={choose} />
      {problems && <Problems problems={problems} />}
      <RunPage key={chosen} data={page.runs[chosen]} program={page.program} />
    </>
  );
}
