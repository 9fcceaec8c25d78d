package dev.faultline.family.services.importer.traces;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Service that a host name would be within a cluster, in traces and in manifests alike. */
public record InClusterServiceName(String service, Optional<String> namespace) {

  /**
   * A pod, as in {@code db-0.db-headless} or {@code db-0.peers.prod.svc}; not {@code db-1.prod}.
   */
  private static final String POD_PREFIX =
      "(?:(?<set>[a-z0-9-]+)-[0-9]+\\.(?![a-z0-9-]+\\.svc\\b)(?=\\k<set>|[a-z0-9-]+\\.[a-z0-9-]+\\.svc\\b))?";

  /** A Service, with the name of a StatefulSet's pod before it, or its namespace after it. */
  private static final Pattern IN_CLUSTER =
      Pattern.compile(
          POD_PREFIX
              + "(?<service>[a-z0-9-]++)(?:\\.(?!(?:com|org|net|io)$)(?<namespace>[a-z0-9-]++))??(?:\\.svc(?:\\..*)?)?");

  /** Returns nothing for a host that is outside any cluster. */
  public static Optional<InClusterServiceName> of(String host) {
    return Optional.of(IN_CLUSTER.matcher(host))
        .filter(Matcher::matches)
        .map(name ->
            new InClusterServiceName(
                name.group("service"), Optional.ofNullable(name.group("namespace"))));
  }
}
