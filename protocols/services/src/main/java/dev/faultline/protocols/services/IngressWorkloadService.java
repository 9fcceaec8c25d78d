package dev.faultline.protocols.services;

import dev.faultline.check.Model;
import dev.faultline.service.Key;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code ingress}: requests that enter a call graph. */
public final class IngressWorkloadService implements Service {

  public static final String NAME = "ingress";

  private static final List<Kind> KINDS =
      List.of(Kind.writing("visit", Visit.class, Share.ALL, choose -> new Visit(choose.key())));

  @About("A request to one of the routes of the ingress.")
  public record Visit(@Key @About("the key for caches and hash-based policies") String key) {}

  /** The result of a request that succeeded. */
  public record Succeeded() {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Requests that enter a call graph of services through its ingress.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
