package dev.faultline.reports.story;

import dev.faultline.network.Envelope;
import dev.faultline.recording.Happening.Sending;
import dev.faultline.recording.Recording;
import dev.faultline.trace.DecodedSegment;
import dev.faultline.values.RecordShape;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Names a message by its type and the flags that vary in the run: {@code Vote (not granted)},
 * {@code Reply (ERROR)}. The type alone would make a refusal read like consent.
 */
final class MessageLabeler {
  private final Recording recording;

  /** Whether a flag of a message type varies; never iterated. */
  private final Map<List<String>, Boolean> isVarying = new HashMap<>();

  MessageLabeler(Recording recording) {
    this.recording = recording;
  }

  String of(String type, @Nullable Object content) {
    if (content instanceof DecodedSegment decoded) {
      return decoded.describe();
    }
    String words =
        flags(content).entrySet().stream()
            .filter(flag -> varies(type, flag.getKey(), flag.getValue()))
            .map(flag ->
                flag.getValue() instanceof Boolean isSet
                    ? (isSet ? "" : "not ") + flag.getKey()
                    : flag.getValue().toString())
            .collect(Collectors.joining(", "));
    return words.isEmpty() ? type : type + " (" + words + ")";
  }

  private boolean varies(String type, String flag, Object value) {
    return isVarying.computeIfAbsent(
        List.of(type, flag),
        first ->
            recording.happenings().stream()
                .anyMatch(each ->
                    each instanceof Sending sent
                        && sent.type().equals(type)
                        && !value.equals(flags(sent.content()).getOrDefault(flag, value))));
  }

  /** Returns the components of a message that are booleans or enum constants. */
  static Map<String, Object> flags(@Nullable Object content) {
    Map<String, Object> flags = new LinkedHashMap<>();
    if (content != null && Envelope.open(content) instanceof Record record) {
      RecordShape shape = RecordShape.of(record.getClass());
      for (int i = 0; i < shape.size(); i++) {
        Object value = shape.read(record, i);
        if (value instanceof Boolean || value instanceof Enum<?>) {
          flags.put(shape.name(i), value instanceof Enum<?> constant ? constant.name() : value);
        }
      }
    }
    return flags;
  }
}
