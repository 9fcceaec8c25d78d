package dev.faultline.reality;

import dev.faultline.reality.Story.Outage;
import dev.faultline.reality.Story.Request;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Plays a story on nginx, in real time, as an open loop. */
final class RealRun {
  private static final long SECOND = 1_000_000_000;

  private RealRun() {}

  static Figures of(Story story, List<Request> requests, Method method, Path folder)
      throws IOException, InterruptedException, ExecutionException {
    List<MockServer> servers = new ArrayList<>();
    for (int i = 0; i < story.servers(); i++) {
      servers.add(new MockServer(story.slow().equals(OptionalInt.of(i)) ? 2 : 1));
    }
    List<Integer> ports = servers.stream().map(MockServer::port).toList();
    try (Nginx nginx = new Nginx(folder, method, ports, story.passive());
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      long start = System.nanoTime();
      List<Future<?>> outages = new ArrayList<>();
      for (Outage outage : story.outages()) {
        outages.add(threads.submit(() -> play(outage, servers.get(outage.server()), start)));
      }
      List<Future<Double>> answers = new ArrayList<>();
      for (Request request : requests) {
        long due = start + 1000 * request.dueMicros();
        Pace.waitUntil(due);
        answers.add(
            threads.submit(() ->
                nginx.get(request.workMicros()) ? (System.nanoTime() - due) / 1e6 : Double.NaN));
      }
      for (Future<?> outage : outages) {
        outage.get();
      }
      List<Double> millis = new ArrayList<>();
      for (Future<Double> answer : answers) {
        millis.add(answer.get());
      }
      return Figures.of(millis);
    } finally {
      for (MockServer server : servers) {
        server.close();
      }
    }
  }

  private static Outage play(Outage outage, MockServer server, long start) throws IOException {
    Pace.waitUntil(start + outage.from() * SECOND);
    server.close();
    Pace.waitUntil(start + outage.to() * SECOND);
    server.start();
    return outage;
  }
}
