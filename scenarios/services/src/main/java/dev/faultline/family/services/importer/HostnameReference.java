package dev.faultline.family.services.importer;

import dev.faultline.family.services.importer.traces.InClusterServiceName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A host in the value of a variable, an argument or an entry of a ConfigMap.
 *
 * @param key the name of that variable or entry
 * @param readings the Services that it could be, the likeliest first; none outside any cluster
 * @param isCertain whether it is a host even if no Service has its name
 */
record HostnameReference(String key, List<InClusterServiceName> readings, boolean isCertain) {

  private static final Pattern ADDRESS_KEY =
      Pattern.compile(
          "(?i)(host|hostname|addr|address|addresses|url|uri|endpoint|server|service|broker|upstream|backend)s?:?$");
  private static final Pattern COMMENT = Pattern.compile("(?m)^[ \\t]*+(#|//|-- ).*");
  private static final Pattern WORD = Pattern.compile("[^\\s,;=\"'()\\[\\]{}<>]++");
  private static final Pattern HOST =
      Pattern.compile(
          "([a-z][a-z0-9.-]{0,252}+|[0-9]{1,3}(?:\\.[0-9]{1,3}){3})(:[0-9]{1,5}+)?(?:[/?].*)?");

  private static final Set<String> NOT_REMOTE =
      Set.of("localhost", "127.0.0.1", "0.0.0.0", "true", "false", "yes", "no");

  static Set<HostnameReference> in(String key, String value) {
    Set<HostnameReference> mentions = new LinkedHashSet<>();
    // In a URL, bare words are the values of its parameters.
    boolean isAddressKey = ADDRESS_KEY.matcher(key).find() && !value.contains("://");
    Matcher words = WORD.matcher(COMMENT.matcher(value).replaceAll(""));
    String previous = "";
    while (words.find()) {
      String word = words.group();
      int scheme = word.indexOf("://");
      // The targets of gRPC have an empty authority before the host.
      int start = scheme < 0 ? 0 : scheme + (word.matches("(dns|xds|kubernetes):///.*") ? 4 : 3);
      Matcher host = HOST.matcher(withoutCredentials(word.substring(start)));
      if (host.matches() && !NOT_REMOTE.contains(host.group(1))) {
        // A bare word is a host only under a fitting key: POSTGRES_USER=postgres is not a call.
        boolean isCertain =
            isAddressKey || scheme >= 0 || host.group(2) != null || host.group(1).contains(".svc");
        if (isCertain || ADDRESS_KEY.matcher(previous).find()) {
          mentions.add(new HostnameReference(key, readings(host.group(1)), isCertain));
        }
      }
      previous = word;
    }
    return mentions;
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
