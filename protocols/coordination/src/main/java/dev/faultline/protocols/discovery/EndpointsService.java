package dev.faultline.protocols.discovery;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code endpoints}: finding the instances of a service, and calling one. */
public final class EndpointsService implements Service {
  public static final String NAME = "endpoints";

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing("call", Call.class, new Share(0.9), choose -> new Call()),
          Kind.reading("resolve", Resolve.class, new Share(0.1), choose -> new Resolve()));

  public sealed interface Operation {}

  @About("Resolves the service's instances and calls a random one, without retries.")
  public record Call() implements Operation {}

  @About("Resolves the service's instances.")
  public record Resolve() implements Operation {}

  /** The result of an operation: the instance that answered a call, or all that were found. */
  public record Endpoints(List<NodeId> instances) {
    public Endpoints {
      instances = List.copyOf(instances);
    }
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A service whose instances are found by their name in a registry.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  /** Returns no model: results come from caches, and may be stale by up to the time to live. */
  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
