package dev.faultline.scenario.form;

import dev.faultline.random.Distribution.Empirical;
import dev.faultline.scenario.datafile.TimeColumnKind;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Sequence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for an empirical distribution: a list of durations, or a column of a file. It is always
 * written as a list, so that the output is self-contained.
 *
 * @param folder the base directory of the file
 */
record EmpiricalDistributionCodec(Path folder) implements Codec<Empirical> {
  private static final Codec<List<Duration>> LIST =
      new ListCodec<>(Codecs.DURATION, "a list of durations, or { file: x.csv }", 1);

  @Override
  public String what() {
    return LIST.what();
  }

  @Override
  public Empirical read(Value value) {
    if (value.tree() instanceof Sequence) {
      return new Empirical(LIST.read(value));
    }
    if (Keys.of(value, DataFileOptions.OF_COLUMN, this).get("file").isEmpty()) {
      throw value.expected(what());
    }
    return new Empirical(
        TimeColumnReader.read(new DataFileOptions(folder, value), TimeColumnKind.DURATIONS));
  }

  @Override
  public Tree write(Empirical value) {
    return LIST.write(value.values());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(LIST.schema(schemas), DataFileOptions.schema(DataFileOptions.OF_COLUMN, schemas)));
  }
}
