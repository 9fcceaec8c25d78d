package dev.faultline.cli.importer.traces;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Service that a host name would be within a cluster, in traces and in manifests alike. */
public record ClusterName(String service, Optional<String> namespace) {

  /** A Service, with the name of a StatefulSet's pod before it, or its namespace after it. */
  private static final Pattern IN_CLUSTER =
      Pattern.compile(
          "(?:[a-z0-9-]+-[0-9]+\\.(?![a-z0-9-]+\\.svc\\b))?([a-z0-9-]++)(?:\\.(?!(?:com|org|net|io)$)([a-z0-9-]++))??(?:\\.svc(?:\\..*)?)?");

  /** Returns nothing for a host that is outside any cluster. */
  public static Optional<ClusterName> of(String host) {
    return Optional.of(IN_CLUSTER.matcher(host))
        .filter(Matcher::matches)
        .map(name -> new ClusterName(name.group(1), Optional.ofNullable(name.group(2))));
  }
}
