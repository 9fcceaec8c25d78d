package dev.faultline.fault;

import dev.faultline.values.NodeId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The naming rule for pods: the name of the service, a hyphen, and a number from 1. */
public final class PodNames {

  private static final Pattern POD = Pattern.compile("(.+)-[1-9][0-9]{0,8}");

  private PodNames() {}

  public static NodeId of(NodeId service, int number) {
    return NodeId.of(service + "-" + number);
  }

  /** Returns the service that a pod of this name would belong to; empty if no pod can have it. */
  public static Optional<String> serviceOf(String name) {
    Matcher pod = POD.matcher(name);
    return pod.matches() ? Optional.of(pod.group(1)) : Optional.empty();
  }
}
