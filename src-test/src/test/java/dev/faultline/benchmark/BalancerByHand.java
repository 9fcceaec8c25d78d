package dev.faultline.benchmark;

import dev.faultline.history.Latencies;
import java.util.ArrayDeque;
import java.util.List;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * The scenario {@code balancer/hundred-servers} as somebody would write it in an hour: a loop over
 * a {@link PriorityQueue} of records, with the same six events for each request and a histogram.
 */
final class BalancerByHand {
  private static final int SERVERS = 100;
  private static final int CLIENTS = 10;
  private static final double GAP_NANOS = 1e9 / 900 * CLIENTS;
  private static final double WORK_NANOS = 1e8;
  private static final long HOP_NANOS = 100_000;

  private enum Step {
    DUE,
    AT_BALANCER,
    AT_SERVER,
    DONE,
    BACK_AT_BALANCER,
    BACK_AT_CLIENT
  }

  private record Request(long due, long work) {}

  private record Event(long time, long sequence, Step step, int server, Request request)
      implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      return time != other.time
          ? Long.compare(time, other.time)
          : Long.compare(sequence, other.sequence);
    }
  }

  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private final SplittableRandom random = new SplittableRandom(1);
  private final int[] active = new int[SERVERS];
  private final List<ArrayDeque<Request>> queues =
      Stream.generate(ArrayDeque<Request>::new).limit(SERVERS).toList();
  private final Latencies latencies = Latencies.fine();
  private long now;
  private long sequence;

  /** Runs until so many requests are answered. */
  Latencies run(long requests) {
    for (int i = 0; i < CLIENTS; i++) {
      drawRequest();
    }
    while (latencies.count() < requests) {
      Event event = events.remove();
      now = event.time();
      handle(event.step(), event.server(), event.request());
    }
    return latencies;
  }

  private void handle(Step step, int server, Request request) {
    switch (step) {
      case DUE -> {
        drawRequest();
        after(HOP_NANOS, Step.AT_BALANCER, 0, request);
      }
      case AT_BALANCER -> after(HOP_NANOS, Step.AT_SERVER, pick(), request);
      case AT_SERVER -> {
        queues.get(server).add(request);
        if (queues.get(server).size() == 1) {
          beginNext(server);
        }
      }
      case DONE -> {
        after(HOP_NANOS, Step.BACK_AT_BALANCER, server, queues.get(server).remove());
        beginNext(server);
      }
      case BACK_AT_BALANCER -> {
        active[server]--;
        after(HOP_NANOS, Step.BACK_AT_CLIENT, server, request);
      }
      case BACK_AT_CLIENT -> latencies.add(now - request.due());
    }
  }

  private void drawRequest() {
    long gap = exponential(GAP_NANOS);
    after(gap, Step.DUE, 0, new Request(now + gap, exponential(WORK_NANOS)));
  }

  private int pick() {
    int one = random.nextInt(SERVERS);
    int other = random.nextInt(SERVERS);
    int picked = active[other] < active[one] ? other : one;
    active[picked]++;
    return picked;
  }

  private void beginNext(int server) {
    Request first = queues.get(server).peek();
    if (first != null) {
      after(first.work(), Step.DONE, server, first);
    }
  }

  private long exponential(double mean) {
    return (long) (-StrictMath.log(1 - random.nextDouble()) * mean);
  }

  private void after(long nanos, Step step, int server, Request request) {
    events.add(new Event(now + nanos, sequence++, step, server, request));
  }
}
