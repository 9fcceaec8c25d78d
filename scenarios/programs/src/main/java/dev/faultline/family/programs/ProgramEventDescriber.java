package dev.faultline.family.programs;

import dev.faultline.family.programs.traffic.TrafficSegment;
import dev.faultline.program.wire.TrafficSecrets;
import dev.faultline.program.wire.UdpPacket;
import dev.faultline.recording.Happening.Step;
import dev.faultline.reports.story.NodeEventDescriber;
import dev.faultline.trace.ByteStreamSegment;
import dev.faultline.values.NumberFormats;
import java.util.regex.Pattern;

/** Describes an event of a program, as a phrase that follows the node's name. */
final class ProgramEventDescriber {
  private static final Pattern READABLE = Pattern.compile("[ -~]+");
  private static final int MAX_QUOTED = 40;

  private ProgramEventDescriber() {}

  static String of(Step step) {
    if (step.content() instanceof TrafficSegment segment) {
      return segment.payload().isEmpty()
          ? "receives " + segment.describe() + " from " + step.peer() + ", with " + segment.brief()
          : "receives \"" + segment.brief() + "\" from " + step.peer();
    }
    if (step.content() instanceof ByteStreamSegment segment) {
      String kind =
          segment instanceof UdpPacket.Datagram && !segment.payload().isEmpty()
              ? " in " + segment.describe()
              : "";
      return "receives " + content(segment) + kind + " from " + step.peer();
    }
    return switch (step.kind()) {
      case TIMER -> NodeEventDescriber.signal(step).orElse("wakes up");
      case SYNC -> "completes an fsync";
      case SYNC_FAILED -> "gets an error from fsync";
      case START, MESSAGE, OPERATION, FAULT, FAULT_END -> NodeEventDescriber.of(step);
    };
  }

  /** Quotes the first line of a text, and gives only the length of binary data. */
  private static String content(ByteStreamSegment segment) {
    String payload = segment.payload();
    if (payload.isEmpty()) {
      return segment.describe();
    }
    String start =
        payload.substring(0, Math.min(MAX_QUOTED, payload.length())).lines().findFirst().orElse("");
    if (!READABLE.matcher(start).matches()) {
      return NumberFormats.count(payload.length(), "byte");
    }
    return '"'
        + TrafficSecrets.maskBytes(start)
        + (start.length() < payload.stripTrailing().length() ? "…" : "")
        + '"';
  }
}
