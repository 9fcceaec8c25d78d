import './page.css';
import { render } from 'preact';
import type { HistoryPageData } from './anomalies/data.ts';
import { HistoryPage } from './anomalies/history-page.tsx';
import { App } from './app.tsx';
import type { PageData } from './data.ts';
import { keepInAddress } from './kept.ts';
import type { WatchPageData } from './watch/data.ts';
import { Watch } from './watch/index.tsx';

const page: PageData | HistoryPageData | WatchPageData = JSON.parse(
  document.getElementById('data')?.textContent ?? '',
);
const root = document.createElement('div');
document.body.append(root);
if ('watch' in page) {
  render(<Watch />, root);
} else if ('history' in page) {
  render(<HistoryPage page={page} />, root);
} else {
  let openings = 0;
  const open = () => render(<App key={openings++} page={page} />, root);
  keepInAddress(open);
  open();
}
