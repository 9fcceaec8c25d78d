import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Box, layOut } from '../src/services/layout.ts';
import { edgeLabel, nameLines } from '../src/services/names.ts';
import {
  coarsened,
  failedShare,
  fewestReady,
  Windows,
  worstEdge,
  worstWindow,
} from '../src/services/series.ts';
import { selected, tree } from '../src/services/spans.ts';
import { edge, sampleGraph, TRACES } from './services-sample.ts';

test('callers are left of their callees, and no boxes overlap, even with cycles', () => {
  const edges = [...sampleGraph().edges, edge('db', 'api'), edge('db', 'db')];
  const layout = layOut(sampleGraph({ edges }), 1_000);
  const xs = ['ingress', 'api', 'cache', 'db'].map((name) => layout.services.get(name)?.x ?? -1);
  assert.ok(xs.every((x, index) => x > (xs[index - 1] ?? -1)));
  const boxes = [...layout.services.values(), ...layout.edges.map((each) => each.label)];
  const before = (a: Box, b: Box) => a.x + a.width <= b.x || a.y + a.height <= b.y;
  for (const a of boxes) {
    assert.ok(a.x + a.width <= layout.width && a.y + a.height <= layout.height);
    for (const b of boxes) assert.ok(a === b || before(a, b) || before(b, a));
  }
});

test('a service without callers is beside the ingress, and does not widen the map', () => {
  const services = [{ name: 'cron', replicas: [] }, ...sampleGraph().services];
  const edges = [...sampleGraph().edges, edge('cron', 'api')];
  assert.equal(layOut(sampleGraph({ services, edges }), 0).width, layOut(sampleGraph(), 0).width);
});

test('long names break after hyphens, and the label of an edge keeps its callee', () => {
  assert.deepEqual(nameLines('customer-preferences-store-primary'), [
    'customer-preferences-',
    'store-primary',
  ]);
  assert.deepEqual(nameLines('x'.repeat(23)), ['x'.repeat(22), 'x']);
  assert.deepEqual(
    ['db', 'cartservice', 'customer-store-primary'].map((to) =>
      edgeLabel({ from: 'checkout', to }),
    ),
    ['checkout → db', '→ cartservice', '→ …store-primary'],
  );
});

test('windows with few calls are merged, and no call is lost', () => {
  const ones = Array(101).fill(1);
  const edges = [{ ...edge('ingress', 'api', ones), calls: ones.map(() => 3), attempts: ones }];
  const graph = coarsened(sampleGraph({ edges }));
  assert.equal(graph.window, 5_000_000);
  assert.deepEqual(graph.edges[0].calls, [...Array(20).fill(15), 3]);
  assert.deepEqual(coarsened(sampleGraph()), sampleGraph());
});

test('the edge that is plotted first is one that fails', () => {
  assert.deepEqual(
    [0, 1].map((at) => worstEdge(sampleGraph(), at)?.to),
    ['cache', 'api'],
  );
});

test('the rate of a short last window counts only its own length', () => {
  assert.deepEqual(new Windows(1_000_000, 2_500_000).rates([100, 200, 50]), [100, 200, 100]);
});

test('the worst window is that of the clients, if they saw failures', () => {
  assert.equal(worstWindow(sampleGraph()), 1);
  const edges = [edge('ingress', 'api'), edge('api', 'db', [0, 0, 4])];
  assert.equal(worstWindow(sampleGraph({ edges })), 2);
});

test('a window shows the fewest pods that were ready within it', () => {
  const [api] = sampleGraph().services;
  const ready = [0, 1, 2].map((second) => fewestReady(api, second * 1e6, (second + 1) * 1e6).ready);
  assert.deepEqual(ready, [3, 1, 3]);
});

test('rounding hides neither a failure nor a success', () => {
  const shares = [1, 25_000, 99_999, 100_000].map((failed) => failedShare(failed, 100_000));
  assert.deepEqual(shares, ['< 0.1 %', '25 %', '99.9 %', '100 %']);
});

test('the slowest traces are successful ones, and spans follow their parents', () => {
  assert.deepEqual(
    selected(TRACES, 'slowest').map(({ spans }) => spans[0].name),
    ['slow', 'fast'],
  );
  assert.deepEqual(
    tree(TRACES[2])
      .slice(1)
      .map(({ span, depth }) => `${depth} ${span.name}`),
    ['1 get', '2 lookup', '1 query'],
  );
});
