package dev.faultline.protocols.kit;

import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.flaw.FlawedVariants;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/**
 * A protocol whose constant properties come from a {@link ProtocolSpec}. A subclass implements
 * {@link #defaults()} and {@link #deploy}, and may override the optional methods of the interface.
 *
 * @param <C> its configuration
 */
@API(status = API.Status.STABLE)
public abstract class DeclaredProtocol<C extends Record> implements Protocol<C> {
  private final ProtocolSpec spec;

  protected DeclaredProtocol(ProtocolSpec spec) {
    this.spec = spec;
  }

  @Override
  public final String name() {
    return spec.name;
  }

  @Override
  public final String about() {
    return spec.about;
  }

  @Override
  public final List<String> services() {
    return spec.services;
  }

  @Override
  public final List<Tier> tiers() {
    return spec.tiers;
  }

  @Override
  public final Map<String, Tier> tierAliases() {
    return Collections.unmodifiableMap(spec.tierAliases);
  }

  @Override
  public final List<Flaw> flaws() {
    return KnownFlaw.flaws(spec.flaws);
  }

  /**
   * Returns the rules that were declared for a flaw, or the correct rules if none is switched on.
   *
   * @param <R> the protocol's rules; those of every flaw must have this type
   * @throws IllegalArgumentException if the protocol has no such flaw
   */
  @SuppressWarnings("unchecked")
  protected final <R> R rules(Optional<String> flaw, Supplier<R> correct) {
    return (R) KnownFlaw.<Object>rules(spec.name, spec.flaws, flaw, correct::get);
  }

  /**
   * Sets up a comparison of the correct rules with those of each declared flaw.
   *
   * @param rules the class of the protocol's rules; those of every flaw must have this type
   * @param differs receives the id of each flaw that would have changed the run
   */
  @API(status = API.Status.INTERNAL)
  @SuppressWarnings("unchecked")
  protected final <R> FlawedVariants<R> variants(Class<R> rules, Consumer<String> differs) {
    return KnownFlaw.variants(rules, (List<KnownFlaw<R>>) (List<?>) spec.flaws, differs);
  }
}
