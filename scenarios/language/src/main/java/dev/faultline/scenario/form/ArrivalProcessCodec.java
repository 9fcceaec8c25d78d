package dev.faultline.scenario.form;

import dev.faultline.scenario.datafile.TimeColumnKind;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.Rate;
import dev.faultline.workload.Arrivals;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import tools.jackson.databind.node.ObjectNode;

/** Codec for arrivals. Times from a file are written as a list, so output is self-contained. */
record ArrivalProcessCodec(Path folder, Codec<Arrivals> variants) implements Codec<Arrivals> {
  private static final Codec<Double> RATE_OR_NONE =
      Codecs.text(
          "a rate such as 200/s or 0/s",
          Codecs.A_RATE,
          text -> text.matches("0(\\.0*)? */ *(s|m|min|h)") ? 0 : Rate.parse(text).perSecond(),
          rate -> rate == 0 ? "0/s" : new Rate(rate).toString());

  static Codec<Arrivals> of(Path folder, Codecs codecs) {
    SequencedMap<String, Arrivals> words = new LinkedHashMap<>();
    words.put("poisson", new Arrivals.Poisson());
    words.put("constant", new Arrivals.Constant());
    Codec<Arrivals.Point> point = codecs.record(Arrivals.Point.class).with("rate", RATE_OR_NONE);
    Codec<Arrivals> variants =
        new SealedTypeCodec<>(
            "Arrivals",
            new EnumCodec<>(words),
            OneOfCodec.<Arrivals>of("a mapping of one key")
                .or(
                    "bursts",
                    "Bursts of Poisson arrivals separated by pauses; rate is the mean over bursts and pauses.",
                    Arrivals.Bursts.class,
                    codecs.record(Arrivals.Bursts.class))
                .or(
                    "curve",
                    "Poisson arrivals at a rate that is interpolated linearly between points.",
                    Arrivals.Curve.class,
                    Codecs.list(point, "a list of points such as { at: 10s, rate: 200/s }")
                        .as(Arrivals.Curve::new, Arrivals.Curve::points))
                .or(
                    "times",
                    "Explicit arrival times from the start of the run, in ascending order.",
                    Arrivals.Times.class,
                    Codecs.list(Codecs.DURATION, "a list of times")
                        .as(Arrivals.Times::new, Arrivals.Times::times))
                .or(
                    "file",
                    "Arrival times read from a table or log file, relative to the scenario.",
                    arrivals -> false,
                    new FileCodec(folder)));
    return new ArrivalProcessCodec(folder, variants);
  }

  @Override
  public String what() {
    return variants.what();
  }

  /** Unlike the other variants, {@code file} can have sibling keys, such as {@code column}. */
  @Override
  public Arrivals read(Value value) {
    if (value.get("file").isEmpty()) {
      return variants.read(value);
    }
    return new FileCodec(folder).read(Keys.of(value, DataFileOptions.OF_COLUMN, this).mapping());
  }

  @Override
  public Tree write(Arrivals value) {
    return variants.write(value);
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(
            variants.schema(schemas), DataFileOptions.schema(DataFileOptions.OF_COLUMN, schemas)));
  }

  private record FileCodec(Path folder) implements Codec<Arrivals> {
    @Override
    public String what() {
      return "the name of a file";
    }

    @Override
    public Arrivals read(Value file) {
      return new Arrivals.Times(
          TimeColumnReader.read(new DataFileOptions(folder, file), TimeColumnKind.ARRIVALS));
    }

    @Override
    public Tree write(Arrivals value) {
      throw new IllegalStateException("arrival times must be written as a list");
    }

    @Override
    public ObjectNode schema(Schemas schemas) {
      return Codecs.TEXT.schema(schemas);
    }
  }
}
