package dev.faultline.cli.importer.traces;

import dev.faultline.scenario.tree.Place;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A span of a file, in either format. Times are nanoseconds.
 *
 * @param parent empty for a root
 * @param isSimulated whether Faultline exported it
 */
record RecordedSpan(
    Place place,
    String trace,
    String id,
    String parent,
    Kind kind,
    String service,
    String name,
    long start,
    long end,
    boolean failed,
    Map<String, String> attributes,
    boolean isSimulated) {

  enum Kind {
    INTERNAL,
    SERVER,
    CLIENT,
    CONSUMER
  }

  /** Returns an id in a form that can be compared; empty for the id of zeros, which means none. */
  static String id(String text) {
    return text.matches("[0-9a-fA-F]+")
        ? text.toLowerCase(Locale.ROOT).replaceFirst("^0+", "")
        : text;
  }

  /** Returns the first of these attributes that has a value. */
  Optional<String> attribute(String... keys) {
    return Stream.of(keys)
        .map(key -> attributes.getOrDefault(key, ""))
        .filter(value -> !value.isEmpty())
        .findFirst();
  }

  Optional<String> databaseSystem() {
    return attribute("db.system.name", "db.system", "db.type");
  }

  /** Returns the operation without the ids that would make each request an endpoint of its own. */
  String operation() {
    Optional<String> method = attribute("http.request.method", "http.method");
    String operation =
        attribute("http.route")
            .map(route -> method.map(verb -> verb + " " + route).orElse(route))
            .orElse(name.startsWith(service + "/") ? name.substring(service.length() + 1) : name);
    return operation
        .replaceFirst("\\?.*", "")
        .replaceAll("(?<=/)([0-9]+|[0-9a-fA-F-]{16,})(?=/|$)", "id");
  }
}
