package dev.faultline.protocols.controller;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code fleet}: operators set the release that all workers should run. */
public final class FleetService implements Service {
  public static final String NAME = "fleet";

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "deploy", Deploy.class, new Share(1), choose -> new Deploy(choose.unique())));

  @About(
      "Sets the release for the fleet, and waits until a majority of workers runs it or a later one.")
  public record Deploy(@About("the name of the release, any text") String release) {}

  /** A completed rollout; {@code version} counts the releases that were requested before it. */
  public record Deployed(long version) {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A fleet of workers that all run the most recently requested release.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  /** Returns no model: there are no reads, and invariants check the workers directly. */
  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
