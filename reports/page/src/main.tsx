import './page.css';
import { render } from 'preact';
import type { HistoryPageData } from './anomalies/data.ts';
import { HistoryPage } from './anomalies/history-page.tsx';
import { App } from './app.tsx';
import type { PageData } from './data.ts';
import type { WatchPageData } from './watch/data.ts';
import { Watch } from './watch/index.tsx';

const page: PageData | HistoryPageData | WatchPageData = JSON.parse(
  document.getElementById('data')?.textContent ?? '',
);
const root = document.createElement('div');
document.body.append(root);
if ('watch' in page) render(<Watch />, root);
else render('history' in page ? <HistoryPage page={page} /> : <App page={page} />, root);
