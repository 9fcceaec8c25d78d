package dev.faultline.service;

import dev.faultline.check.Model;
import dev.faultline.service.DecisionOperation.Propose;
import dev.faultline.values.Share;
import java.util.List;
import java.util.Optional;

/** The service {@code decision}: single-decree consensus on one value per key. */
final class SingleDecreeConsensusService implements Service {
  private static final List<Kind> KINDS =
      List.of(
          Kind.writing(
              "propose",
              Propose.class,
              new Share(1),
              choose -> new Propose(choose.key(), choose.unique())));

  @Override
  public String name() {
    return "decision";
  }

  @Override
  public String about() {
    return "Decisions: of the values proposed for a key, one is decided, once and for all.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.of(new SingleDecreeConsensusModel());
  }

  @Override
  public boolean usesUpKeys() {
    return true;
  }
}
