package dev.faultline.scenario.file;

import dev.faultline.scenario.Expectation;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.OneOfCodec;
import dev.faultline.scenario.form.UnionCodec;
import dev.faultline.scenario.tree.Tree.Mapping;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/** Codec for the expected verdict: {@code pass}, {@code { violation: raft/log-matching }}. */
final class ExpectedVerdictCodec {
  private ExpectedVerdictCodec() {}

  static Codec<Expectation> of(Codec<String> checkName) {
    SequencedMap<String, Expectation> words = new LinkedHashMap<>();
    words.put("pass", new Expectation.Pass());
    words.put("undecided", new Expectation.Undecided());
    words.put("violation", new Expectation.Broken(Optional.empty()));
    Codec<Expectation.Broken> named =
        checkName.as(
            name -> new Expectation.Broken(Optional.of(name)),
            broken -> broken.check().orElseThrow());
    return new UnionCodec<>(
        "pass, undecided, violation or { violation: the name of a check }",
        new EnumCodec<>(words),
        OneOfCodec.<Expectation>of("{ violation: the name of a check }")
            .or(
                "violation",
                "The check that is expected to be violated.",
                Expectation.Broken.class,
                named),
        value -> !(value.tree() instanceof Mapping),
        words::containsValue);
  }
}
