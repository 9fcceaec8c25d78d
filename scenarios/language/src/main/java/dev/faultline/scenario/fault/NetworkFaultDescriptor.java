package dev.faultline.scenario.fault;

import dev.faultline.fault.Effect.Noise;
import dev.faultline.fault.LinkEnd;
import dev.faultline.random.Distribution;
import dev.faultline.random.SeededRandom;
import dev.faultline.scenario.form.Codec;
import dev.faultline.values.RecordShape;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Describes the {@code network} fault, which degrades links. */
record NetworkFaultDescriptor() implements DelayingFaultDescriptor<Noise> {
  @Override
  public String about() {
    return "Degrades links: the given settings override the links' own.";
  }

  @Override
  public Codec<Noise> codec(FaultCodecs codecs) {
    return codecs
        .anyBetween(EffectKeys.Links.class)
        .as(EffectKeys.Links::effect, EffectKeys.Links::of);
  }

  @Override
  public Noise draw(FaultParameterSource parameters, SeededRandom random) {
    SeededRandom tail = random.at("tail");
    boolean slower = random.at("slower").chance(0.5);
    boolean bursts = random.at("bursts").chance(0.3);
    boolean doubling = random.at("doubling").chance(0.3);
    boolean losing = random.at("losing").chance(0.5) || !(slower || bursts || doubling);
    return new Noise(
        LinkEnd.of(parameters.someOrAny(random.at("from"))),
        LinkEnd.of(parameters.someOrAny(random.at("to"))),
        given(
            slower, () -> parameters.around(parameters.time(0.01, 2, random.at("latency")), tail)),
        given(losing, () -> parameters.share(random.at("loss"))),
        given(doubling, () -> parameters.share(random.at("duplicate"))),
        Optional.empty(),
        given(bursts, () -> parameters.bursts(random.at("burst"))));
  }

  private static <T> Optional<T> given(boolean present, Supplier<T> value) {
    return present ? Optional.of(value.get()) : Optional.empty();
  }

  @Override
  public long shrinkCost(Noise noise) {
    return 30 * degradations(noise).count();
  }

  /** Removes one kind of degradation, such as loss, in each weaker version. */
  @Override
  public Stream<Noise> milder(Noise noise) {
    RecordShape shape = RecordShape.of(Noise.class);
    return degradations(noise)
        .mapToObj(degradation -> shape.with(noise, degradation, Optional.empty()))
        .flatMap(Optional::stream)
        .map(Noise.class::cast);
  }

  /** Returns the indexes of the components that are set, such as loss or latency. */
  private static IntStream degradations(Noise noise) {
    RecordShape shape = RecordShape.of(Noise.class);
    return IntStream.range(0, shape.size())
        .filter(i ->
            shape.read(noise, i) instanceof Optional<?> degradation && degradation.isPresent());
  }

  @Override
  public Duration travel(Noise noise, Duration duration, BaselineTimings baseline) {
    boolean loses =
        Stream.of(noise.loss(), noise.corrupt())
            .anyMatch(share -> share.filter(given -> !given.isNone()).isPresent());
    return loses || noise.burst().isPresent()
        ? BaselineTimings.NEVER
        : noise.latency().map(Distribution::longest).orElse(Duration.ZERO);
  }
}
