package dev.faultline.protocols.controller;

import dev.faultline.check.Model;
import dev.faultline.service.Service;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code fleet}: operators say what all workers shall run. */
public final class FleetService implements Service {
  public static final String NAME = "fleet";

  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "deploy", Deploy.class, new Share(1), choose -> new Deploy(choose.unique())));

  /** The only operation. */
  @About("Says what the fleet shall run, and waits until most of it runs that or something later.")
  public record Deploy(@About("what it is called, any text") String release) {}

  /**
   * The only result.
   *
   * @param version how many releases were asked for before
   */
  public record Deployed(long version) {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "A fleet of workers that all run the release which was asked for last.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  /** None: nothing is read, and what the fleet runs is judged at its workers. */
  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }
}
