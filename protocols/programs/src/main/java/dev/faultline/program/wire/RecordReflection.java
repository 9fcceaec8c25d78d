package dev.faultline.program.wire;

import dev.faultline.trace.CallSite;
import dev.faultline.values.RecordShape;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** How a record is taken apart and built. Reflection is too slow for the records of every event. */
record RecordReflection(
    int size, Function<Object, Object[]> components, Function<Object[], Object> constructor) {

  @SuppressWarnings("unchecked") // The list was a response's outputs.
  private static final Map<Class<?>, RecordReflection> FREQUENT =
      Map.ofEntries(
          direct(
              WorkerRequest.class,
              it ->
                  new Object[] {
                    it.process(),
                    it.nanoTime(),
                    it.epochNanos(),
                    it.seed(),
                    it.isDiskFull(),
                    it.watch(),
                    it.input()
                  },
              v ->
                  new WorkerRequest(
                      (long) v[0],
                      (long) v[1],
                      (long) v[2],
                      (long) v[3],
                      (boolean) v[4],
                      (CallWatch) v[5],
                      (ProcessInputEvent) v[6])),
          direct(
              CallWatch.class,
              it -> new Object[] {it.awaited(), it.isProfiling()},
              v -> new CallWatch((List<CallSite>) v[0], (boolean) v[1])),
          direct(
              WorkerResponse.class,
              it -> new Object[] {it.outputs(), it.wakeAt()},
              v -> new WorkerResponse((List<ProcessOutputAction>) v[0], (long) v[1])),
          direct(
              ProcessInputEvent.Receive.class,
              it -> new Object[] {it.peer(), it.segment()},
              v -> new ProcessInputEvent.Receive((String) v[0], (TcpSegment) v[1])),
          direct(
              ProcessOutputAction.Send.class,
              it -> new Object[] {it.peer(), it.segment()},
              v -> new ProcessOutputAction.Send((String) v[0], (TcpSegment) v[1])),
          direct(
              ProcessOutputAction.Respond.class,
              it -> new Object[] {it.peer(), it.segment(), it.port()},
              v ->
                  new ProcessOutputAction.Respond(
                      (String) v[0], (TcpSegment.Data) v[1], (int) v[2])),
          direct(
              ProcessOutputAction.SendUdp.class,
              it -> new Object[] {it.peer(), it.packet()},
              v -> new ProcessOutputAction.SendUdp((String) v[0], (UdpPacket) v[1])),
          direct(
              UdpPacket.Datagram.class,
              it ->
                  new Object[] {
                    it.sourcePort(), it.address(), it.port(), it.reportsRefusal(), it.payload()
                  },
              v ->
                  new UdpPacket.Datagram(
                      (int) v[0], (int) v[1], (int) v[2], (boolean) v[3], (String) v[4])),
          direct(
              TcpSegment.Data.class,
              it -> new Object[] {it.socket(), it.payload()},
              v -> new TcpSegment.Data((int) v[0], (String) v[1])));

  private static final ClassValue<RecordReflection> SHAPES =
      new ClassValue<>() {
        @Override
        protected RecordReflection computeValue(Class<?> type) {
          return Objects.requireNonNullElseGet(FREQUENT.get(type), () -> reflective(type));
        }
      };

  static RecordReflection of(Class<?> type) {
    return SHAPES.get(type);
  }

  private static <R> Map.Entry<Class<?>, RecordReflection> direct(
      Class<R> type, Function<R, Object[]> components, Function<Object[], Object> constructor) {
    return Map.entry(
        type,
        new RecordReflection(
            type.getRecordComponents().length, components.compose(type::cast), constructor));
  }

  private static RecordReflection reflective(Class<?> type) {
    RecordShape shape = RecordShape.of(type);
    return new RecordReflection(
        shape.size(),
        record -> {
          Object[] values = new Object[shape.size()];
          Arrays.setAll(values, i -> shape.readAsDeclared(record, i));
          return values;
        },
        shape::make);
  }
}
