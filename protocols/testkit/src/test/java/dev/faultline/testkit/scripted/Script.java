package dev.faultline.testkit.scripted;

import dev.faultline.service.KvOperation;
import dev.faultline.values.Capacity;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Determines the response to every operation of a run. Times are virtual nanoseconds.
 *
 * @param latency the shortest response time; distance and jitter add up to as much again
 * @param backgroundErrors the probability of an error at any time, with or without faults
 * @param objective {@code slo.latency}
 * @param hasRecovery whether the operations that are open at the end get time to complete
 */
record Script(
    long seed,
    long duration,
    Load load,
    int shards,
    int regions,
    long latency,
    double backgroundErrors,
    Optional<Long> objective,
    boolean hasRecovery,
    List<Incident> incidents) {
  static final String BACKGROUND_ERROR = "InternalError";

  enum Loop {
    POISSON,
    CONSTANT,
    CLOSED
  }

  /**
   * The workload.
   *
   * @param rate operations per second; a closed loop reaches about this rate without incidents
   * @param think the mean think time of a closed loop
   */
  record Load(
      Loop loop,
      double rate,
      int clients,
      Capacity open,
      long think,
      long timeout,
      double readShare) {}

  /**
   * What the system does with an operation.
   *
   * @param time when the client gets the response, or when a stall ends
   * @param causes the incidents that affected the operation, a bit for each index
   */
  record Response(Type type, long time, Optional<String> error, int causes) {
    enum Type {
      SUCCESS,
      ERROR,
      NONE,
      STALLED
    }
  }

  Request request(NodeId client, KvOperation operation, long sent) {
    String key = operation.key();
    int shard = key.startsWith("k") ? Integer.parseInt(key.substring(1)) % shards : 0;
    int number = Integer.parseInt(client.name().substring(1));
    String kind = operation.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    long identity = Hash.combine(Hash.combine(Hash.combine(seed, number), Hash.of(key)), sent);
    return new Request(kind, shard, number % regions, identity);
  }

  /**
   * Decides about an operation that reaches the system, or whose stall has ended.
   *
   * @param isInjected tests whether the fault of the incident with an index has been injected
   */
  Response respond(Request request, long now, IntPredicate isInjected) {
    long responseTime = latency(request.region(), uniform(request, -1));
    long errorTime = now + responseTime / 4;
    int delayedBy = 0;
    for (int i = 0; i < incidents.size(); i++) {
      Incident incident = incidents.get(i);
      if (incident.period().contains(now)
          && (incident.fault().isEmpty() || isInjected.test(i))
          && request.belongsTo(incident.subject())
          && uniform(request, i) < incident.probability()) {
        Optional<String> error = Optional.of("Error" + i);
        switch (incident.symptom()) {
          case ERROR -> {
            return new Response(Response.Type.ERROR, errorTime, error, 1 << i);
          }
          case TIMEOUT -> {
            return new Response(Response.Type.NONE, Long.MAX_VALUE, error, 1 << i);
          }
          case STALL -> {
            long end = incident.period().to();
            return end < duration
                ? new Response(Response.Type.STALLED, end, Optional.empty(), 1 << i)
                : new Response(Response.Type.NONE, Long.MAX_VALUE, Optional.empty(), 1 << i);
          }
          case DELAY -> {
            responseTime += incident.delay();
            delayedBy |= 1 << i;
          }
          case NONE -> {}
        }
      }
    }
    return uniform(request, -2) < backgroundErrors
        ? new Response(Response.Type.ERROR, errorTime, Optional.of(BACKGROUND_ERROR), 0)
        : new Response(Response.Type.SUCCESS, now + responseTime, Optional.empty(), delayedBy);
  }

  /** Returns a quantile, from 0 to 1, of the normal response time in a region. */
  long latency(int region, double quantile) {
    return (long) (latency * (1 + 0.5 * region / regions + 0.5 * quantile));
  }

  /** Returns an upper bound of the response time without incidents. */
  long normalResponseTime() {
    return 2 * latency;
  }

  private static double uniform(Request request, int decision) {
    return (Hash.mix(Hash.combine(request.identity(), decision)) >>> 11) * 0x1p-53;
  }
}
