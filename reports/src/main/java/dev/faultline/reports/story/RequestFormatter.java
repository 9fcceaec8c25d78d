package dev.faultline.reports.story;

import dev.faultline.service.Service;
import dev.faultline.values.NumberFormats;
import java.time.Duration;
import java.util.Map;
import java.util.SequencedMap;
import java.util.stream.Collectors;

/** Formats what a client asks for: {@code put k4 v17}, or {@code order (customer k3, item k8)}. */
public final class RequestFormatter {
  private RequestFormatter() {}

  public static String of(Service service, Record operation) {
    String kind = service.kindOf(operation);
    SequencedMap<String, String> fields = service.fields(operation);
    Map<String, Object> values = service.kind(operation).values(operation);
    boolean isObvious =
        fields.containsKey("key")
            || (fields.size() <= 1
                && values.values().stream().noneMatch(Duration.class::isInstance));
    if (isObvious) {
      return (kind + " " + String.join(" ", fields.values())).strip();
    }
    String named =
        fields.entrySet().stream()
            .filter(field -> !field.getValue().equals("[]"))
            .map(field ->
                field.getKey()
                    + " "
                    + (values.get(field.getKey()) instanceof Duration length
                        ? NumberFormats.duration(length.toNanos())
                        : field.getValue()))
            .collect(Collectors.joining(", "));
    return named.isEmpty() ? kind : kind + " (" + named + ")";
  }
}
