package dev.faultline.execution;

import dev.faultline.history.Operation;
import dev.faultline.history.OperationListener;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.simulation.loading.PluginLoader;
import dev.faultline.trace.DecodedSegment;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.NodeLogListener;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a run on to another tape, with decoded segments in place of bytes. It precedes any filter
 * or window, because a stream can be decoded only from its start.
 */
public final class DecodingTape implements NodeLogListener, OperationListener {
  private final TraceListener tape;
  private final TrafficDecoderPlugin.Decoder decoder;
  private final Map<Long, DecodedSegment> inFlight = new HashMap<>();

  private DecodingTape(TraceListener tape, TrafficDecoderPlugin.Decoder decoder) {
    this.tape = tape;
    this.decoder = decoder;
  }

  /** Returns the tape itself if no plugin decodes the scenario's traffic. */
  public static TraceListener around(TraceListener tape, Scenario scenario, Protocols protocols) {
    return PluginLoader.providers(TrafficDecoderPlugin.class).stream()
        .flatMap(family -> family.decoder(scenario, protocols.secrets()::redacted).stream())
        .findFirst()
        .<TraceListener>map(decoder -> new DecodingTape(tape, decoder))
        .orElse(tape);
  }

  @Override
  public void sent(
      long event, long time, NodeId from, NodeId to, String type, Object content, long number) {
    Optional<DecodedSegment> decoded = decoder.sent(time, from, to, content);
    decoded.ifPresent(segment -> inFlight.put(number, segment));
    tape.sent(event, time, from, to, type, decoded.isPresent() ? decoded.get() : content, number);
  }

  @Override
  public void handled(
      long event,
      long time,
      EventKind kind,
      NodeId node,
      @Nullable NodeId peer,
      TypeName type,
      @Nullable Object content,
      long cause,
      long message) {
    DecodedSegment decoded = kind == EventKind.MESSAGE ? inFlight.remove(message) : null;
    if (decoded != null) {
      decoder.arrived(time, decoded);
    }
    Object shown = decoded == null ? content : decoded;
    tape.handled(event, time, kind, node, peer, type, shown, cause, message);
  }

  @Override
  public void lost(TraceEntry.Lost message) {
    inFlight.remove(message.message());
    tape.lost(message);
  }

  @Override
  public void reported(TraceEntry.Reported fact) {
    tape.reported(fact);
  }

  @Override
  public void reportedSilently(long event, long time, NodeId node, Fact fact) {
    decoder.reported(time, node, fact);
    tape.reportedSilently(event, time, node, fact);
  }

  @Override
  public void held(long number, long time, String why) {
    tape.held(number, time, why);
  }

  @Override
  public void acted(long event, NodeId node, Supplier<Optional<Record>> view) {
    tape.acted(event, node, view);
  }

  @Override
  public void state(long event, NodeId node, Record view) {
    tape.state(event, node, view);
  }

  @Override
  public void stopped(long event, long time, NodeId node, long unhandled, long writes) {
    tape.stopped(event, time, node, unhandled, writes);
  }

  @Override
  public void stoppedAfter(long event, long time, NodeId node, long unhandled, long writes) {
    tape.stoppedAfter(event, time, node, unhandled, writes);
  }

  @Override
  public void began(long event, long operation) {
    tape.began(event, operation);
  }

  @Override
  public void ended(long event, long operation) {
    tape.ended(event, operation);
  }

  @Override
  public void closed(Operation operation) {
    if (tape instanceof OperationListener listener) {
      listener.closed(operation);
    }
  }

  @Override
  public void logged(long event, long time, NodeId node, Fact entry) {
    if (tape instanceof NodeLogListener listener) {
      listener.logged(event, time, node, entry);
    }
  }

  @Override
  public void terminated(long event, long time, NodeId node, String how) {
    decoder.terminated(time, node);
    if (tape instanceof NodeLogListener listener) {
      listener.terminated(event, time, node, how);
    }
  }

  @Override
  public void failed(long event, long time, NodeId node, String check) {
    if (tape instanceof NodeLogListener listener) {
      listener.failed(event, time, node, check);
    }
  }
}
