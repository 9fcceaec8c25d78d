package dev.faultline.protocols.kit;

import dev.faultline.simulation.Flaw;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.flaw.KnownFlaw;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apiguardian.api.API;

/** A builder for the constant properties of a {@link DeclaredProtocol}. */
@API(status = API.Status.STABLE)
public final class ProtocolSpec {
  final String name;
  final String about;
  final List<KnownFlaw<Object>> flaws = new ArrayList<>();
  List<String> services = List.of();
  List<Tier> tiers = List.of(Tier.SERVERS);
  final Map<String, Tier> tierAliases = new TreeMap<>();

  private record Variant(Flaw flaw, Supplier<?> factory) implements KnownFlaw<Object> {
    @Override
    public String name() {
      return flaw.id();
    }

    @Override
    public Object rules() {
      return factory.get();
    }
  }

  private ProtocolSpec(String name, String about) {
    this.name = name;
    this.about = about;
  }

  /**
   * Creates a spec from the protocol's name, as scenarios write it, and a one-sentence description.
   */
  public static ProtocolSpec named(String name, String about) {
    return new ProtocolSpec(name, about);
  }

  /** Sets the services that its clients offer; the first is the default. */
  public ProtocolSpec services(String... names) {
    services = List.of(names);
    return this;
  }

  /** Sets the tiers of servers; the default is {@link Tier#SERVERS} alone. */
  public ProtocolSpec tiers(Tier... all) {
    tiers = List.of(all);
    return this;
  }

  /** Gives a tier a further name; see {@link Protocol#tierAliases}. */
  public ProtocolSpec tierAlias(String alias, Tier tier) {
    tierAliases.put(alias, tier);
    return this;
  }

  /** Adds a flaw, with the rules that {@link DeclaredProtocol#rules} returns when it is on. */
  public ProtocolSpec flaw(Flaw flaw, Supplier<?> rules) {
    flaws.add(new Variant(flaw, rules));
    return this;
  }

  /** Adds a {@linkplain #flaw flaw} for each constant of an enum. */
  public <F> ProtocolSpec flaws(F[] all, Function<F, Flaw> flaw, Function<F, ?> rules) {
    for (F each : all) {
      flaw(flaw.apply(each), () -> rules.apply(each));
    }
    return this;
  }
}
