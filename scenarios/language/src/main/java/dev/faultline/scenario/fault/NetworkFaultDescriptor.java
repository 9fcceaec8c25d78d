package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Noise;
import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.scenario.form.Form;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.TimingAssumption;
import dev.faultline.values.RecordShape;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the {@code network} fault, which degrades links. */
record NetworkFaultDescriptor() implements Traits<Noise> {
  @Override
  public String about() {
    return "Makes links worse: what is given replaces the links' own settings.";
  }

  @Override
  public Form<Noise> form(FaultForms forms) {
    return forms
        .anyBetween(EffectKeys.Links.class)
        .as(EffectKeys.Links::effect, EffectKeys.Links::of);
  }

  @Override
  public Noise draw(Pool pool, Luck luck) {
    Luck tail = luck.at("tail");
    boolean slower = luck.at("slower").chance(0.5);
    boolean bursts = luck.at("bursts").chance(0.3);
    boolean doubling = luck.at("doubling").chance(0.3);
    boolean losing = luck.at("losing").chance(0.5) || !(slower || bursts || doubling);
    return new Noise(
        pool.someOrAny(luck.at("from")),
        pool.someOrAny(luck.at("to")),
        given(slower, () -> pool.around(pool.time(0.01, 2, luck.at("latency")), tail)),
        given(losing, () -> pool.share(luck.at("loss"))),
        given(doubling, () -> pool.share(luck.at("duplicate"))),
        Optional.empty(),
        given(bursts, () -> pool.bursts(luck.at("burst"))));
  }

  private static <T> Optional<T> given(boolean present, Supplier<T> value) {
    return present ? Optional.of(value.get()) : Optional.empty();
  }

  @Override
  public long strangeness(Noise noise) {
    return 30 * ways(noise).count();
  }

  /** Removes one kind of degradation, such as loss, in each weaker version. */
  @Override
  public Stream<Noise> milder(Noise noise) {
    RecordShape shape = RecordShape.of(Noise.class);
    return ways(noise)
        .mapToObj(way -> shape.with(noise, way, Optional.empty()))
        .flatMap(Optional::stream)
        .map(Noise.class::cast);
  }

  /** Returns the indexes of the components that are set, such as loss or latency. */
  private static IntStream ways(Noise noise) {
    RecordShape shape = RecordShape.of(Noise.class);
    return IntStream.range(0, shape.size())
        .filter(i -> shape.read(noise, i) instanceof Optional<?> way && way.isPresent());
  }

  @Override
  public boolean isPossible(Deployment<?> system, boolean upgradable) {
    return system.budget().timing().delay().isEmpty();
  }

  @Override
  public boolean isBorne(Noise noise, TimingAssumption reliedOn) {
    return reliedOn.delay().isEmpty();
  }

  @Override
  public Duration travel(Noise noise, Duration lasts, Norm norm) {
    boolean loses =
        Stream.of(noise.loss(), noise.corrupt())
            .anyMatch(share -> share.filter(given -> !given.isNone()).isPresent());
    return loses || noise.burst().isPresent()
        ? Norm.NEVER
        : noise.latency().map(Distribution::longest).orElse(Duration.ZERO);
  }
}
