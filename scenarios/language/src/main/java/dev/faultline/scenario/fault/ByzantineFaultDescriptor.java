package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect;
import dev.faultline.fault.Lie;
import dev.faultline.fault.Target;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.simulation.ByzantineFaultSupport;
import dev.faultline.simulation.Deployment;
import dev.faultline.values.About;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the {@code traitor} fault, a Byzantine failure of servers. */
record ByzantineFaultDescriptor() implements FaultDescriptor<Effect.Traitor> {
  private record TraitorKeys(
      @About("The servers that become traitors.") Target target,
      @About(
              "What they send in place of their messages; the first rule that applies is used. If omitted, half of the messages get the protocol's first forgery.")
          Optional<List<Lie>> lies) {}

  private record LieKeys(
      @About("What is sent instead: nothing, original, or one of the protocol's forgeries.")
          String send,
      @About("The receivers to match, a node or a list; all if omitted.") List<NodeId> to,
      @About("The message type to match; all if omitted.") Optional<String> message,
      @About("The share of the matching messages that the rule applies to; above 0%.") Share share,
      @About("How long the traitor waits before it sends.") Duration after) {}

  @Override
  public String about() {
    return "Makes servers Byzantine: they omit, delay or forge the messages that they send.";
  }

  @Override
  public Codec<Effect.Traitor> codec(FaultCodecs codecs) {
    List<String> names = codecs.lieNames();
    Codec<Lie> lie =
        codecs
            .all()
            .record(LieKeys.class)
            .with("send", names.isEmpty() ? Codecs.TEXT : EnumCodec.of(names))
            .with("to", codecs.all().nodes())
            .with("message", codecs.message())
            .orElse("to", List.of())
            .orElse("share", Share.ALL)
            .orElse("after", Duration.ZERO)
            .as(
                keys -> new Lie(keys.send(), keys.to(), keys.message(), keys.share(), keys.after()),
                rule ->
                    new LieKeys(
                        rule.send(), rule.to(), rule.message(), rule.share(), rule.after()));
    List<Lie> usual =
        names.stream()
            .limit(1)
            .map(name -> new Lie(name, List.of(), Optional.empty(), new Share(0.5), Duration.ZERO))
            .toList();
    return codecs
        .targeted(TraitorKeys.class)
        .with("lies", Codecs.listOrNone(lie, "a list of lies such as [{ send: nothing, to: n2 }]"))
        .as(
            keys -> new Effect.Traitor(keys.target(), keys.lies().orElse(usual)),
            effect -> new TraitorKeys(effect.target(), Optional.of(effect.lies())));
  }

  /**
   * Draws one silent traitor. Campaigns draw all traitors of a run together, to keep the budget.
   */
  @Override
  public Effect.Traitor draw(FaultParameterSource parameters, SeededRandom random) {
    return new Effect.Traitor(parameters.one(random), List.of(Lie.of(Lie.NOTHING)));
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return ByzantineFaultSupport.toleratedBy(system) > 0;
  }

  @Override
  public long shrinkCost(Effect.Traitor effect) {
    return 10 + effect.lies().stream().mapToLong(ByzantineFaultDescriptor::cost).sum();
  }

  /** A random lie costs more than naming a receiver, because it hides which messages matter. */
  private static long cost(Lie lie) {
    boolean isForged = !lie.send().equals(Lie.NOTHING) && !lie.send().equals(Lie.ORIGINAL);
    return 20L
        + (isForged ? 10 : 0)
        + Math.max(0, lie.to().size() - 1)
        + (lie.share().equals(Share.ALL) ? 0 : 40)
        + (lie.after().isZero() ? 0 : 10)
        + (lie.message().isPresent() ? 2 : 0);
  }

  @Override
  public Stream<Effect.Traitor> milder(Effect.Traitor effect) {
    return IntStream.range(0, effect.lies().size())
        .boxed()
        .flatMap(index ->
            replacements(effect.lies().get(index))
                .map(simpler -> {
                  List<Lie> lies = new ArrayList<>(effect.lies());
                  lies.remove((int) index);
                  lies.addAll(index, simpler);
                  return new Effect.Traitor(effect.target(), lies);
                }));
  }

  /** Returns no lie at all, and then each simpler version of this one. */
  private static Stream<List<Lie>> replacements(Lie lie) {
    Stream<Lie> simpler =
        Stream.of(
            new Lie(Lie.NOTHING, lie.to(), lie.message(), lie.share(), Duration.ZERO),
            new Lie(Lie.ORIGINAL, lie.to(), lie.message(), lie.share(), lie.after()),
            new Lie(lie.send(), lie.to(), lie.message(), Share.ALL, lie.after()),
            new Lie(lie.send(), lie.to(), Optional.empty(), lie.share(), lie.after()),
            lie.delayed(Duration.ZERO));
    Stream<Lie> oneReceiver =
        lie.to().stream()
            .map(to -> new Lie(lie.send(), List.of(to), lie.message(), lie.share(), lie.after()));
    return Stream.concat(
        Stream.of(List.of()),
        Stream.concat(simpler, oneReceiver).filter(each -> cost(each) < cost(lie)).map(List::of));
  }
}
