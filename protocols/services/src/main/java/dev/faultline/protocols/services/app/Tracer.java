package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.Answer;
import dev.faultline.protocols.services.callgraph.Span;
import dev.faultline.protocols.services.callgraph.Telemetry;
import dev.faultline.values.Hash;

/** Reports the spans of sampled requests. It draws nothing, so sampling does not change a run. */
final class Tracer {

  static final String CANCELLED = "cancelled";

  private final Context<?> context;
  private final String service;
  private long spans;

  Tracer(Context<?> context, String service) {
    this.context = context;
    this.service = service;
  }

  /** Starts a span and returns its id; does nothing and returns 0 if {@code trace} is 0. */
  long start(long trace, long parent, Span.Kind kind, String name) {
    if (trace == 0) {
      return 0;
    }
    long id = Hash.combine(Hash.combine(trace, parent) ^ context.self().key(), ++spans) | 1;
    context.report(new Telemetry.SpanStarted(trace, id, parent, kind, service, name));
    return id;
  }

  void end(long trace, long span, Answer answer) {
    if (trace != 0) {
      end(trace, span, describe(answer));
    }
  }

  void cancel(long trace, long span) {
    if (trace != 0) {
      end(trace, span, CANCELLED);
    }
  }

  void end(long trace, long span, String error) {
    context.report(new Telemetry.SpanEnded(trace, span, error));
  }

  /** Returns why a call failed; empty if it succeeded. */
  static String describe(Answer answer) {
    return switch (answer) {
      case SERVED -> "";
      case QUEUE_FULL -> "rejected as overloaded";
      case BREAKER_OPEN -> "circuit breaker open";
      case NO_HOST -> "no endpoints";
      case ERROR -> "error response";
      case GAVE_UP, NONE -> "timed out";
      case REFUSED -> "connection refused";
      case UNAVAILABLE -> "not listening behind its sidecar";
      case RESET -> "connection reset";
    };
  }

  /** Behind a mesh, the callee's sidecar accepts connections, so only a timeout fails one. */
  static String describe(Answer answer, boolean hasMesh) {
    return hasMesh && answer == Answer.REFUSED ? "connect timeout" : describe(answer);
  }
}
