package dev.faultline.protocols.generals;

import dev.faultline.check.Model;
import dev.faultline.service.DefaultTimeout;
import dev.faultline.service.Service;
import dev.faultline.values.About;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The service {@code agreement}. Each operation is a separate agreement. */
public final class AgreementService implements Service, DefaultTimeout {
  public static final String NAME = "agreement";

  private static final List<Kind> KINDS =
      List.of(
          // A missing order counts as retreat, so fewer lies can change the result of a retreat.
          Kind.writing("attack", Attack.class, new Share(0.6), choose -> new Attack()),
          Kind.writing("retreat", Retreat.class, new Share(0.4), choose -> new Retreat()));

  /** The operations. */
  public sealed interface Proposal {}

  @About("Asks the commander to order an attack, and returns what the loyal generals decide.")
  public record Attack() implements Proposal {}

  @About("Asks the commander to order a retreat, and returns what the loyal generals decide.")
  public record Retreat() implements Proposal {}

  /** The result of an operation. */
  public record Agreed(AttackOrRetreat order) {}

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public String about() {
    return "Byzantine agreement: the generals decide to attack or to retreat.";
  }

  @Override
  public List<Kind> kinds() {
    return KINDS;
  }

  @Override
  public Optional<Model<?, ?, ?>> model() {
    return Optional.empty();
  }

  @Override
  public Optional<Class<?>> resultType() {
    return Optional.of(Agreed.class);
  }

  @Override
  public Duration defaultTimeout() {
    return Duration.ofSeconds(5);
  }
}
