package dev.faultline.scenario.form;

import dev.faultline.random.Distribution.Empirical;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.Tree.Sequence;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Measured durations: a list, or a column of a file. They are written as a list, so that what is
 * written stands alone.
 *
 * @param folder where the file is looked up
 */
record EmpiricalForm(Path folder) implements Form<Empirical> {
  private static final Form<List<Duration>> LIST =
      new ListForm<>(Forms.DURATION, "a list of durations, or { file: x.csv }", 1);

  @Override
  public String what() {
    return LIST.what();
  }

  @Override
  public Empirical read(Value value) {
    if (value.tree() instanceof Sequence) {
      return new Empirical(LIST.read(value));
    }
    if (Keys.of(value, FileOptions.OF_COLUMN, this).get("file").isEmpty()) {
      throw value.expected(what());
    }
    return new Empirical(TimesFile.read(new FileOptions(folder, value), Quantity.DURATIONS));
  }

  @Override
  public Tree write(Empirical value) {
    return LIST.write(value.values());
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.anyOf(
        List.of(LIST.schema(schemas), FileOptions.schema(FileOptions.OF_COLUMN, schemas)));
  }
}
