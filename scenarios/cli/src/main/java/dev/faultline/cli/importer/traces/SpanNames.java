package dev.faultline.cli.importer.traces;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Derives the names of operations and peers. They are all the text that leaves a file of traces, so
 * they omit the parts in which URLs and statements carry ids and credentials.
 */
final class SpanNames {
  private static final Pattern AUTHORITY = Pattern.compile("://[^/\\s]*+");
  private static final Pattern WORD = Pattern.compile("[^/\\s]++");
  private static final Pattern ID =
      Pattern.compile(
          "^[0-9]++$|[@%]|[0-9][^0-9]*+[0-9][^0-9]*+[0-9]|(?=[A-Za-z]*+[0-9])[A-Za-z0-9]{16}");
  private static final Pattern IN_CLUSTER =
      Pattern.compile("([a-z0-9-]++)(\\.(?!(com|org|net|io)$)[a-z0-9-]++(\\.svc(\\..*)?)?)?");
  private static final int MAX_LENGTH = 200;

  private SpanNames() {}

  /** Returns the operation without the ids that would make each request an endpoint of its own. */
  static String operation(RecordedSpan span) {
    String name = span.name();
    String operation =
        span.attribute("http.route")
            .map(route -> method(span).map(verb -> verb + " " + route).orElse(route))
            .orElse(
                name.startsWith(span.service() + "/")
                    ? name.substring(span.service().length() + 1)
                    : name);
    operation =
        AUTHORITY.matcher(operation).replaceAll("/").replaceFirst("(?s)([?#;=\"]|\\B').*", "");
    return WORD.matcher(operation.substring(0, Math.min(operation.length(), MAX_LENGTH)))
        .replaceAll(word -> ID.matcher(word.group()).find() ? "id" : "$0");
  }

  /** Returns one word for a call to a peer without spans: the path of a webhook is its password. */
  static String peerOperation(RecordedSpan call) {
    String operation =
        call.databaseSystem().isPresent()
            ? call.attribute("db.operation.name", "db.operation").orElse("query")
            : method(call).or(() -> call.attribute("rpc.method")).orElse(operation(call));
    return operation.replaceFirst("(?s)\\s.*", "");
  }

  /** Returns whom a client span calls; within the cluster, that is the name of a Service. */
  static Optional<String> peer(RecordedSpan call) {
    Optional<String> host =
        call.attribute("server.address", "net.peer.name")
            .map(address ->
                address.substring(address.lastIndexOf('@') + 1).replaceFirst(":[0-9]+$", ""))
            .filter(name -> name.matches("(?!localhost$)(?=.*[A-Za-z])[A-Za-z0-9_.-]{1,253}"));
    return call.attribute("peer.service")
        .or(() -> host.map(IN_CLUSTER::matcher).filter(Matcher::matches).map(name -> name.group(1)))
        .or(() ->
            call.databaseSystem()
                .map(system ->
                    system + call.attribute("db.namespace", "db.name").map("-"::concat).orElse("")))
        .or(() -> host);
  }

  private static Optional<String> method(RecordedSpan span) {
    return span.attribute("http.request.method", "http.method");
  }
}
