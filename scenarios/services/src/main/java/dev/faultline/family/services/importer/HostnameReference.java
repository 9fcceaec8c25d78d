package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.traces.InClusterServiceName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A host in the value of a variable, an argument or an entry of a ConfigMap.
 *
 * @param key the name of that variable or entry
 * @param readings the Services that it could be, the likeliest first; none outside any cluster
 * @param port a number or a name; empty if it is unknown
 * @param isTelemetry whether the key or the port is that of a receiver of telemetry
 */
record HostnameReference(
    String key, Form form, List<InClusterServiceName> readings, String port, boolean isTelemetry) {

  /** Stands for a part of a value that is known only when the pod runs. */
  static final String UNKNOWN = "$";

  enum Form {
    /** A host, even if no Service has its name. */
    HOST,
    /** A word after one such as {@code server}: a host if a Service has its name. */
    LIKELY_HOST,
    /** A word that nothing marks as a host, although a Service may have its name. */
    BARE_WORD,
    /** A loopback address, or one to listen on. */
    LOCAL,
    /** An address whose host has a placeholder, or is no valid name. */
    UNREADABLE
  }

  private static final String HOST_WORDS = "host|hostname|addr|address|addresses|url|uri|endpoint";
  private static final Pattern HOST_KEY = Pattern.compile("(?i)(" + HOST_WORDS + ")s?:?$");
  private static final Pattern ADDRESS_KEY =
      Pattern.compile(
          "(?i)("
              + HOST_WORDS
              + "|server|service|broker|upstream|backend|dsn|contact.?point|seed)s?(_[0-9]+)?:?$");
  private static final Pattern CREDENTIAL_KEY =
      Pattern.compile("(?i)user|pass|pwd|secret|token|key");
  private static final Pattern TELEMETRY_KEY =
      Pattern.compile(
          "(?i)(?<![a-z])(otel|otlp|opentelemetry|opencensus|telemetry|tracing|jaeger|zipkin|(dog)?statsd"
              + "|sentry|datadog|dd.(agent|trace)|apm|pushgateway|fluentd?|logstash|loki"
              + "|metrics.export(er)?|wavefront)(?![a-z])");

  /** OTLP, Zipkin, Jaeger, StatsD, Datadog, OpenCensus and Fluentd. */
  private static final Pattern TELEMETRY_PORT =
      Pattern.compile(":(431[78]|9411|14250|14268|683[12]|812[56]|55678|24224)");

  private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*+(#|//|-- ).*");
  private static final Pattern DEFAULTED = Pattern.compile("\\$\\{[\\w.-]++:-?+([^{}]*+)}");
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\$\\{[^{}]*+}|\\$\\([^()]*+\\)|\\$\\w++|\\{\\{[^{}]*+}}|<[\\w-]++>");
  private static final Pattern JSON_KEY = Pattern.compile("\"([\\w.-]++)\"\\s*+:");
  private static final Pattern DATA_SOURCE = Pattern.compile("(?i)\\bdata source\\s*+=");
  private static final Pattern COMMA = Pattern.compile("[\\s\"']*+,[\\s\"']*+");

  /** SQL Server's prefix for the protocol, as in {@code Server=tcp:sql,1433}. */
  private static final Pattern TCP_PREFIX = Pattern.compile("^tcp:(?=[a-z])");

  /** How Thanos, Cortex, Mimir and Loki mark a name that they look up in the DNS. */
  private static final Pattern LOOKUP_PREFIX = Pattern.compile("^dns(srv(noa)?)?\\+");

  /** What precedes the host in a target of gRPC: a scheme, and a name server or nothing. */
  private static final Pattern GRPC_SCHEME =
      Pattern.compile("^((dns|xds|kubernetes|passthrough)://[^/]*+/(?=.)|dns:(?=[a-z_]))");

  /** The labels before the host in the name of an SRV record; the first is a port's name. */
  private static final Pattern SRV_LABELS =
      Pattern.compile("^_([a-z0-9$-]++)\\._(tcp|udp|sctp)\\.");

  /** A word that is no valid host, but is meant as an address. */
  private static final Pattern ADDRESS_LIKE =
      Pattern.compile("(?=[^:]*[.+])[a-z_][\\w.+$-]*+:[0-9]{2,5}|[\\w.+$-]*\\.svc\\b[\\w.:-]*+");

  private static final Pattern IPV6 =
      Pattern.compile("\\[(?=[0-9a-fA-F]*+:[0-9a-fA-F]*+:)[0-9a-fA-F:]++]");
  private static final Pattern WORD = Pattern.compile("[^\\s,;=\"'()\\[\\]{}<>]++");
  private static final Pattern HOST =
      Pattern.compile(
          "([a-z$][a-z0-9.$-]{0,252}+|[0-9]{1,3}(?:\\.[0-9]{1,3}){3}|[*+])(:(?:[0-9]{1,5}+|\\$))?(?:[/?].*)?");
  private static final Pattern LOCAL =
      Pattern.compile("localhost|127\\.[0-9.]+|0\\.0\\.0\\.0|[*+]");
  private static final Pattern BOOLEAN = Pattern.compile("true|false|yes|no|none|null");

  /** Returns whether it is an address only if a Service has its name. */
  boolean isWord() {
    return form == Form.LIKELY_HOST || form == Form.BARE_WORD;
  }

  static boolean isAddressKey(String key) {
    return ADDRESS_KEY.matcher(key).find();
  }

  /** Returns the hosts of a value, each once. */
  static List<HostnameReference> in(String key, String value) {
    Map<String, HostnameReference> byHost = new LinkedHashMap<>();
    String text = normalized(value);
    // In a URL, bare words are the values of its parameters.
    boolean isAddressKey = isAddressKey(key) && !value.contains("://");
    for (Word found : words(text)) {
      String previous = found.previous();
      // Host names ignore case.
      String written = found.text().toLowerCase(Locale.ROOT);
      String word =
          GRPC_SCHEME.matcher(LOOKUP_PREFIX.matcher(written).replaceFirst("")).replaceFirst("");
      int scheme = word.indexOf("://");
      String target =
          withoutCredentials(
              TCP_PREFIX.matcher(word.substring(scheme < 0 ? 0 : scheme + 3)).replaceFirst(""));
      Matcher srv = SRV_LABELS.matcher(target);
      boolean isSrv = srv.find();
      String address = isSrv ? target.substring(srv.end()) : target;
      boolean isMarked = scheme >= 0 || isSrv || !word.equals(written);
      Matcher host = HOST.matcher(address);
      boolean isTelemetry = TELEMETRY_KEY.matcher(key + " " + optionName(previous)).find();
      if (!host.matches()) {
        // A URL without a host names a file or a socket.
        if (isMarked
            ? !address.matches("([/:].*)?")
            : ADDRESS_LIKE.matcher(address).matches()
                || ((isAddressKey || isAddressKey(previous))
                    && address.matches("[a-z_][\\w-]*+:[0-9]{2,5}"))) {
          byHost.putIfAbsent(
              address, new HostnameReference(key, Form.UNREADABLE, List.of(), "", isTelemetry));
        }
        continue;
      }
      String name = host.group(1);
      String port = Optional.ofNullable(host.group(2)).orElse("");
      boolean isCertain =
          isAddressKey
              || isMarked
              || port.matches(":[0-9]+")
              || name.contains(".svc")
              || HOST_KEY.matcher(optionName(previous)).find();
      boolean mayBeName =
          (word.length() == text.length() || word.matches("[a-z0-9-]++"))
              && !CREDENTIAL_KEY.matcher(key + " " + previous).find();
      form(name, isCertain, isAddressKey(previous), mayBeName)
          .map(form ->
              new HostnameReference(
                  key,
                  form,
                  readings(name),
                  isSrv && port.isEmpty() ? srv.group(1) : port(port, word),
                  isTelemetry || TELEMETRY_PORT.matcher(port).matches()))
          .ifPresent(reference -> byHost.merge(name, reference, HostnameReference::stronger));
    }
    return new ArrayList<>(byHost.values());
  }

  /** A word and the one before it; for an item of a list, that is the key of the list. */
  private record Word(String text, String previous) {}

  private static List<Word> words(String text) {
    List<Word> words = new ArrayList<>();
    String previous = "";
    String lastKey = "";
    boolean followsValueOfKey = false;
    int end = 0;
    for (Matcher found = WORD.matcher(text); found.find(); end = found.end()) {
      String word = found.group();
      if (followsValueOfKey && COMMA.matcher(text).region(end, found.start()).matches()) {
        previous = lastKey;
      }
      words.add(new Word(word, previous));
      followsValueOfKey = !lastKey.isEmpty() && previous.equals(lastKey);
      if (word.endsWith(":")) {
        lastKey = word;
      }
      previous = word.equals("-") ? lastKey : word;
    }
    return words;
  }

  private static String port(String given, String word) {
    if (!given.isEmpty()) {
      return given.substring(1).replace(UNKNOWN, "");
    }
    return word.startsWith("http://") ? "80" : word.startsWith("https://") ? "443" : "";
  }

  /** Returns a word if it can be the name of an option or of a property, and else nothing. */
  private static String optionName(String word) {
    return word.matches("-[\\w.-]++|[\\w.-]++:|[\\w-]++\\.[\\w.-]++") && isAddressKey(word)
        ? word
        : "";
  }

  /** A bare word is a host only under a fitting key: POSTGRES_USER=postgres is not a call. */
  private static Optional<Form> form(
      String name, boolean isCertain, boolean followsAddressKey, boolean mayBeName) {
    if (BOOLEAN.matcher(name).matches()) {
      return Optional.empty();
    }
    if (isCertain) {
      return Optional.of(
          LOCAL.matcher(name).matches()
              ? Form.LOCAL
              : name.contains(UNKNOWN) ? Form.UNREADABLE : Form.HOST);
    }
    return followsAddressKey
        ? Optional.of(Form.LIKELY_HOST)
        : Optional.of(Form.BARE_WORD).filter(form -> mayBeName);
  }

  /** A host that is named for telemetry and for something else is called. */
  private static HostnameReference stronger(HostnameReference one, HostnameReference other) {
    if (one.form == Form.BARE_WORD || other.form == Form.BARE_WORD) {
      return one.form == Form.BARE_WORD ? other : one;
    }
    return new HostnameReference(
        one.key,
        one.form.compareTo(other.form) <= 0 ? one.form : other.form,
        one.readings,
        one.port.isEmpty() || one.isTelemetry ? other.port : one.port,
        one.isTelemetry && other.isTelemetry);
  }

  /**
   * Removes comments, writes keys as in YAML, and replaces what has the brackets at which words are
   * split.
   */
  private static String normalized(String value) {
    String text = DEFAULTED.matcher(COMMENT.matcher(value).replaceAll("")).replaceAll("$1");
    text = PLACEHOLDER.matcher(text).replaceAll(Matcher.quoteReplacement(UNKNOWN));
    text = DATA_SOURCE.matcher(JSON_KEY.matcher(text).replaceAll(" $1: ")).replaceAll("server=");
    // Any address outside the cluster will do for a remote one.
    return IPV6.matcher(text)
        .replaceAll(ip -> ip.group().matches("\\[::1?]") ? "localhost" : "192.0.2.1");
  }

  /** Only the manifests tell whether {@code web-0.nginx} is a pod's name or has a namespace. */
  private static List<InClusterServiceName> readings(String host) {
    return Stream.of(host, host.replaceFirst("^[a-z0-9-]+-[0-9]+\\.", ""))
        .flatMap(name -> InClusterServiceName.of(name).stream())
        .toList();
  }

  /**
   * An {@code @} in a path or a query ends no credentials, unless the authority is cut short by a
   * password with a slash. A wrong choice reveals nothing: hosts are compared, never written.
   */
  private static String withoutCredentials(String address) {
    String authority = address.replaceFirst("(?s)[/?#].*", "");
    String rest = address.substring(authority.lastIndexOf('@') + 1);
    return authority.contains(":") && !HOST.matcher(rest).matches()
        ? address.substring(address.lastIndexOf('@') + 1)
        : rest;
  }
}
