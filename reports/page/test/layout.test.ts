import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compressTime } from '../src/diagram/compress-time.ts';
import { Occupancy } from '../src/diagram/occupancy.ts';
import { allRows } from '../src/diagram/rows.ts';
import { around, type Scene, sceneOf } from '../src/diagram/scene.ts';
import { cutOf } from '../src/diagram/sides.ts';
import { spread } from '../src/diagram/spread.ts';
import { storyLayout } from '../src/diagram/story-layout.ts';
import { densities, visibleRows } from '../src/diagram/visible-rows.ts';
import { Run } from '../src/run.ts';
import { withFewValues } from '../src/values.ts';
import { partsOf } from '../src/words.tsx';
import { SAMPLES } from './samples.ts';

const load = (sample: string) => Run.load(SAMPLES[sample]().runs[0]);
const OPENINGS = ['facts', 'operations', 'outage', 'exception'];

test('quiet times are squeezed, and moments keep their order', () => {
  const scale = compressTime([0, 100, 200, 1_000_200], [], new Map(), 0, 500);
  assert(scale);
  const places = [0, 100, 200, 1_000_200].map(scale.at);
  assert.deepEqual([places[0], Math.round(places[3])], [0, 500]);
  const [busy, quiet] = [places[1] - places[0], places[3] - places[2]];
  // A hundred times the distance for ten thousand times the time.
  assert(Math.abs(quiet / busy - 100) < 1, `${quiet / busy}`);
  assert.equal(Math.round(scale.time(scale.at(150))), 150);
});

test('what needs room gets it, or there is no scale', () => {
  const distances = [{ from: 10, to: 11, pixels: 60 }];
  const scale = compressTime([0, 10, 11, 5_000], distances, new Map([[5_000, 10]]), 0, 100);
  assert(scale);
  assert(scale.at(11) - scale.at(10) >= 60);
  assert(scale.at(5_000) <= 90);
  assert.equal(compressTime([0, 10, 11], distances, new Map(), 0, 50), null);
});

for (const sample of OPENINGS) {
  for (const vertical of [false, true]) {
    test(`${sample}: labels on a lane do not overlap${vertical ? ', upright' : ''}`, async () => {
      const run = await load(sample);
      const measure = { vertical, text: (text: string) => text.length * 7 };
      const scene = sceneOf(run);
      const layout = storyLayout(run.data, scene, vertical ? 390 : 700, 500, measure);
      const { frame, marks } = layout;
      const spots = scene.spots.map((spot) => {
        const at = frame.scale.at(spot.time);
        const boxes = marks.filter((each) => each.spot === spot).map(({ box }) => box);
        const from = boxes.map((box) => (vertical ? box.y : box.x));
        const to = boxes.map((box) => (vertical ? box.y + box.height : box.x + box.width));
        return { node: spot.node, from: Math.min(at, ...from), to: Math.max(at, ...to) };
      });
      assert(spots.length > 0);
      for (const spot of spots) {
        assert(spot.from >= frame.start - 1 && spot.to <= frame.end + 1);
        for (const other of spots) {
          if (other === spot || other.node !== spot.node) continue;
          assert(spot.to <= other.from || other.to <= spot.from);
        }
      }
    });
  }
}

test('arrows are black along the causes of the violation, and the lost ones are told', async () => {
  const run = await load('facts');
  const { arrows } = sceneOf(run);
  const role = (from: string, to: string) => {
    const place = (name: string) => run.data.nodes.findIndex((node) => node.name === name);
    return arrows
      .filter((arrow) => arrow.from.node === place(from) && arrow.to.node === place(to))
      .map((arrow) => arrow.role);
  };
  assert.deepEqual(role('c3', 'n3'), ['cause']);
  assert.deepEqual(role('n3', 'n2'), ['context']);
  assert.deepEqual(role('n3', 'n1'), ['lost']);
});

test('a sync stands where the message does that asked for it', async () => {
  const run = await load('facts');
  const { spots } = sceneOf(run);
  const syncs = run.data.story.events.filter((event) => run.steps.kind[run.row(event)] === 3);
  assert.equal(syncs.length, 2);
  assert(!spots.some((spot) => syncs.includes(spot.event)));
});

test('a partition has its field over the smaller side and a wall between the sides', () => {
  const lanes = [0, 1, 2, 3, 4].map((node) => ({ name: '', nodes: [node], across: node }));
  assert.deepEqual(
    cutOf(
      [
        [1, 2],
        [3, 4, 5],
      ],
      lanes,
    ),
    { fields: [{ from: 1, to: 2 }], dividers: [3] },
  );
  assert.deepEqual(
    cutOf(
      [
        [1, 3],
        [0, 2, 4],
      ],
      lanes,
    ).fields.length,
    2,
  );
});

test('an isolated node has the field even if the other side is as small', () => {
  const lanes = [0, 1].map((node) => ({ name: '', nodes: [node], across: node }));
  assert.deepEqual(cutOf([[0], [1]], lanes).fields, [{ from: 0, to: 0 }]);
});

test('a label takes the first place that is free and on the canvas', () => {
  const space = new Occupancy(100, 100);
  const box = (x: number) => ({ x, y: 0, width: 30, height: 10 });
  assert.equal(space.takeFirst([box(80), box(0), box(40)])?.x, 0);
  assert.equal(space.takeFirst([box(0), box(40)])?.x, 40);
  assert.equal(space.takeFirst([box(20)]), undefined);
  assert.equal(space.inside(box(90)).x, 68);
});

test('numbers that would lie on each other stand beside each other', () => {
  assert.deepEqual(spread([10, 15, 80], 20, [0, 100]), [2.5, 22.5, 80]);
  assert.deepEqual(spread([98, 40, 97, 99], 20, [0, 100]), [80, 40, 60, 100]);
  assert.deepEqual(spread([1, 1], 20, [0, 100]), [0, 20]);
});

test('everything opens around the story, within the run', () => {
  const scene = (from: number, to: number) => ({ from, to }) as Scene;
  assert.deepEqual(around(scene(50_000, 60_000), 100_000), [40_000, 70_000]);
  assert.deepEqual(around(scene(90_000, 100_000), 100_000), [70_000, 100_000]);
  assert.deepEqual(around(scene(10_000, 90_000), 100_000), [0, 100_000]);
});

test('far away events are counted, near ones are drawn', async () => {
  const run = await load('faults');
  const whole = visibleRows(run, 0, run.data.end);
  assert.equal(whole.single, false);
  assert.equal(visibleRows(run, 0, 1_000_000).single, true);
  const laneOf = Int32Array.from(run.data.nodes, (node) => (node.kind === 'client' ? 0 : 1));
  const counts = densities(run, whole, laneOf, 2, 0, run.data.end, 50);
  const sum = counts.flatMap((lane) => [...lane]).reduce((a, b) => a + b, 0);
  assert.equal(sum, run.steps.rows);
});

test('the lanes of the whole run stand as in the story, the clients together', async () => {
  const rows = allRows(await load('facts'));
  assert.deepEqual(
    rows.map((row) => row.name),
    ['clients', 'n3', 'n2', 'n5', 'n1', 'n4'],
  );
});

test('of many values only those that contradict each other have a colour', () => {
  const { story } = SAMPLES.facts().runs[0];
  const mark = (event: number, value: number, culprit = false) => ({
    ...story.marks[0],
    ...{ event, value, culprit },
  });
  const values = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];
  const marks = [mark(9, 7, true), mark(2, 3), mark(5, 6, true)];
  const many = withFewValues({ ...story, values, marks });
  assert.deepEqual(many.values, ['g', 'h']);
  assert.deepEqual(
    many.marks.map((each) => each.value),
    [1, -1, 0],
  );
  const few = withFewValues({ ...story, values: ['a', 'b'], marks: [mark(9, 0), mark(2, 1)] });
  assert.deepEqual(few.values, ['b', 'a']);
});

test('names of nodes and values are found in a sentence as whole words', () => {
  const nodes = ['n1', 'n12'].map((name) => ({ name, kind: 'server' as const }));
  const parts = partsOf('n12 led term 12, not term 1; n1-4 is no node.', nodes, [
    'term 1',
    'term 12',
  ]);
  assert.deepEqual(
    parts.filter((part) => part.is !== 'plain'),
    [
      { text: 'n12', is: 'node' },
      { text: 'term 12', is: 1 },
      { text: 'term 1', is: 0 },
    ],
  );
});
