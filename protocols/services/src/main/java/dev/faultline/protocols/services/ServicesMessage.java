package dev.faultline.protocols.services;

import dev.faultline.network.HandshakeMessage;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.values.NodeId;
import java.util.List;

/** The messages of {@code services}, grouped by who exchanges them. */
public sealed interface ServicesMessage {

  /** The messages between applications. */
  sealed interface Traffic extends ServicesMessage {}

  /**
   * One attempt of a call.
   *
   * @param edge an index of the call graph's edges
   * @param session identifies the sender's process
   * @param sequence numbers the session's attempts from 1
   * @param timeoutNanos the propagated deadline, from now, or {@link #NO_DEADLINE}
   * @param trace 0 unless the request is sampled
   * @param isKeptAlive whether the caller keeps the connection for later requests
   */
  record Request(
      int edge,
      int endpoint,
      int session,
      long sequence,
      long key,
      long timeoutNanos,
      long trace,
      long parentSpan,
      boolean isKeptAlive)
      implements Traffic {
    public static final long NO_DEADLINE = -1;

    public Response response(Answer answer) {
      return new Response(edge, session, sequence, answer);
    }
  }

  record Response(int edge, int session, long sequence, Answer answer) implements Traffic {}

  /** Cancels a request because another attempt finished first. */
  record Cancel(int session, long sequence) implements Traffic {}

  /** A draining pod closes the idle connections of a caller, as HTTP/2's GOAWAY does. */
  record GoAway() implements Traffic {}

  /** Opens or pings an HTTP/2 connection. A serving process responds with a {@link Pong}. */
  record Connect() implements Traffic {}

  /** Asks whether a proxy could connect to a pod. Both a {@link Pong} and a refusal say so. */
  record Handshake() implements Traffic, HandshakeMessage {}

  /** Asks a database to keep so many connections of the sender's pool open, as far as they fit. */
  record OpenConnections(int count) implements Traffic {}

  enum ProbeKind {
    STARTUP,
    READINESS,
    LIVENESS
  }

  record ProbeRequest(ProbeKind kind, long number) implements ServicesMessage {}

  record ProbeResponse(ProbeKind kind, long number, boolean isHealthy) implements ServicesMessage {}

  /** Which objects a watcher receives. */
  enum Scope {
    ALL,
    /** The changes of endpoints, and the pods that are bound to the watcher. */
    NODE
  }

  /** Asks the API server for the changes after a revision, now and from now on. */
  record Watch(Scope scope, long after) implements ServicesMessage {}

  /** The current state of the objects that changed after one revision, up to another. */
  record WatchEvents(long after, long revision, List<ApiObject> objects)
      implements ServicesMessage {
    public WatchEvents {
      objects = List.copyOf(objects);
    }
  }

  /**
   * Stores objects atomically, unless one of them has changed since the revision that the writer
   * has observed (optimistic concurrency). There is no reply: the writer watches for the result.
   */
  record Write(long observed, List<ApiObject> objects) implements ServicesMessage {
    public Write {
      objects = List.copyOf(objects);
    }
  }

  /** Asks the API server to delete a pod if its disruption budget allows that. */
  record Evict(NodeId pod) implements ServicesMessage {}

  /** A kubelet's heartbeat, which the API server passes on to the node lifecycle controller. */
  record RenewLease(NodeId host) implements ServicesMessage {}

  /** Asks the API server to mark a host as not ready, and to delete its pods. */
  record ShuttingDown(NodeId host) implements ServicesMessage {}

  /** A metric that an autoscaler reads. */
  enum PodMetric {
    MILLICORES,
    BUSY_THREADS
  }

  /** The mean of a metric over the last metric resolution. */
  record PodUsage(NodeId pod, PodMetric metric, double value) implements ServicesMessage {}

  record PullImage(NodeId pod, long number) implements ServicesMessage {}

  record ImageAvailable(NodeId pod, long number) implements ServicesMessage {}

  /** Asks a database pod whether it is up. */
  record Ping() implements ServicesMessage {}

  record Pong() implements ServicesMessage {}

  /** An ingress announces itself to monitoring, which stands for service discovery. */
  record RegisterTarget(boolean isInitial) implements ServicesMessage {}

  record Scrape(long number) implements ServicesMessage {}

  /** The process runs, but its port is closed. */
  record ScrapeRefused(long number) implements ServicesMessage {}

  /**
   * The request counters of a process.
   *
   * @param counters all requests, the failed ones, and then the successful ones above each of the
   *     plan's latency bounds
   * @param initialRate the requests per nanosecond at the start of the run; 0 if unknown
   */
  record Metrics(long number, List<Long> counters, double initialRate) implements ServicesMessage {
    public static final int TOTAL = 0;
    public static final int ERRORS = 1;
    public static final int FIRST_LATENCY_BOUND = 2;

    public Metrics {
      counters = List.copyOf(counters);
    }
  }
}
