import assert from 'node:assert/strict';
import { test } from 'node:test';
import { barBoxes, grown, markBoxes } from '../src/diagram/boxes.ts';
import { frameOf } from '../src/diagram/frame.ts';
import type { Box } from '../src/diagram/occupancy.ts';
import { allRows } from '../src/diagram/rows.ts';
import { spotOf } from '../src/diagram/scene.ts';
import { targetsOf } from '../src/diagram/targets.ts';
import { eventText } from '../src/event-text.ts';
import { Run } from '../src/run.ts';
import { storyEvents } from '../src/slider.tsx';
import { drawn } from './drawn.ts';
import { fault } from './recording.ts';
import { SAMPLES } from './samples.ts';

const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;

test('the curve between contradicting operations runs through no label', async () => {
  const data = SAMPLES.operations().runs[0];
  const last = data.story.bars[2];
  // Too many for their texts to stand on them.
  for (const [place, before] of [24_000, 16_000, 8_000].entries()) {
    const [from, to] = [last.from - before, last.from - before + 2_000];
    const text = `got a key with a long name, ${place}`;
    data.story.bars.push({ ...last, from, to, text, result: 'ok', culprit: false });
  }
  data.story.contradiction = '';
  const { texts, curves } = await drawn(data);
  const labels = texts.filter(({ text }) => text.startsWith('got a key'));
  assert(labels.length > 0);
  assert(curves.length > 0);
  for (const label of labels) {
    for (const [x, y] of curves) assert(!overlap(label, { x, y, width: 0, height: 0 }), label.text);
  }
});

test('the name of a crash stands beside the facts and their rings, not under them', async () => {
  const data = SAMPLES.facts().runs[0];
  const run = await Run.load(data);
  const culprit = data.story.marks[data.story.marks.length - 1];
  const time = run.steps.time[run.row(culprit.event)] - 3_000;
  data.faults = [fault('crash', 'crash n5', [culprit.node], time, time + 100, { event: 1 })];
  const { texts, layout } = await drawn(data);
  const label = texts.find(({ text }) => text === 'crash n5');
  assert(label);
  for (const { box, mark } of layout.marks) {
    assert(!overlap(label, mark.culprit ? grown(box, 5) : box), mark.words);
  }
});

test('the faults of the story are among its events', async () => {
  const data = SAMPLES.facts().runs[0];
  const cut = data.faults[0].event;
  data.story.events = data.story.events.filter((event) => event !== cut);
  const events = storyEvents(await Run.load(data));
  assert.equal(events.at(events.until(cut)), cut);
  data.story.faults = [];
  const without = storyEvents(await Run.load(data));
  assert.notEqual(without.at(without.until(cut)), cut);
});

test('an operation stands for the event that ended it', async () => {
  const data = SAMPLES.operations().runs[0];
  const run = await Run.load(data);
  const { layout } = await drawn(data);
  const target = targetsOf(run, layout, false).find(({ words }) => words === 'c1 put k1 = c1-4');
  assert.equal(target?.event, data.story.steps[0].events[1]);
  assert.match(eventText(run, target?.event ?? 0), / c1 put k1 = c1-4$/);
});

test('a fact stands for its own event, not for the first one at its place', async () => {
  const data = SAMPLES.facts().runs[0];
  const run = await Run.load(data);
  const mark = data.story.marks[2];
  // A sync stands where the message does that asked for it.
  mark.event = data.story.events.find((event) => run.steps.kind[run.row(event)] === 3) ?? 0;
  mark.words = 'made entry 15 durable';
  const { layout } = await drawn(data);
  const target = targetsOf(run, layout, false).find(({ words }) => words.endsWith(mark.words));
  assert.equal(target?.event, mark.event);
  // So does the line of the moment.
  const { time, marks } = spotOf(layout.scene, mark.event) ?? {};
  assert.equal(marks?.[0].words, mark.words);
  assert.notEqual(time, run.steps.time[run.row(mark.event)]);
});

test('what happened at the end of a run is not cut off', async () => {
  const { layout } = await drawn(SAMPLES.facts().runs[0]);
  const { frame, marks } = layout;
  const last = marks.reduce((a, b) => (b.box.x > a.box.x ? b : a));
  const scale = { ...frame.scale, at: () => frame.end };
  const measure = { vertical: false, text: () => 40 };
  const [moved] = markBoxes({ ...frame, scale }, [last.spot], measure, () => true);
  assert(moved.box.x + moved.box.width < frame.end);
});

test('of a hundred servers those that faults hit keep their lanes, and most share one', async () => {
  const [data] = SAMPLES.load().runs;
  const faults = [
    fault('crash', 'crash n77', [data.nodes.findIndex((node) => node.name === 'n77')], 0, 1),
  ];
  const rows = allRows(await Run.load({ ...data, faults }));
  assert.deepEqual(
    rows.slice(-2).map((row) => row.name),
    ['n77', '+ 92'],
  );
});

test('operations that a client has open at once do not cover each other', () => {
  const same = (value: number) => value;
  const frame = frameOf(
    { at: same, time: same },
    [0, 100],
    [0, 100],
    [0, 80],
    [{ name: 'c1', nodes: [0] }],
  );
  const [bar] = SAMPLES.operations().runs[0].story.bars;
  const bars = [0, 10, 30].map((from) => ({ ...bar, node: 0, from, to: from + 20 }));
  const [first, second, third] = barBoxes(frame, bars, false).map((each) => each.box);
  assert.ok(second.y >= first.y + first.height);
  assert.equal(third.y, first.y);
});
