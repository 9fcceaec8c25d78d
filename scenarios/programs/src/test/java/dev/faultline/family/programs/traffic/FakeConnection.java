package dev.faultline.family.programs.traffic;

import dev.faultline.program.wire.ProcessOutputAction.LockWait;
import dev.faultline.program.wire.TcpSegment;
import dev.faultline.recording.Recording;
import dev.faultline.trace.DecodedSegment;
import dev.faultline.trace.EventKind;
import dev.faultline.trace.TypeName;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;

/** Passes the segments of one connection to a decoder, and returns what a trace would show. */
public final class FakeConnection {
  private static final NodeId SERVER = NodeId.of("n2");
  private static final int SOCKET = 7;

  private final TcpDecoder decoder = new TcpDecoder(text -> text.replace("stated", "hidden"));
  private final List<Exchange> exchanges = new ArrayList<>();
  private final Recording recording = new Recording();
  private NodeId client = NodeId.of("n1");
  private long now;
  private long latency;

  public FakeConnection() {
    decoder.sent(0, client, SERVER, new TcpSegment.Syn(SOCKET, 40_000, 1234, 65_536));
    recording.handled(1, 0, EventKind.START, client, null, TypeName.of("start"), null, 0, 0);
  }

  public void passMillis(long millis) {
    now += TimeUnit.MILLISECONDS.toNanos(millis);
  }

  void setLatencyMillis(long millis) {
    latency = TimeUnit.MILLISECONDS.toNanos(millis);
  }

  public String client(String... bytes) {
    return send(client, SERVER, new TcpSegment.Data(SOCKET, String.join("", bytes)));
  }

  public String server(String... bytes) {
    return send(SERVER, client, new TcpSegment.Data(~SOCKET, String.join("", bytes)));
  }

  /** Returns the decoded segments, each with an event for its arrival. */
  public Recording recording() {
    return recording;
  }

  void lockWait(boolean isWaiting) {
    decoder.reported(now, SERVER, new LockWait(client.name(), SOCKET, isWaiting));
  }

  void crashServer() {
    decoder.terminated(now, SERVER);
  }

  /** Sends bytes of the server that the client never receives. */
  void loseAnswer(String... bytes) {
    decoder.sent(now, SERVER, client, new TcpSegment.Data(~SOCKET, String.join("", bytes)));
  }

  void closeServer() {
    send(SERVER, client, new TcpSegment.Fin(~SOCKET));
  }

  void closeClient() {
    send(client, SERVER, new TcpSegment.Fin(SOCKET));
  }

  /** Replaces the connection by a new one to the same server. */
  public void reconnectFrom(String node) {
    client = NodeId.of(node);
    decoder.sent(now, client, SERVER, new TcpSegment.Syn(SOCKET, 40_001, 1234, 65_536));
  }

  String reset() {
    return send(SERVER, client, new TcpSegment.Rst(~SOCKET));
  }

  /** Returns the exchanges that are not routine, as an explanation words them. */
  List<String> sentences() {
    return exchanges().stream().map(Exchange::describe).toList();
  }

  List<Exchange> exchanges() {
    return exchanges.stream().distinct().filter(exchange -> !exchange.isRoutine()).toList();
  }

  /** Replaces up to three bytes. */
  static String damage(String bytes, SplittableRandom random) {
    StringBuilder damaged = new StringBuilder(bytes);
    for (int i = random.nextInt(3); i >= 0; i--) {
      damaged.setCharAt(random.nextInt(bytes.length()), (char) random.nextInt(256));
    }
    return damaged.toString();
  }

  private String send(NodeId from, NodeId to, TcpSegment segment) {
    Optional<DecodedSegment> decoded = decoder.sent(now, from, to, segment);
    now += latency;
    if (decoded.isEmpty()) {
      return segment.toString();
    }
    long event = recording.events();
    recording.sent(event, now - latency, from, to, "Data", decoded.get(), event + 1);
    recording.handled(
        event + 1,
        now,
        EventKind.MESSAGE,
        to,
        from,
        TypeName.of("Data"),
        decoded.get(),
        event,
        event + 1);
    decoder.arrived(now, decoded.get());
    exchanges.addAll(((TrafficSegment) decoded.get()).exchanges());
    return decoded.get().toString().replaceFirst("(?s)^\\w+\\[connection 1: (.*)]$", "$1");
  }
}
